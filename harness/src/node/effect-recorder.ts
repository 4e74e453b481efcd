import { withBudget } from './counter.ts';
import type { Effect } from './effect.ts';
import { EnvError, TooManyEffects } from './env-error.ts';
import { toMessage, toValue } from './message.ts';
import type { Env, Message, NodeId, Value } from './node.ts';
import { markProgress } from './progress.ts';
import { treeOf } from './state/read-tree.ts';
import { formatTree } from './state/tree.ts';

/** The limit of timers in a real process: 24.8 days. */
export const MAX_TIMER_MS = 2 ** 31 - 1;

/** The default limit of effects in one handler. */
export const MAX_EFFECTS = 10_000;

let watcher: ((effect: Effect) => void) | undefined;
/** A read is no effect, because crashes are placed by counting effects. */
let readWatcher: ((key: string) => void) | undefined;

/** Calls `watch` from within the handler at each effect of any node, except prints, and `watchRead` at each read of its storage. */
export function watchEffects(watch: typeof watcher, watchRead?: typeof readWatcher): void {
  readWatcher = watchRead;
  watcher = watch;
}

/** The surroundings of a node. */
export interface World {
  readonly id: NodeId;
  /** The ids of all nodes, `id` included. */
  readonly nodes: readonly NodeId[];
  /** The node's local clock in ms. */
  readonly now: () => number;
  /** The next number in [0, 1). */
  readonly random: () => number;
  /** Reads the storage as it was before the current handler. */
  readonly stored: (key: string) => Value;
  /** The limit of effects in one handler, and of lines that it may print. Default 10,000. */
  readonly maxEffects?: () => number;
  /** The limit for a message or a stored value. Default 4 MiB. */
  readonly maxBytes?: number | undefined;
  /** Called from within the handler at each effect except prints, to record the stack. */
  readonly onEffect?: (() => void) | undefined;
}

/**
 * Provides the `Env` of a node and records the effects of its handlers. It doesn't carry them out.
 *
 * The `env` is deeply frozen. Otherwise a node could store state in it, which survives a crash.
 */
export class EffectRecorder {
  readonly env: Env;
  readonly #nodes: readonly NodeId[];
  readonly #stored: (key: string) => Value;
  readonly #maxEffects: () => number;
  readonly #maxBytes: number | undefined;
  readonly #puts = new Map<string, Value>();
  readonly #onEffect: (() => void) | undefined;
  #effects: Effect[] = [];
  #lines = 0;
  #open = false;
  #refusal: { readonly error: unknown } | undefined;

  constructor(world: World) {
    this.#nodes = world.nodes.toSorted((a, b) => a - b);
    this.#stored = world.stored;
    this.#maxEffects = world.maxEffects ?? (() => MAX_EFFECTS);
    this.#maxBytes = world.maxBytes;
    this.#onEffect = world.onEffect;
    this.env = deeplyFrozen({
      id: world.id,
      nodes: this.#nodes,
      storage: {
        get: this.#remembering((key: string) => this.#get(key)),
        put: this.#remembering((key: string, value: Value) => this.#put(key, value)),
        sync: this.#remembering(() => this.#sync()),
      },
      send: this.#remembering((to: NodeId, message: Message) => this.#send(to, message)),
      broadcast: this.#remembering((message: Message) => this.#broadcast(message)),
      setTimer: this.#remembering((name: string, ms: number) => this.#setTimer(name, ms)),
      cancelTimer: this.#remembering((name: string) => this.#cancelTimer(name)),
      emit: this.#remembering((indication: Message) => this.#emit(indication)),
      now: () => this.#ask('env.now()', world.now),
      random: () => this.#ask('env.random()', world.random),
    });
  }

  /**
   * Runs `handler` and returns its effects in order. Throws everything that `handler` throws, and also the first `EnvError` or
   * `MessageError` that it caught: a node can't ignore the rules of its `Env`. Then all its effects are discarded.
   */
  invoke(handler: () => void): readonly Effect[] {
    if (this.#open)
      throw new Error(`a handler of node ${this.env.id} is running: invoke the next one when it returned`);
    this.#open = true;
    try {
      markProgress();
      withBudget(handler);
      if (this.#refusal !== undefined) throw this.#refusal.error;
      return this.#effects;
    } finally {
      this.#open = false;
      this.#refusal = undefined;
      this.#effects = [];
      this.#lines = 0;
      // `clear` allocates a new table.
      if (this.#puts.size > 0) this.#puts.clear();
    }
  }

  /**
   * Records a line that the node printed. Returns `false` if it is ignored: outside a handler, or after too many lines, which is
   * no error of the algorithm.
   */
  log(text: string): boolean {
    if (!this.#open || this.#lines >= this.#maxEffects()) return false;
    this.#lines++;
    this.#effects.push({ type: 'log', text });
    return true;
  }

  #add(effect: Effect): void {
    this.#effects.push(effect);
    this.#onEffect?.();
    watcher?.(effect);
  }

  /** Wraps a function of the `Env` to keep the first error that it throws in a handler. */
  #remembering<A, B, R>(call: (a: A, b: B) => R): (a?: A, b?: B) => R {
    return (a, b) => {
      try {
        return call(a as A, b as B);
      } catch (error) {
        if (this.#open) this.#refusal ??= { error };
        throw error;
      }
    };
  }

  #get(key: string): Value {
    this.#checkOpen('env.storage.get()');
    checkText('env.storage.get()', 'key', key);
    readWatcher?.(key);
    return this.#puts.has(key) ? this.#puts.get(key) : this.#stored(key);
  }

  #put(key: string, value: Value): void {
    this.#checkRoom('env.storage.put()', 1);
    checkText('env.storage.put()', 'key', key);
    const copy = toValue(value, 'value', this.#maxBytes);
    this.#puts.set(key, copy);
    this.#add({ type: 'put', key, value: copy });
  }

  #sync(): void {
    this.#checkRoom('env.storage.sync()', 1);
    this.#add({ type: 'sync' });
  }

  #send(to: NodeId, message: Message): void {
    this.#checkRoom('env.send()', 1);
    if (!this.#nodes.includes(to)) {
      const rule =
        Object(to) === to
          ? `the first argument must be a node id, not ${shown(to)}.`
          : `there is no node ${shown(to)}.`;
      throw new EnvError('env.send()', rule, `Send to one of env.nodes: ${this.#nodes.join(', ')}.`);
    }
    this.#add({ type: 'send', to, message: toMessage(message, 'message', this.#maxBytes) });
  }

  #broadcast(message: Message): void {
    this.#checkRoom('env.broadcast()', this.#nodes.length);
    const copy = toMessage(message, 'message', this.#maxBytes);
    for (const to of this.#nodes) this.#add({ type: 'send', to, message: copy });
  }

  #setTimer(name: string, ms: number): void {
    this.#checkRoom('env.setTimer()', 1);
    checkText('env.setTimer()', 'name', name);
    if (!(typeof ms === 'number' && ms >= 0 && ms <= MAX_TIMER_MS)) {
      const rule =
        Object(ms) === ms
          ? `the delay of the timer "${name}" must be a number, not ${shown(ms)}.`
          : `the timer "${name}" can't wait ${shown(ms)} ms.`;
      throw new EnvError('env.setTimer()', rule, `Give a number of ms from 0 to ${MAX_TIMER_MS}.`);
    }
    // Round up, so that no timer fires early. Adding 0 turns -0 into 0.
    this.#add({ type: 'setTimer', name, ms: Math.ceil(ms) + 0 });
  }

  #cancelTimer(name: string): void {
    this.#checkRoom('env.cancelTimer()', 1);
    checkText('env.cancelTimer()', 'name', name);
    this.#add({ type: 'cancelTimer', name });
  }

  #emit(indication: Message): void {
    this.#checkRoom('env.emit()', 1);
    this.#add({ type: 'emit', indication: toMessage(indication, 'indication') });
  }

  #ask(call: string, answer: () => number): number {
    this.#checkOpen(call);
    return answer();
  }

  #checkOpen(call: string): void {
    if (this.#open) return;
    const instead =
      'Call it in onStart, onMessage, onTimer or onRequest, and not in the constructor or later.';
    throw new EnvError(call, 'a node may use its env only while one of its handlers runs.', instead);
  }

  #checkRoom(call: string, effects: number): void {
    this.#checkOpen(call);
    if (this.#effects.length - this.#lines + effects <= this.#maxEffects()) return;
    const rule = `one handler may ask for at most ${this.#maxEffects()} effects.`;
    throw new TooManyEffects(call, rule, 'Look for a loop that does not end, or go on in a timer.');
  }
}

function checkText(call: string, what: string, text: unknown): void {
  if (typeof text === 'string') return;
  throw new EnvError(
    call,
    `the ${what} must be a string, not ${shown(text)}.`,
    'Write one, such as "leader".',
  );
}

function shown(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.slice(0, 40));
  if (typeof value === 'number') return Object.is(value, -0) ? '-0' : String(value);
  return typeof value === 'function' ? 'a function' : formatTree(treeOf(value), 60);
}

/** Freezes an `Env`, its objects and its functions, which could hold state too. */
function deeplyFrozen(env: Env): Env {
  for (const part of [env, env.storage, env.nodes]) Object.freeze(part);
  for (const part of [...Object.values(env), ...Object.values(env.storage)]) Object.freeze(part);
  return env;
}
