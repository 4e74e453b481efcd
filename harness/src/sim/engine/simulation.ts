import { throwerOf } from '../../load/top-level.ts';
import type { DurableStore } from '../../node/durable-store.ts';
import { type Effect, withoutPrints } from '../../node/effect.ts';
import { dispatch, HANDLERS, type HandledEvent, type NodeHandlers } from '../../node/handlers.ts';
import { toMessage } from '../../node/message.ts';
import type { Message, NodeId } from '../../node/node.ts';
import { type Origin, withOutput } from '../../node/output.ts';
import { type FirstViolation, MonitorSet } from '../monitors/monitor-set.ts';
import { Network } from '../network/network.ts';
import type { NetworkChange } from '../network/network-change.ts';
import { StateRecorder } from '../traces/state-recorder.ts';
import { StepDetailsRecorder, stateOf } from '../traces/step-details.ts';
import type { TraceEvent } from '../traces/trace.ts';
import { type RecordedStep, type SentMessage, TraceRecorder } from '../traces/trace-recorder.ts';
import { HandlerError } from './errors.ts';
import { EventQueue } from './event-queue.ts';
import { Host } from './host.ts';
import type { CrashChooser, Interceptor, Router, SimulationOptions } from './simulation-options.ts';
import { type Hop, StepLimit } from './step-limit.ts';
import type { Waiting } from './topic.ts';

/** Ten times the steps of a long run of a lab. */
const MAX_STEPS = 50_000;
/** The most lines that are kept of a constructor: as many as of a handler. */
const MAX_LINES = 10_000;
const NO_LINES: readonly string[] = [];
/** The fate of a message, by the number of its copies. */
const FATES = ['lost', 'sent'] as const;

/** A copy of a message that is on its way. */
export interface Flight {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  readonly arrive: () => void;
}

/** The clients of one call of `run.clients`. */
interface ClientGroup {
  readonly waitingIds: readonly number[];
  readonly openRequests: readonly Waiting[];
  readonly firstWaiting: Waiting | undefined;
}

interface QueuedEvent {
  readonly time: number;
  readonly sequence: number;
  /** The host that the event waits for while its node is paused. */
  readonly host: Host | undefined;
  readonly run: () => void;
}

/**
 * Runs nodes in virtual time (ms). The same options and calls give the same run, step by step, on every machine. One
 * handler runs at a time. Its effects are carried out in order, and a crash may fall between any two.
 */
export class Simulation {
  readonly ids: readonly NodeId[];
  readonly network: Network;
  readonly trace: TraceRecorder | undefined;
  readonly details: StepDetailsRecorder | undefined;
  readonly stateRecorder: StateRecorder | undefined;
  readonly monitors: MonitorSet;
  /** How many messages were delivered so far. */
  delivered = 0;
  /** How many messages are on their way. */
  inFlight = 0;
  /** These messages, if it is set before the first step. */
  flights: Flight[] | undefined;
  readonly clientGroups: ClientGroup[] = [];
  router: Router | undefined;
  interceptor: Interceptor | undefined;
  chooseCrash: CrashChooser | undefined;
  /** Whether a node got a message that no node sent. Such a run may be impossible. */
  isForged = false;
  /** Whether its network loses messages at random, or has lost one to a fault. */
  isLossy: boolean;
  readonly #options: SimulationOptions;
  readonly #hosts: ReadonlyMap<NodeId, Host>;
  readonly #queue = new EventQueue<QueuedEvent>();
  readonly #stepLimit: StepLimit;
  readonly #listeners: ((indication: Message, node: NodeId) => void)[] = [];
  readonly #sentByType = new Map<string, number>();
  /** Lines of the current constructor or handler: one that throws has no effects, but its output helps. */
  readonly #printed: string[] = [];
  #afterStep: (() => void) | undefined;
  #sentCount = 0;
  #sequence = 0;
  #time = 0;
  #steps = 0;

  constructor(options: SimulationOptions) {
    const { nodes, seed, conditions, monitors = [], maxSteps = MAX_STEPS, tracing = 'off' } = options;
    this.#options = options;
    this.ids = nodes;
    this.network = new Network(nodes.length, seed, conditions);
    this.isLossy = conditions.loss > 0;
    this.monitors = new MonitorSet(monitors);
    this.trace = tracing === 'off' ? undefined : new TraceRecorder(nodes, this.monitors.view);
    this.details = tracing === 'places' ? new StepDetailsRecorder() : undefined;
    this.stateRecorder = this.details && new StateRecorder(options.detailedSteps);
    this.#stepLimit = new StepLimit(maxSteps);
    this.#hosts = new Map(nodes.map((id) => [id, this.#makeHost(id)]));
  }

  /** Virtual time in ms. */
  get time(): number {
    return this.#time;
  }

  /** Steps of nodes and faults so far. */
  get steps(): number {
    return this.#steps;
  }

  /** The first step that broke a rule of a monitor. */
  get firstViolation(): FirstViolation | undefined {
    return this.monitors.first;
  }

  /** For each rule that was broken so far: the first step that broke it, in the order of the run. */
  get violations(): readonly FirstViolation[] {
    return this.monitors.violations;
  }

  /** All indications that a node emitted so far, in order. */
  indications(id: NodeId): readonly Message[] {
    return this.host(id).indications;
  }

  /** How many messages of a type, or in total, were sent so far. */
  sent(type?: string): number {
    return type === undefined ? this.#sentCount : (this.#sentByType.get(type) ?? 0);
  }

  /** The group in which this client waits, or else the last one. */
  groupOf(client: number | undefined): ClientGroup | undefined {
    const groups = this.clientGroups;
    return groups.findLast(({ waitingIds }) => waitingIds.some((id) => id === client)) ?? groups.at(-1);
  }

  isUp(id: NodeId): boolean {
    return this.host(id).node !== undefined;
  }

  /** The node as it is now: an object of the submission. Throws if the node is down. */
  state(id: NodeId): NodeHandlers {
    const { node } = this.host(id);
    if (node === undefined) throw new Error(`node ${id} is down`);
    return node;
  }

  /** Objects that a node refers to and that are not part of its state. */
  constantsOf(id: NodeId): ReadonlySet<object> {
    const { env } = this.host(id).recorder;
    return new Set<object>([env, env.nodes, env.storage]);
  }

  store(id: NodeId): DurableStore {
    return this.host(id).store;
  }

  /** Starts a node, or restarts it after a crash. If it is up, this only cancels a crash that was planned for its next handler. */
  start(id: NodeId): void {
    const host = this.host(id);
    host.crashAfter = undefined;
    if (host.node !== undefined) return;
    const event = { type: 'start', again: host.hasStarted } as const;
    this.#printed.length = 0;
    this.#steps++;
    try {
      host.start(() => withOutput(host.print, () => this.#options.make(host.recorder.env)));
    } catch (error) {
      this.#recordStep(host, event, undefined, this.#printed);
      this.#recordStates(host);
      throw new HandlerError(id, throwerOf(error), error);
    }
    if (this.details !== undefined) host.initialFields ??= host.readFields();
    this.#run(host, event);
  }

  /**
   * Stops a node, which loses its timers and unsynced puts. With `afterEffects`, it crashes in its next handler, after so many
   * effects.
   */
  crash(id: NodeId, afterEffects?: number, atWrite = 0): void {
    const host = this.host(id);
    const { node: state, store } = host;
    if (state === undefined) return;
    host.crashAfter = afterEffects;
    host.writesUntilCrash = atWrite;
    if (afterEffects !== undefined) return;
    const lost = [...store.unsynced.keys()];
    store.crash();
    host.node = undefined;
    host.isPaused = false;
    host.timers.clear();
    // Messages that waited for the node arrive now, and are lost.
    for (const arrive of host.waiting.splice(0)) arrive();
    this.recordFault(host, { type: 'crash', lost });
    this.#recordDetails(host);
    const event = { type: 'crash' } as const;
    const observed = { node: id, time: this.#time, event, effects: [], done: 0, state };
    this.monitors.observe(this.#steps, observed, this.trace && []);
  }

  /** Stops a node until `resume`. Events wait meanwhile. */
  pause(id: NodeId): void {
    const host = this.host(id);
    if (host.node === undefined || host.isPaused) return;
    host.isPaused = true;
    this.recordFault(host, { type: 'pause' });
  }

  resume(id: NodeId): void {
    const host = this.host(id);
    if (!host.isPaused) return;
    host.isPaused = false;
    this.recordFault(host, { type: 'resume' });
    for (const event of host.waiting.splice(0)) this.#schedule(this.#time, host, event);
  }

  /** Records a network change, or with `isOver` the end of a fault. */
  recordNetworkChange(change: NetworkChange, isOver?: true): void {
    this.recordFault(undefined, { type: 'network', change, ...(isOver && { isOver }) });
  }

  /** Records a step in which no handler runs. */
  recordFault(host: Host | undefined, event: TraceEvent): void {
    this.#steps++;
    this.trace?.addFault(this.#time, host?.id, event);
    this.#recordStates(host);
  }

  /** Calls `action` after each step of a node, and after earlier actions. */
  afterEachStep(action: () => void): void {
    const earlier = this.#afterStep;
    this.#afterStep =
      earlier === undefined
        ? action
        : (): void => {
            earlier();
            action();
          };
  }

  onEmit(listener: (indication: Message, node: NodeId) => void): void {
    this.#listeners.push(listener);
  }

  /** Calls `action` at `time`. */
  at(time: number, action: () => void): void {
    this.#schedule(Math.max(time, this.#time), undefined, action);
  }

  /** Delivers a message now, whatever the state of the network. A node that is down or paused misses it. */
  deliver(from: NodeId, to: NodeId, message: Message): void {
    const host = this.host(to);
    if (host.node === undefined || host.isPaused) return;
    this.delivered++;
    this.isForged = true;
    this.#run(host, { type: 'deliver', from, message: toMessage(message) });
  }

  /** Like `deliver`, for a late copy of a message that `from` has really sent to `to`. */
  redeliver(from: NodeId, to: NodeId, message: Message): void {
    const host = this.host(to);
    if (host.node !== undefined && !host.isPaused)
      this.#receive({ from, to, message, depth: 1 }, host, this.trace?.addCopy(from, to, message));
  }

  /** Delivers a client's request now. A node that is down or paused misses it. */
  request(client: NodeId, to: NodeId, request: Message, isLateCopy?: true): void {
    const host = this.host(to);
    if (host.node === undefined || host.isPaused) return;
    this.#run(host, {
      type: 'request',
      client,
      request: toMessage(request),
      ...(isLateCopy && { isLateCopy }),
    });
  }

  /** Fires a timer now, if it is set and its node isn't paused. */
  fireTimer(id: NodeId, name: string): void {
    const host = this.host(id);
    if (!host.isPaused && host.timers.delete(name)) this.#run(host, { type: 'timer', name });
  }

  advanceClock(id: NodeId, ms: number, isSilent = false): void {
    this.host(id).clockOffset += ms;
    if (!isSilent)
      this.recordNetworkChange({ type: 'other', text: `the clock of node ${id} jumps ${ms} ms ahead` });
  }

  /** Runs all events until `time`, inclusive. */
  runUntil(time: number): void {
    for (;;) {
      const next = this.#queue.peek();
      if (next === undefined || next.time > time) break;
      this.#queue.pop();
      this.#time = next.time;
      if (next.host?.isPaused === true) next.host.waiting.push(next.run);
      else next.run();
    }
    this.#time = Math.max(this.#time, time);
  }

  #schedule(time: number, host: Host | undefined, run: () => void): void {
    this.#queue.push({ time, sequence: this.#sequence++, host, run });
  }

  #run(host: Host, event: HandledEvent, received?: SentMessage, hop?: Hop): void {
    const { node } = host;
    if (node === undefined) return;
    // A start began with the constructor.
    if (event.type !== 'start') this.#steps++;
    const call = `${host.className}.${HANDLERS[event.type]}`;
    this.#options.onCall?.(call);
    this.#stepLimit.check(this.#steps, this.#time, host.id, call, hop);
    const printedByConstructor = event.type === 'start' ? [...this.#printed] : NO_LINES;
    if (this.#printed.length > 0) this.#printed.length = 0;
    let all: readonly Effect[];
    try {
      all = withOutput(host.print, () => host.recorder.invoke(() => dispatch(node, event)));
    } catch (error) {
      this.#recordStep(host, event, received, [...printedByConstructor, ...this.#printed]);
      this.#recordDetails(host, call, this.details?.takeStacks());
      this.#recordStates(host);
      throw new HandlerError(host.id, call, error);
    }
    const effects = this.#printed.length === 0 ? all : withoutPrints(all);
    this.interceptor?.afterHandler(host.id, event, effects);
    const crashAfter = this.chooseCrash?.(host.id, effects) ?? host.crashPointIn(effects);
    const done = Math.min(crashAfter ?? effects.length, effects.length);
    const observed = { node: host.id, time: this.#time, event, effects, done, state: node };
    const stacks = this.details?.takeStacks();
    this.monitors.observe(this.#steps, observed, stacks ?? (this.trace && []));
    const step = this.#recordStep(host, event, received, printedByConstructor);
    const carriedOut = done === effects.length ? all : all.slice(0, all.indexOf(effects[done] as Effect));
    for (const effect of carriedOut) {
      if (effect.type === 'send') this.#send(host, effect, step, hop);
      else this.#apply(host, effect, step);
    }
    if (step !== undefined && done < effects.length) step.undone = effects.length - done;
    this.#recordDetails(host, call, stacks);
    this.#recordStates(host);
    if (crashAfter !== undefined) this.crash(host.id);
    this.#afterStep?.();
  }

  #apply(host: Host, effect: Exclude<Effect, { type: 'send' }>, step: RecordedStep | undefined): void {
    switch (effect.type) {
      case 'setTimer':
        this.#setTimer(host, effect.name, effect.ms);
        break;
      case 'cancelTimer':
        host.timers.delete(effect.name);
        break;
      case 'put':
        host.store.put(effect.key, effect.value);
        break;
      case 'sync':
        host.store.sync();
        break;
      case 'emit':
        host.indications.push(effect.indication);
        this.#stepLimit.noteProgress();
        break;
    }
    if (step !== undefined) this.trace?.addEffect(step, effect);
    if (effect.type === 'emit') for (const listener of this.#listeners) listener(effect.indication, host.id);
  }

  #send(
    host: Host,
    effect: Extract<Effect, { type: 'send' }>,
    step: RecordedStep | undefined,
    cause: Hop | undefined,
  ): void {
    const { to, message } = effect;
    const target = this.host(to);
    this.#sentCount++;
    this.#sentByType.set(message.type, (this.#sentByType.get(message.type) ?? 0) + 1);
    const routed = this.network.route(host.index, target.index);
    const isInFlight = routed === 'sent' || routed === 'duplicated';
    const { delay, secondDelay } = this.network;
    const usual = routed === 'sent' ? [delay] : [delay, secondDelay];
    const planned = isInFlight ? (this.router?.(host.id, to, message) ?? usual) : [];
    const delays = this.interceptor?.reroute(host.id, to, message, planned) ?? planned;
    const fate = isInFlight ? (FATES[delays.length] ?? 'duplicated') : routed;
    if (fate === 'lost' || fate === 'cut') this.isLossy = true;
    const sent = step === undefined ? undefined : this.trace?.addSend(step, effect, fate);
    const arrive = (): void => {
      this.inFlight--;
      this.flights?.splice(
        this.flights.findIndex((one) => one.arrive === arrive),
        1,
      );
      this.#receive({ from: host.id, to, message, cause, depth: (cause?.depth ?? 0) + 1 }, target, sent);
    };
    this.inFlight += delays.length;
    for (const ms of delays) {
      this.flights?.push({ from: host.id, to, message, arrive });
      this.#schedule(this.#time + ms, target, arrive);
    }
  }

  #receive(hop: Hop, host: Host, sent: SentMessage | undefined): void {
    if (host.node !== undefined) {
      this.delivered++;
      this.#run(host, { type: 'deliver', from: hop.from, message: hop.message }, sent, hop);
    } else if (sent !== undefined) {
      // The other copy of a duplicated message has arrived or may still arrive.
      sent.effect.fate = sent.effect.fate === 'duplicated' ? 'sent' : 'down';
    }
  }

  #setTimer(host: Host, name: string, ms: number): void {
    const setting = { ms, due: host.now + ms, firesAt: this.#time + host.toVirtualMs(ms) };
    host.timers.set(name, setting);
    this.#schedule(setting.firesAt, host, () => {
      if (host.timers.get(name) === setting) this.fireTimer(host.id, name);
    });
  }

  #recordStep(
    host: Host,
    event: HandledEvent,
    received: SentMessage | undefined,
    printed: readonly string[],
  ): RecordedStep | undefined {
    if (this.trace === undefined) return undefined;
    const step = this.trace.addStep(this.#time, host.id, event, received);
    for (const text of printed) this.trace.addEffect(step, { type: 'log', text });
    return step;
  }

  #recordDetails({ id, node, store, recorder }: Host, handler?: string, stacks: readonly Error[] = []): void {
    if (this.details === undefined) return;
    if (this.#options.detailedSteps?.has(this.#steps) === false) return;
    this.details.keep(this.#steps, id, handler, stacks, () => stateOf(node, store, new Set([recorder.env])));
  }

  #recordStates(changed: Host | undefined): void {
    if (!this.stateRecorder?.shouldRecord(this.#steps)) return;
    this.stateRecorder.add(
      this.#steps,
      this.ids,
      (id) => this.host(id).shownState(this.monitors.view?.background),
      changed ? [changed.id] : [],
    );
  }

  #print(host: Host, line: string): Origin {
    const isConstructor = host.node === undefined && this.#printed.length < MAX_LINES;
    if (host.recorder.log(line) || isConstructor) this.#printed.push(line);
    return { node: host.id, time: this.#time, simulation: this };
  }

  host(id: NodeId): Host {
    const host = this.#hosts.get(id);
    if (host === undefined) throw new Error(`there is no node ${id}: the nodes are ${this.ids.join(', ')}`);
    return host;
  }

  #makeHost(id: NodeId): Host {
    const { nodes, seed, clockRates, maxBytes } = this.#options;
    const { details } = this;
    return new Host({
      id,
      nodes,
      seed,
      clockRate: clockRates?.[id] ?? 1000,
      maxBytes,
      steps: () => this.#steps,
      now: () => this.#time,
      onPrint: (host, line) => this.#print(host, line),
      onEffect: details && (() => details.addStack(this.#steps)),
    });
  }
}
