import { withBudget } from '../../node/counter.ts';
import { DurableStore } from '../../node/durable-store.ts';
import type { Effect } from '../../node/effect.ts';
import { EffectRecorder, MAX_EFFECTS } from '../../node/effect-recorder.ts';
import type { NodeHandlers } from '../../node/handlers.ts';
import type { Message, NodeId } from '../../node/node.ts';
import type { Origin, Print } from '../../node/output.ts';
import { WHOLE } from '../../node/state/fields.ts';
import { LIMITS, treeOf } from '../../node/state/read-tree.ts';
import type { Tree } from '../../node/state/tree.ts';
import { type Stream, stream } from '../random/random.ts';
import { storageOf } from '../traces/state-recorder.ts';
import { branchOf, type ShownState } from '../traces/states.ts';
import { ownValue } from './own-value.ts';

export interface HostOptions {
  readonly id: NodeId;
  /** The ids of all nodes. */
  readonly nodes: readonly NodeId[];
  /** The seed of the run. */
  readonly seed: number;
  /** How many ms the local clock counts in 1000 ms. */
  readonly clockRate: number;
  readonly maxBytes: number | undefined;
  /** The steps of the run so far. */
  readonly steps: () => number;
  /** Virtual time in ms. */
  readonly now: () => number;
  readonly onPrint: (host: Host, line: string) => Origin;
  /** Called from within the handler at each effect. */
  readonly onEffect: (() => void) | undefined;
}

/** A handler may go through a log that took the whole run to build, so its limit of effects grows with the run. */
const EFFECTS_PER_STEP = 4;

/** A simulated machine that holds a node. It outlives the node's crashes. */
export class Host {
  readonly id: NodeId;
  readonly index: number;
  readonly recorder: EffectRecorder;
  readonly store = new DurableStore();
  /** The latest setting of each timer, which is `due` in local time and `firesAt` in virtual time. An earlier setting must not fire. */
  readonly timers = new Map<
    string,
    { readonly ms: number; readonly due: number; readonly firesAt: number }
  >();
  readonly indications: Message[] = [];
  /** Events that arrived while the node was paused. */
  readonly waiting: (() => void)[] = [];
  /** Absent while the node is down. */
  node: NodeHandlers | undefined;
  /** As the constructor left them. Only in a run that is reported. */
  initialFields: Tree | undefined;
  /** The name of the node's class. */
  className = 'node';
  isPaused = false;
  /** How far its clock has jumped ahead, in ms. */
  clockOffset = 0;
  hasReadClock = false;
  /** The node crashes in its next handler after so many effects. */
  crashAfter: number | undefined;
  /** If positive, that crash waits until so many handlers have put something. */
  writesUntilCrash = 0;
  readonly print: Print = Object.assign((line: string) => this.#options.onPrint(this, line), {
    now: () => this.#options.now(),
  });
  readonly #options: HostOptions;
  #startCount = 0;
  /** Each life has its own random numbers: a restarted node must not see how many it drew before. */
  #random: Stream | undefined;

  constructor(options: HostOptions) {
    const { id, nodes, maxBytes, onEffect } = options;
    this.#options = options;
    this.id = id;
    this.index = nodes.indexOf(id);
    this.recorder = new EffectRecorder({
      id,
      nodes,
      now: () => {
        this.hasReadClock = true;
        return this.now;
      },
      random: () => this.#nextRandom(),
      stored: (key) => this.store.get(key),
      maxBytes,
      maxEffects: () => Math.max(MAX_EFFECTS, EFFECTS_PER_STEP * options.steps()),
      onEffect,
    });
  }

  /** The local time in ms. */
  get now(): number {
    return Math.floor((this.#options.now() * this.#options.clockRate) / 1000) + this.clockOffset;
  }

  /** After how many of a handler's effects the node crashes, if it does. */
  crashPointIn(effects: readonly Effect[]): number | undefined {
    if (this.writesUntilCrash > 0 && effects.some(({ type }) => type === 'put')) this.writesUntilCrash--;
    return this.writesUntilCrash === 0 ? this.crashAfter : undefined;
  }

  get hasStarted(): boolean {
    return this.#startCount > 0;
  }

  /** Makes a new node. Errors of its constructor are thrown. */
  start(make: () => NodeHandlers): void {
    this.#startCount++;
    this.#random = undefined;
    const node = withBudget(make);
    this.className = classNameOf(node);
    this.node = node;
  }

  readFields(limits = WHOLE): Tree {
    const { env } = this.recorder;
    return treeOf(this.node, new Set([env, env.storage]), limits);
  }

  /** The node as a page shows it, without the timers of the `background`. */
  shownState(background: readonly string[] = []): ShownState {
    const { id, node, timers, store, isPaused } = this;
    const own = [...timers].filter(([name]) => !background.includes(name));
    return {
      name: `node ${id}`,
      status: node === undefined ? 'down' : isPaused ? 'paused' : undefined,
      fields: node && this.readFields(LIMITS),
      timers: branchOf(own.map(([name, { firesAt }]) => [name, `due at ${firesAt} ms`])),
      ...storageOf(store),
    };
  }

  /** How much virtual time passes while the local clock counts `ms`. */
  toVirtualMs(ms: number): number {
    return Math.ceil((ms * 1000) / this.#options.clockRate);
  }

  #nextRandom(): number {
    this.#random ??= stream(this.#options.seed, 'node', this.id, this.#startCount);
    return this.#random.next() / 2 ** 32;
  }
}

/** The name of a node's class. Reads descriptors only, so that no code of the submission runs. */
function classNameOf(node: object): string {
  const prototype: unknown = Object.getPrototypeOf(node);
  const made = ownValue(prototype, 'constructor');
  const name = typeof made === 'function' ? ownValue(made, 'name') : undefined;
  return typeof name === 'string' && name !== '' ? name : 'node';
}
