import { isDeepStrictEqual } from '#host/values';
import type { Effect } from '../../node/effect.ts';
import type { HandledEvent } from '../../node/handlers.ts';
import type { Message, NodeId } from '../../node/node.ts';
import type { Simulation } from '../engine/simulation.ts';
import type { Interceptor } from '../engine/simulation-options.ts';
import type { Action, AdversaryPlan, Move } from './adversary-plan.ts';
import { Backlog } from './backlog.ts';
import { type Occasion, Tactic } from './tactic.ts';

/** Moves that a check adds to those of the adversary, such as a change of the leader. `choice` is a random integer from 0. */
export type OwnMoves = Readonly<Record<string, (node: NodeId, choice: number) => void>>;

interface Isolation {
  readonly node: NodeId;
}

/** How often a run has had a kind of step. */
interface Counts {
  all: number;
  readonly byNode: Map<NodeId, number>;
}

/** Causes faults in reaction to the steps of a run. It sees only the types of events and effects, and knows no protocol. */
export class Adversary implements Interceptor {
  /** Its moves so far. */
  readonly moves: Move[] = [];
  /** When it started, in virtual ms. */
  readonly startTime: number;
  /** The last step that it has seen. */
  lastStep: number;
  readonly #plan: AdversaryPlan;
  readonly #run: Simulation;
  readonly #own: OwnMoves;
  readonly #counts = new Map<string, Counts>();
  readonly #backlogs: ReadonlyMap<NodeId, Backlog>;
  /** The different requests of each client so far. */
  readonly #requests = new Map<NodeId, readonly Message[]>();
  /** The actions of the plan's moves, by the name of their step. */
  readonly #planned = new Map<string, readonly Action[]>();
  /** Oldest first. */
  readonly #isolations = new Set<Isolation>();
  #tactic: Tactic | undefined;
  #usedSeedCount = 0;
  #endTime = 0;
  /** The name of the current step, its actions, and how many of its messages were routed. */
  #stepName = '';
  #actions: readonly Action[] = [];
  #routedCount = 0;

  constructor(plan: AdversaryPlan, run: Simulation, own: OwnMoves) {
    this.#plan = plan;
    this.#run = run;
    this.#own = own;
    for (const move of plan.moves ?? [])
      this.#planned.set(nameOfStep(move), [...(this.#planned.get(nameOfStep(move)) ?? []), move.action]);
    this.#backlogs = new Map(run.ids.map((id) => [id, new Backlog()]));
    this.startTime = run.time;
    this.lastStep = run.steps;
  }

  /** Runs the simulation for `ms` with this adversary. Afterwards, the caller heals the network. */
  play(ms: number): void {
    this.#run.interceptor = this;
    this.#endTime = this.startTime + ms;
    this.#run.runUntil(this.#endTime);
    this.#run.interceptor = undefined;
    this.#isolations.clear();
  }

  afterHandler(node: NodeId, event: HandledEvent, effects: readonly Effect[]): void {
    this.lastStep = this.#run.steps;
    if (event.type === 'request' && this.#plan.faults.includes('late-requests'))
      this.#noteRequest(event.client, event.request);
    const kind = kindOf(event, effects);
    const counts = this.#counts.get(kind) ?? { all: 0, byNode: new Map<NodeId, number>() };
    if (counts.all++ === 0) this.#counts.set(kind, counts);
    const count = (counts.byNode.get(node) ?? 0) + 1;
    counts.byNode.set(node, count);
    this.#stepName = nameOfStep({ node, kind, count });
    this.#routedCount = 0;
    this.#actions =
      this.#plan.moves === undefined
        ? this.#draw({ node, isDelivery: event.type === 'deliver', effects, kind, count: counts.all })
        : (this.#planned.get(this.#stepName) ?? []);
    for (const action of this.#actions) {
      this.moves.push({ node, kind, count, action });
      this.#perform(action, node);
    }
  }

  reroute(from: NodeId, to: NodeId, message: Message, planned: readonly number[]): readonly number[] {
    const position = this.#routedCount++;
    const delays = this.#delaysOf(1 << position, planned);
    // A message that the check drops must stay lost.
    if (planned.length > 0 || (this.#run.router === undefined && this.#isIsolated(from, to)))
      this.#backlogs
        .get(to)
        ?.add({ id: `${this.#stepName} ${position}`, from, message, isMissing: delays.length === 0 });
    return delays;
  }

  #delaysOf(bit: number, delays: readonly number[]): readonly number[] {
    for (const action of this.#actions) {
      if (!('messages' in action) || (action.messages & bit) === 0) continue;
      if (action.type === 'loss') return [];
      const later = delays.slice(0, 1).map((delay) => delay + action.ms);
      return action.type === 'delay' ? later : [...delays.slice(0, 1), ...later];
    }
    return delays;
  }

  #draw(occasion: Occasion): readonly Action[] {
    const next = this.#plan.seeds[this.#usedSeedCount];
    if (next === undefined || next.step > this.#run.steps) return this.#tactic?.draw(occasion) ?? [];
    this.#usedSeedCount++;
    this.#tactic = new Tactic(next.seed, this.#plan, {
      nodes: this.#run.ids,
      backlogs: this.#backlogs,
      requests: this.#requests,
      own: Object.keys(this.#own),
    });
    // A run branches at a step of interest, so all steps count as rare again.
    for (const counts of this.#counts.values()) counts.all = 0;
    return this.#draw({ ...occasion, count: 1 });
  }

  #perform(action: Action, node: NodeId): void {
    const run = this.#run;
    if (action.type === 'isolate') this.#isolate(action.node, action.ms);
    if (action.type === 'own') this.#afterStep(() => this.#own[action.name]?.(action.node, action.choice));
    if (action.type === 'late') this.#afterStep(() => this.#deliver(action.node, action.message));
    if (action.type === 'late-request') this.#repeatRequest(action);
    if (action.type !== 'restart') return;
    const up = action.nodes.filter((id) => run.isUp(id));
    if (up.includes(node)) run.crash(node, action.afterEffects);
    this.#afterStep(() => {
      for (const id of up) run.crash(id);
      for (const id of up) run.start(id);
    });
  }

  #deliver(to: NodeId, id: string): void {
    const envelope = this.#backlogs.get(to)?.find(id);
    if (envelope === undefined) return;
    envelope.isMissing = false;
    this.#run.redeliver(envelope.from, to, envelope.message);
  }

  #noteRequest(client: NodeId, request: Message): void {
    const known = this.#requests.get(client) ?? [];
    if (!known.some((one) => isDeepStrictEqual(one, request)))
      this.#requests.set(client, [...known, request]);
  }

  /** No copy arrives after the faults have stopped, where it could rescue a system that is stuck. */
  #repeatRequest({ node, client, index, ms }: Extract<Action, { type: 'late-request' }>): void {
    this.#run.at(Math.min(this.#run.time + ms, this.#endTime), () => {
      const request = this.#requests.get(client)?.[index];
      if (request !== undefined) this.#run.request(client, node, request, true);
    });
  }

  #isIsolated(...nodes: readonly NodeId[]): boolean {
    return [...this.#isolations].some(({ node }) => nodes.includes(node));
  }

  /** A majority stays connected: without progress, there is no harm. */
  #isolate(node: NodeId, ms: number): void {
    const current = [...this.#isolations];
    if (this.#isIsolated(node)) return;
    if (current[0] !== undefined && 2 * (current.length + 1) >= this.#run.ids.length)
      this.#release(current[0]);
    const isolation = { node };
    this.#isolations.add(isolation);
    this.#changeLinks(node, 'cut');
    this.#run.at(this.#run.time + ms, () => this.#release(isolation));
  }

  #release(isolation: Isolation): void {
    if (this.#isolations.delete(isolation)) this.#changeLinks(isolation.node, 'restore');
  }

  #changeLinks(node: NodeId, change: 'cut' | 'restore'): void {
    const { ids, network } = this.#run;
    const index = ids.indexOf(node);
    for (const other of ids.keys()) {
      if (other === index) continue;
      network[change](index, other);
      network[change](other, index);
    }
    const isOver = change === 'restore' || undefined;
    this.#afterStep(() =>
      this.#run.recordNetworkChange({ type: 'isolate', node, direction: 'both' }, isOver),
    );
  }

  #afterStep(action: () => void): void {
    this.#run.at(this.#run.time, action);
  }
}

function nameOfStep({ node, kind, count }: Omit<Move, 'action'>): string {
  return `${node} ${kind} ${count}`;
}

/** The type of a step's event, and the types of its effects. */
function kindOf(event: HandledEvent, effects: readonly Effect[]): string {
  const types: string[] = [];
  for (const effect of effects) {
    const { type } =
      effect.type === 'send' ? effect.message : effect.type === 'emit' ? effect.indication : effect;
    if (!types.includes(type)) types.push(type);
  }
  return `${event.type === 'deliver' ? event.message.type : event.type}: ${types.join(' ')}`;
}
