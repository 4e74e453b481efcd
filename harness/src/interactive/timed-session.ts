import { CallLog } from '../checks/call-log.ts';
import { currentRun, PLAIN, type RunOptions } from '../checks/current-run.ts';
import { reportViolation } from '../evidence/run-report.ts';
import type { Choice } from '../explore/choice.ts';
import { describeFailure } from '../run/describe-error.ts';
import { type Failure, isUnsafe, mayLackMessages, type Replay } from '../run/failure.ts';
import type { Subject, SubjectBody } from '../run/subject.ts';
import { PropertyViolation } from '../sim/engine/errors.ts';
import type { Simulation } from '../sim/engine/simulation.ts';
import type { FirstViolation } from '../sim/monitors/monitor-set.ts';
import type { Trace, TraceStep } from '../sim/traces/trace.ts';
import { ImpossibleChoice, type PositionView } from './interactive-run.ts';
import type { SessionView } from './session.ts';
import { makeChoice, takeOver, viewOfSimulation } from './timed-choices.ts';

/** The first steps of the saved run, and the choices after them. */
interface TimedPosition {
  readonly parent: number | undefined;
  /** How many steps of the saved run it has. */
  readonly after: number;
  readonly path: readonly Choice[];
  /** The number of its last step. */
  readonly step: number;
  /** The choice that led to it, or that would repeat its last saved step. */
  readonly choice: Choice | undefined;
  /** The position after it that was visited last. */
  next: number | undefined;
}

/** A simulation that was run up to a position. */
interface Reached {
  readonly simulation: Simulation;
  /** Its place among the simulations of the check. */
  readonly index: number;
  /** The steps after which it could have been stopped. */
  readonly stops: readonly number[];
  readonly failure: Failure | undefined;
  readonly violation: FirstViolation | undefined;
}

/** The page shows only the last steps. Going back shows earlier ones. */
const MAX_SHOWN_STEPS = 300;
const END = Number.POSITIVE_INFINITY;

/**
 * A saved run of the simulator that a person steps through, and can leave at any step. A simulation can't be copied, so each request
 * repeats the check up to its position.
 */
export class TimedSession {
  readonly #body: SubjectBody;
  readonly #subject: Subject;
  readonly #replay: Replay;
  readonly #positions: TimedPosition[] = [];
  /** Which simulation of the check is shown, and how many steps it has. */
  #saved: { readonly index: number; readonly length: number } | undefined;
  #requests: readonly TraceStep[] = [];

  private constructor(body: SubjectBody, subject: Subject, replay: Replay) {
    this.#body = body;
    this.#subject = subject;
    this.#replay = replay;
  }

  /** Throws `RunFailed` or `ImpossibleChoice` if the check makes no step. */
  static async open(body: SubjectBody, subject: Subject, replay: Replay): Promise<TimedSession> {
    const session = new TimedSession(body, subject, replay);
    const { simulation, index, stops } = await session.#reach(END, [], { tracing: 'steps' });
    const { steps } = traceOf(simulation);
    session.#saved = { index, length: simulation.steps };
    session.#requests = steps.filter(({ event }) => event.type === 'request' && !event.isLateCopy);
    const ends = [...new Set([...stops, simulation.steps])];
    for (const [i, step] of ends.entries())
      session.#positions.push({
        parent: i === 0 ? undefined : i - 1,
        after: step,
        path: [],
        step,
        choice: choiceOf(steps[step - 1]),
        next: i + 1 < ends.length ? i + 1 : undefined,
      });
    return session;
  }

  /** Makes a choice and returns the number of the new position. Throws `ImpossibleChoice`. */
  async choose(at: number, choice: Choice): Promise<number> {
    const { after, path: before } = this.#at(at);
    const path = [...before, choice];
    const { simulation } = await this.#reach(after, path, { tracing: 'off' });
    return (
      this.#positions.push({ parent: at, after, path, step: simulation.steps, choice, next: undefined }) - 1
    );
  }

  /** Makes choices after so many saved steps, by default all, until one is impossible; `stopped` says why. */
  async walk(
    path: readonly Choice[],
    after: number = END,
  ): Promise<{ readonly at: number; readonly stopped: string | undefined }> {
    let at = Math.max(
      0,
      this.#positions.findLastIndex((one) => one.path.length === 0 && one.after <= after),
    );
    for (const choice of path) {
      try {
        at = await this.choose(at, choice);
      } catch (error) {
        if (error instanceof ImpossibleChoice) return { at, stopped: error.message };
        throw error;
      }
    }
    return { at, stopped: undefined };
  }

  async view(at: number): Promise<SessionView> {
    const { after, path, step, next } = this.#at(at);
    const first = Math.max(1, step - MAX_SHOWN_STEPS + 1);
    const detailedSteps = new Set(Array.from({ length: step + 1 - first }, (_, i) => first + i));
    const { simulation, failure, violation } = await this.#reach(after, path, {
      tracing: 'places',
      detailedSteps,
    });
    const whole = traceOf(simulation);
    const shown = { ...whole, steps: whole.steps.slice(first - 1) };
    return {
      at,
      positions: this.#visit(at, first),
      next,
      position: {
        ...viewOfSimulation(simulation),
        events: this.#requestsAt(simulation, after),
        canCrash: true,
        properties: [],
      },
      isViolated: failure !== undefined || violation !== undefined,
      hasThrown: hasThrown(failure),
      after,
      report: {
        kind: 'property',
        message:
          violation === undefined ? 'a run without a violation' : 'a step broke a rule of the algorithm',
        frames: [],
        ...failure,
        counterexample: [],
        replay: { ...this.#replay, path },
        run: {
          steps: simulation.steps,
          trace: simulation.details?.addTo(shown) ?? shown,
          states: simulation.stateRecorder?.states,
          ...(violation && { firstViolation: reportViolation(violation) }),
        },
      },
    };
  }

  /** Notes the way to `at` for a later redo. Returns its start, and its positions from the one before step `first`. */
  #visit(at: number, first: number): SessionView['positions'] {
    const way: SessionView['positions'][number][] = [];
    for (let id: number | undefined = at; id !== undefined; id = this.#at(id).parent) {
      const { parent, step, choice, path } = this.#at(id);
      if (parent === undefined || (way.at(-1)?.step ?? first) >= first) way.push({ at: id, step, choice });
      // From a saved step, a redo always follows the saved run.
      if (parent !== undefined && (path.length > 1 || this.#at(parent).next === undefined))
        this.#at(parent).next = id;
    }
    return way.reverse();
  }

  /** At each node that is up: the last request of each client so far, and its next one in the saved run. */
  #requestsAt(simulation: Simulation, after: number): PositionView['events'] {
    const byClient = new Map<number, { last?: string; next?: string }>();
    for (const { step, event } of this.#requests) {
      if (event.type !== 'request') continue;
      const text = JSON.stringify(event.request);
      const known = byClient.get(event.client) ?? {};
      if (step <= after) known.last = text;
      else if (text !== known.last) known.next ??= text;
      byClient.set(event.client, known);
    }
    return simulation.ids
      .filter((node) => simulation.isUp(node))
      .flatMap((node) =>
        [...byClient].flatMap(([client, texts]) =>
          Object.values(texts).map((text) => ({
            type: 'request' as const,
            node,
            client,
            request: JSON.parse(text),
          })),
        ),
      );
  }

  /** Repeats the check for `after` steps, and then makes the choices. */
  async #reach(
    after: number,
    path: readonly Choice[],
    recording: Pick<RunOptions, 'tracing' | 'detailedSteps'>,
  ): Promise<Reached> {
    const replay = this.#replay;
    const isWhole = after >= (this.#saved?.length ?? END);
    const stopsOf = new Map<Simulation, number[]>();
    const stop = new Error('the position is reached');
    let isOver = false;
    const ruleBroken = ({ violations }: Simulation): FirstViolation | undefined =>
      violations.find(
        ({ violation }) => replay.stopAtViolation && violation.rule === (replay.rule ?? violation.rule),
      );
    const onSimulation = (simulation: Simulation): void => {
      const isShown = stopsOf.size === this.#saved?.index;
      const stops: number[] = [];
      stopsOf.set(simulation, stops);
      simulation.flights = [];
      simulation.afterEachStep(() => {
        if (isOver) return;
        stops.push(simulation.steps);
        if (ruleBroken(simulation) || (isShown && !isWhole && simulation.steps >= after)) throw stop;
      });
    };
    let reached: Reached | ImpossibleChoice | undefined;
    const body: SubjectBody = (student) => {
      let failure: Failure | undefined;
      try {
        void this.#body(student);
      } catch (error) {
        if (![...stopsOf.keys()].some(({ steps }) => steps > 0)) throw error;
        if (error !== stop) failure = describeFailure(error, new CallLog());
      }
      isOver = true;
      const { reported } = currentRun().log;
      if (reported === undefined) return;
      const { simulation, findings } = reported;
      const ending = { guarantee: failure?.guarantee, hasThrown: hasThrown(failure) };
      let violation = ruleBroken(simulation) ?? findings.causeOf(ending);
      if (failure !== undefined && violation === undefined && mayLackMessages(replay, failure))
        failure = undefined;
      try {
        if (path.length > 0) failure = follow(simulation, path, failure);
      } catch (error) {
        if (!(error instanceof ImpossibleChoice)) throw error;
        reached = error;
        return;
      }
      // A person may hold back messages for any time, so rules about progress no longer apply.
      if (path.length > 0)
        violation ??= simulation.violations.find((one) => one.step > after && !one.violation.liveness);
      const index = [...stopsOf.keys()].indexOf(simulation);
      reached = { simulation, index, stops: stopsOf.get(simulation) ?? [], failure, violation };
    };
    await this.#subject.run(body, { ...PLAIN, ...recording, lost: replay.lost, onSimulation });
    this.#subject.console.take();
    if (reached instanceof ImpossibleChoice) throw reached;
    if (reached === undefined) throw new ImpossibleChoice('the check simulates no run');
    return reached;
  }

  #at(at: number): TimedPosition {
    const position = this.#positions[at];
    if (position === undefined) throw new ImpossibleChoice(`there is no position ${at}`);
    return position;
  }
}

/** Makes choices, and returns the failure after them. Of the check's expectations, only its safety guarantees hold in any run. */
function follow(
  simulation: Simulation,
  path: readonly Choice[],
  before: Failure | undefined,
): Failure | undefined {
  let failure = before !== undefined && (hasThrown(before) || isUnsafe(before)) ? before : undefined;
  takeOver(simulation);
  for (const choice of path) {
    if (hasThrown(failure)) throw new ImpossibleChoice('a handler failed: go back first');
    try {
      makeChoice(simulation, choice);
    } catch (error) {
      if (error instanceof ImpossibleChoice) throw error;
      const found = describeFailure(error, new CallLog());
      if (!(error instanceof PropertyViolation) || (isUnsafe(found) && !simulation.isForged)) failure = found;
    }
  }
  return failure;
}

function hasThrown(failure: Failure | undefined): boolean {
  return failure !== undefined && failure.kind !== 'property' && failure.kind !== 'expectation';
}

function traceOf({ trace }: Simulation): Trace {
  if (trace === undefined) throw new Error('Internal error: a run without a trace');
  return trace.trace();
}

/** The choice that calls the same handler as a step. */
function choiceOf(step: TraceStep | undefined): Choice | undefined {
  if (step?.node === undefined) return undefined;
  const { node, event } = step;
  if (event.type === 'timer') return { type: 'timer', node, name: event.name };
  if (event.type === 'request')
    return { type: 'request', node, client: event.client, request: event.request as never };
  if (event.type !== 'deliver' || event.send === undefined) return undefined;
  return { type: 'deliver', from: event.from, to: node, message: event.message as never };
}
