import type { Claim, Guarantee } from '../node/guarantee.ts';
import type { Message, NodeId, Value } from '../node/node.ts';
import { encodeState } from '../node/state/encode.ts';
import { Clients, type ClientsOptions } from './clients.ts';
import { PropertyViolation, WrongCount } from './engine/errors.ts';
import type { Simulation } from './engine/simulation.ts';
import type { CrashChooser, Router } from './engine/simulation-options.ts';
import { Adversary, type OwnMoves } from './faults/adversary.ts';
import { plan, type Schedule, stabilize } from './faults/schedule.ts';
import type { Findings } from './findings.ts';
import { hurry, settle } from './local-time.ts';
import type { NetworkChange } from './network/network-change.ts';
import { stream } from './random/random.ts';
import { memoryByField, type SizeByPart, storageByKey } from './size-by-part.ts';
import { toJson } from './traces/trace.ts';
import { type CalmEnding, type Holds, type MovingLimit, type TimeLimit, Waiting } from './waiting.ts';

/** How many messages a check expects. */
export type SentCount = ({ readonly atMost: number } | { readonly exactly: number }) & {
  /** By default, all types count. */
  readonly type?: string;
  /** An earlier result of `sent(type)`. Only later messages count. */
  readonly since?: number;
};

/** When a scenario ends early, besides at a failure. */
interface ScenarioEnd {
  readonly stopAtViolation: boolean;
  readonly rule?: string | undefined;
  readonly lastStep?: number | undefined;
  readonly isHurried?: boolean;
}

/** Without an adversary, each of a check's own moves is made so often, at random times. */
const BLIND_MOVE_COUNT = 10;

/** A run that a check controls: start, run, crash, partition, heal, expect. All times are in virtual ms. */
export class Scenario {
  readonly #simulation: Simulation;
  readonly #schedule: Schedule | undefined;
  readonly #end: ScenarioEnd;
  readonly #seed: number;
  readonly #waiting: Waiting;
  readonly #findings: Findings;
  readonly #always: { readonly property: Claim; readonly holds: Holds }[] = [];
  #strict: { readonly property: string; readonly rules: readonly string[] } | undefined;

  constructor(
    simulation: Simulation,
    schedule: Schedule | undefined,
    end: ScenarioEnd,
    seed: number,
    findings: Findings,
    /** Whether one of the run's `guarantees` holds now: `true`, or what is wrong. */
    readonly holds: (guarantee: Guarantee) => true | string,
    waitsInFull = false,
  ) {
    this.#waiting = new Waiting(simulation, findings, { isHurried: end.isHurried === true, waitsInFull });
    this.#findings = findings;
    this.#simulation = simulation;
    this.#schedule = schedule;
    this.#end = end;
    this.#seed = seed;
    simulation.afterEachStep(() => this.#checkStep());
    if (schedule !== undefined) plan(schedule, simulation);
  }

  /** Virtual time in ms. */
  get time(): number {
    return this.#simulation.time;
  }

  get ids(): readonly NodeId[] {
    return this.#simulation.ids;
  }

  /** The nodes that are up now, ascending. */
  get up(): readonly NodeId[] {
    return this.ids.filter((id) => this.#simulation.isUp(id));
  }

  /** Messages delivered so far. */
  get delivered(): number {
    return this.#simulation.delivered;
  }

  /** How many messages of a type, or in total, were sent so far. */
  sent(type?: string): number {
    return this.#simulation.sent(type);
  }

  /** Starts these nodes, or all nodes. */
  start(...ids: readonly NodeId[]): void {
    for (const id of ids.length === 0 ? this.ids : ids) this.#simulation.start(id);
  }

  /** Runs for `ms` of virtual time. */
  runFor(ms: number): void {
    if (!Number.isFinite(ms)) throw new Error(`runFor() requires a number of ms, not ${ms}`);
    this.#simulation.runUntil(this.time + ms);
  }

  /** Starts all nodes and runs the schedule until all faults stop. Its adversary also makes `moves`. */
  play(moves: OwnMoves = {}): void {
    if (this.#schedule === undefined) throw new Error('play() requires a schedule');
    const { adversary, stableAt } = this.#schedule;
    this.start();
    if (adversary === undefined) {
      this.#planMoves(moves, stableAt);
      this.#simulation.runUntil(stableAt);
    } else {
      this.#findings.adversary = new Adversary(adversary, this.#simulation, moves);
      this.#findings.adversary.play(stableAt);
    }
    stabilize(this.#schedule, this.#simulation);
  }

  /** Fires a timer of a node now, if it is set. */
  fireTimer(id: NodeId, name: string): void {
    this.#simulation.fireTimer(id, name);
  }

  /** Lets `env.now()` of a node jump ahead. Its timers stay as they are. */
  advanceClock(id: NodeId, ms: number): void {
    if (!(ms >= 0 && Number.isSafeInteger(ms)))
      throw new Error(`advanceClock() requires a whole number of ms from 0, not ${ms}`);
    this.#simulation.advanceClock(id, ms);
  }

  /** Lets `ms` pass at one node only, or up to twice that if it reads the clock. Its timers fire in their order, until `isDone`. */
  hurry(id: NodeId, ms: number, isDone = (): boolean => false): void {
    hurry(this.#simulation, id, ms, isDone);
  }

  /** Runs until `isDone`, or until no message is on its way. These nodes may put off each step for `maxDelay` ms. */
  settle(ids: readonly NodeId[], maxDelay: number, isDone = (): boolean => false): void {
    settle(this.#simulation, ids, maxDelay, isDone);
  }

  /** Plays each of the `reigns` with `play`, which returns whether the nodes decided something in it. The audit counts these. */
  playReigns<T>(all: readonly T[], play: (reign: T) => boolean): void {
    for (const reign of all) {
      this.#findings.reignStarts.push(this.#simulation.steps);
      if (play(reign)) this.#findings.decisiveReignCount++;
    }
  }

  /**
   * Crashes a node, which keeps only its durable storage. With `afterEffects`, it crashes in its next handler, after so many effects. With
   * `atWrite: 2` as well, it does so in the second next handler that puts something.
   */
  crash(id: NodeId, options: { readonly afterEffects?: number; readonly atWrite?: number } = {}): void {
    this.#simulation.crash(id, options.afterEffects, options.atWrite);
  }

  /** From now on, `choose` can crash a node within any of its handlers. `undefined` ends that. */
  crashWhere(choose: CrashChooser | undefined): void {
    this.#simulation.chooseCrash = choose;
  }

  /** Restarts a crashed node with its durable storage. */
  restart(id: NodeId): void {
    this.#simulation.start(id);
  }

  pause(id: NodeId): void {
    this.#simulation.pause(id);
  }

  resume(id: NodeId): void {
    this.#simulation.resume(id);
  }

  /** Cuts all links between nodes of different groups. */
  partition(...groups: readonly (readonly NodeId[])[]): void {
    for (const [i, group] of groups.entries()) {
      for (const others of groups.filter((_, j) => j !== i)) this.#cut(group, others);
    }
    this.#simulation.recordNetworkChange({ type: 'partition', groups });
  }

  /** Cuts the link from one node to another, one way. */
  cut(from: NodeId, to: NodeId): void {
    this.#cut([from], [to]);
    this.#simulation.recordNetworkChange({ type: 'cut', from, to });
  }

  /** Cuts all links from and to a node. */
  isolate(id: NodeId): void {
    const others = this.ids.filter((other) => other !== id);
    this.#cut([id], others);
    this.#cut(others, [id]);
    this.#simulation.recordNetworkChange({ type: 'isolate', node: id, direction: 'both' });
  }

  /** Ends all link faults. */
  heal(): void {
    this.#simulation.network.heal();
    this.#simulation.recordNetworkChange({ type: 'heal' });
  }

  /** Delays messages on a link by `ms`, one way. */
  slow(from: NodeId, to: NodeId, ms: number): void {
    this.#simulation.network.slow(this.#index(from), this.#index(to), ms);
    this.#simulation.recordNetworkChange({ type: 'slow', from, to, ms });
  }

  /**
   * Drops all matching messages from now on, until another `drop` or `dropNothing`. `messages` describes them in the trace, such
   * as `every prepare`.
   */
  drop(messages: string, matches: (from: NodeId, to: NodeId, message: Message) => boolean): void {
    this.#route((from, to, message) => (matches(from, to, message) ? [] : undefined), {
      type: 'drop',
      messages,
    });
  }

  /** Like `drop`, but `router` can also delay and duplicate messages. `text` says so in the trace: `promises of node 1 arrive late`. */
  route(text: string, router: Router): void {
    this.#route(router, { type: 'other', text });
  }

  dropNothing(): void {
    this.#route(undefined, { type: 'deliverAll' });
  }

  /** Delivers a message now, as if `from` had sent it. No guarantee counts as broken in such a run. */
  deliver(from: NodeId, to: NodeId, message: Message): void {
    this.#simulation.deliver(from, to, message);
  }

  /** Delivers a late copy of a message now. Pass the object that a monitor saw `from` send to `to` in this run. */
  redeliver(from: NodeId, to: NodeId, message: Message): void {
    this.#simulation.redeliver(from, to, message);
  }

  /** Delivers a client's request now. */
  request(client: number, to: NodeId, request: Message): void {
    this.#simulation.request(client, to, request);
  }

  /** Starts clients that send requests from now on, and record their history. */
  clients<Input, Output>(options: ClientsOptions<Input, Output>): Clients<Input, Output> {
    const clients = new Clients(this.#simulation, this.#seed, options);
    this.#waiting.watch(clients);
    return clients;
  }

  /** The current value of a field of a node. Don't trust its type: it comes from the submission. */
  read(id: NodeId, field: string): unknown {
    return Reflect.get(this.#simulation.state(id), field);
  }

  /** A value in the storage of a node, synced or not. */
  stored(id: NodeId, key: string): Value {
    return this.#simulation.store(id).get(key);
  }

  /** The size of a node's state in characters of its encoding, to check memory bounds. Variables of closures don't count. */
  stateSize(id: NodeId): number {
    return encodeState(this.#simulation.state(id), this.#simulation.constantsOf(id)).length;
  }

  /** How many keys of a node's storage have a value, and the size of these values as JSON. */
  storedSize(id: NodeId): { readonly keys: number; readonly characters: number } {
    const store = this.#simulation.store(id);
    const values = [...new Set([...store.durable.keys(), ...store.unsynced.keys()])]
      .map((key) => store.get(key))
      .filter((value) => value !== undefined);
    const characters = values.reduce((sum: number, value) => sum + JSON.stringify(toJson(value)).length, 0);
    return { keys: values.length, characters };
  }

  /** The rough size of each field in a node's memory, or of each key in its storage, to name the one that grows. */
  sizeByPart(id: NodeId, room: 'memory' | 'storage'): SizeByPart {
    return room === 'memory'
      ? memoryByField(this.#simulation.state(id), this.#simulation.constantsOf(id))
      : storageByKey(this.#simulation.store(id));
  }

  /** The indications that a node emitted so far, of one type or all, in order. */
  emitted(id: NodeId, type?: string): readonly Message[] {
    return this.#simulation
      .indications(id)
      .filter((indication) => type === undefined || indication.type === type);
  }

  /** The last indication of a type that a node emitted. */
  last(id: NodeId, type: string): Message | undefined {
    return this.#simulation.indications(id).findLast((indication) => indication.type === type);
  }

  /** Checks a safety property now and after each later step. `property` is a guarantee, or its name in the textbook. */
  expectAlways(property: Claim, holds: Holds): void {
    if (typeof property === 'object' && property.kind === 'safety') this.#findings.guarded.add(property.id);
    this.#always.push({ property, holds });
    this.#checkStep();
  }

  /** From now on, the run fails at the first step that breaks one of `rules`, or any rule of a monitor if none is given. */
  expectRules(property: string, ...rules: readonly string[]): void {
    this.#strict = { property, rules };
    this.#checkStep();
  }

  /** Checks a liveness property with a time limit, which the textbook's property doesn't have. */
  expectEventually(property: Claim, holds: Holds, limit: MovingLimit): void {
    this.#waiting.until(property, holds, limit);
  }

  /** Like `expectEventually`, for one of the run's `guarantees`. */
  expectReached(guarantee: Guarantee, limit: TimeLimit): void {
    this.expectEventually(guarantee, () => this.holds(guarantee), limit);
  }

  /**
   * Call it when faults have stopped. A new request often rescues a system that is stuck, so clients only repeat their open ones
   * until these are answered and the goals hold. Afterwards, they go on. Ask only what the handout promises at the check's stage.
   * Leave it out if the run's election never settles, and in checks of safety alone, whose search it slows.
   */
  expectCalm(property: Claim, ending: CalmEnding): void {
    this.#waiting.untilCalm(property, ending);
  }

  /** Checks a property now. */
  expectNow(property: Claim, holds: Holds): void {
    const mistake = holds();
    if (mistake !== true) throw new PropertyViolation(property, mistake);
  }

  /** Checks a number of messages now. `what` names it, such as `the number of prepares`. Reports show the counted messages. */
  expectSent(what: string, count: SentCount): void {
    const { type, since = 0 } = count;
    const received = this.sent(type) - since;
    const [max, relation] = 'atMost' in count ? [count.atMost, 'at most '] : [count.exactly, ''];
    if (received > max || ('exactly' in count && received < max))
      throw new WrongCount(what, `${relation}${max}`, received, {
        type,
        since,
        max,
        isLimit: 'atMost' in count,
      });
  }

  #route(router: Router | undefined, change: NetworkChange): void {
    this.#simulation.router = router;
    this.#simulation.recordNetworkChange(change);
  }

  #checkStep(): void {
    const { stopAtViolation, rule, lastStep = Number.POSITIVE_INFINITY } = this.#end;
    if (this.#simulation.steps > lastStep)
      throw new PropertyViolation(`The run ends at step ${lastStep}`, '');
    if (stopAtViolation)
      this.#failAtRules('A step broke a rule of the algorithm', rule === undefined ? [] : [rule]);
    if (this.#strict !== undefined) this.#failAtRules(this.#strict.property, this.#strict.rules);
    for (const { property, holds } of this.#always) {
      const mistake = holds();
      if (mistake !== true) throw new PropertyViolation(property, mistake);
    }
  }

  /** Throws if one of `rules` is broken, or any rule if there are none. */
  #failAtRules(property: string, rules: readonly string[]): void {
    for (const one of this.#simulation.violations) {
      if (rules.length > 0 && !rules.includes(one.violation.rule)) continue;
      this.#findings.fatal = one;
      throw new PropertyViolation(property, '');
    }
  }

  #planMoves(moves: OwnMoves, until: number): void {
    if (until <= this.time) return;
    for (const [name, move] of Object.entries(moves)) {
      const random = stream(this.#seed, `move ${name}`);
      for (let i = 0; i < BLIND_MOVE_COUNT; i++) {
        const time = this.time + (random.next() % (until - this.time));
        this.#simulation.at(time, () => move(this.ids[random.next() % this.ids.length] ?? 0, random.next()));
      }
    }
  }

  #index(id: NodeId): number {
    const index = this.ids.indexOf(id);
    if (index < 0) throw new Error(`there is no node ${id}: the nodes are ${this.ids.join(', ')}`);
    return index;
  }

  #cut(froms: readonly NodeId[], tos: readonly NodeId[]): void {
    for (const from of froms) {
      for (const to of tos) {
        if (from !== to) this.#simulation.network.cut(this.#index(from), this.#index(to));
      }
    }
  }
}
