/** Runs a scenario until something holds. After a check has failed with a stall, its later runs are hurried, and give up sooner. */
import type { Claim } from '../node/guarantee.ts';
import type { Clients } from './clients.ts';
import { PropertyViolation, TooManySteps } from './engine/errors.ts';
import type { Simulation } from './engine/simulation.ts';
import type { Findings } from './findings.ts';

/** Returns `true` or describes the mistake, with values. */
export type Holds = () => true | string;

/** Within `within` ms, a property starts to hold and then holds for `stays` ms. It is checked `every` so many ms, by default a hundred times. */
export interface TimeLimit {
  readonly within: number;
  readonly stays?: number;
  readonly every?: number;
}

/** A time limit that progress can extend. */
export interface MovingLimit extends TimeLimit {
  /** Asked when the time is up: the time until which the run may go on. */
  readonly extendedTo?: () => number;
}

/** What nodes must reach on their own, besides answering the waiting clients. */
export interface CalmEnding extends TimeLimit {
  /** They must all hold at once. A failure names the first one that doesn't. */
  readonly goals: readonly Holds[];
  /** Called before the ending fails, to look for a worse failure. */
  readonly onStuck?: () => void;
}

interface Pace {
  readonly isHurried: boolean;
  /** Even a hurried run shortens only its calm ending. */
  readonly waitsInFull: boolean;
}

type WaitingClients = Pick<Clients<unknown, unknown>, 'hold' | 'release' | 'finished' | 'answered'>;

/** A hurried calm ending fails when it has lacked the same thing for this share of its time. */
const HURRIED_SHARE = 0.1;
/** Any hurried wait ends when it has lacked the same thing, and no client got an answer, for as many steps as the run had before it, and at least for so many. */
const MIN_HURRIED_STEPS = 300;

export class Waiting {
  readonly #simulation: Simulation;
  readonly #findings: Findings;
  readonly #pace: Pace;
  readonly #clients: WaitingClients[] = [];

  constructor(simulation: Simulation, findings: Findings, pace: Pace) {
    this.#simulation = simulation;
    this.#findings = findings;
    this.#pace = pace;
  }

  get #time(): number {
    return this.#simulation.time;
  }

  /** An answer to these clients counts as progress, and a calm ending waits for them. */
  watch(clients: WaitingClients): void {
    this.#clients.push(clients);
  }

  until(
    property: Claim,
    holds: Holds,
    { within, stays = 0, every = Math.floor(within / 100), extendedTo }: MovingLimit,
  ): void {
    const startTime = this.#time;
    const startSteps = this.#simulation.steps;
    let deadline = startTime + within;
    let since: number | undefined;
    const isHurried = this.#pace.isHurried && !this.#pace.waitsInFull;
    const patience = Math.max(startSteps, MIN_HURRIED_STEPS);
    let last: { readonly state: string; readonly step: number } | undefined;
    for (;;) {
      const mistake = holds();
      const state = isHurried ? `${mistake} ${this.#clients.map(({ answered }) => answered)}` : '';
      if (mistake === true || state !== last?.state) last = { state, step: this.#simulation.steps };
      since = mistake === true ? (since ?? this.#time) : undefined;
      if (since !== undefined && this.#time - since >= stays) return;
      if (mistake !== true && this.#time >= deadline) deadline = Math.max(deadline, extendedTo?.() ?? 0);
      const left = deadline + (since === undefined ? 0 : stays) - this.#time;
      if (mistake !== true && left <= 0) {
        this.#findings.stuckSteps = this.#simulation.steps - startSteps;
        throw new PropertyViolation(
          property,
          `${this.#time - startTime} ms later: ${mistake}`,
          true,
          mistake,
        );
      }
      try {
        if (isHurried && this.#simulation.steps - last.step > patience && !this.#findings.isEndangered)
          this.#skip(left);
        else this.#runFor(Math.max(1, Math.min(every, left)));
      } catch (error) {
        // Running out of steps counts as a stall, which hurries the later runs. With `waitsInFull`, it doesn't.
        if (error instanceof TooManySteps && !error.isLoop && mistake !== true && !this.#pace.waitsInFull)
          this.#findings.stuckSteps = this.#simulation.steps - startSteps;
        throw error;
      }
    }
  }

  untilCalm(property: Claim, ending: CalmEnding): void {
    const deadline = this.#time + ending.within;
    const goals = this.#clients
      .map(
        (clients): Holds =>
          () =>
            clients.finished,
      )
      .concat(ending.goals);
    const startSteps = this.#simulation.steps;
    let lack = { mistake: '', since: this.#time };
    const isCalm: Holds = () => {
      for (const goal of goals) {
        const mistake = goal();
        if (mistake === true) continue;
        if (mistake !== lack.mistake) lack = { mistake, since: this.#time };
        const givesUp = this.#pace.isHurried && this.#time - lack.since > ending.within * HURRIED_SHARE;
        if (givesUp || this.#time >= deadline) ending.onStuck?.();
        if (!givesUp) return mistake;
        this.#findings.stuckSteps = this.#simulation.steps - startSteps;
        throw new PropertyViolation(property, mistake, true);
      }
      return true;
    };
    for (const clients of this.#clients) clients.hold();
    this.until(property, isCalm, ending);
    for (const clients of this.#clients) clients.release();
  }

  /** Lets time pass without steps of the nodes. A check may look for a worse failure when its time is up. */
  #skip(ms: number): void {
    const running = this.#simulation.ids.filter(
      (id) => this.#simulation.isUp(id) && !this.#simulation.host(id).isPaused,
    );
    for (const id of running) this.#simulation.pause(id);
    this.#runFor(ms);
    for (const id of running) this.#simulation.resume(id);
  }

  #runFor(ms: number): void {
    if (!Number.isFinite(ms)) throw new Error(`a time limit requires a number of ms, not ${ms}`);
    this.#simulation.runUntil(this.#time + ms);
  }
}
