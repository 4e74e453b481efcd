/**
 * A restarted node must stand by its word. This plays a story once, and questions a copy of a node whenever its disk or its word has
 * changed: before its next sync, or at the end of its handler. That is much cheaper than a run for each crash.
 */
import { DurableStore } from '../../node/durable-store.ts';
import type { Effect } from '../../node/effect.ts';
import type { NodeId } from '../../node/node.ts';
import { HandlerError, TooManySteps } from '../../sim/engine/errors.ts';
import type { Monitor, ObservedStep } from '../../sim/monitors/monitor.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { currentRun, enterRun } from '../current-run.ts';
import type { Disk } from './copy.ts';

/** What a lab knows about the word of a node. `C` describes a contradiction. */
export interface Questioner<C> {
  /** Gets each handler of the steps, before its effects. */
  observe?(step: ObservedStep): void;
  /** Gets these effects one by one. Returns whether the node has said something new, which a restart must not take back. */
  hear(step: ObservedStep, effect: Effect): boolean;
  /** Restarts copies from the disk, and returns how they contradict what the node has said so far. */
  question(disk: Disk): readonly C[];
}

/** `T` has the run, and whatever else the story needs to steer it. */
export interface DiskStory<T extends { readonly run: Scenario }, C> {
  /** Starts a new run with this monitor, and plays it up to the first step. It must be the same run each time. */
  readonly start: (monitor: Monitor) => T;
  /** A node that crashes in a step is down until that step returns, so a step must not demand progress. */
  readonly steps: readonly ((story: T) => void)[];
  readonly questioner: (story: T) => Questioner<C>;
  /** Ends the run without a crash. Nobody is questioned meanwhile. */
  readonly finish?: (story: T) => void;
}

/** A point at which a crash would make a node contradict itself. That is no proof of harm: the questions are made up. */
export interface Doubt<T, C> {
  readonly node: NodeId;
  /** Absent if the copy threw an error or never came to rest. */
  readonly contradiction: C | undefined;
  /** Plays the story again in a new run, in which the node crashes at that point. It ends with that step, and the node is down. */
  replay(): T;
}

interface CrashPoint {
  readonly step: number;
  /** The index among the handlers of all nodes in that step. */
  readonly handler: number;
  /** How many effects of that handler come before the crash. */
  readonly effects: number;
}

/** A node is questioned at so many points of a step, and from then on only at each `SPACING`-th one. */
const MAX_POINTS = 12;
const SPACING = 100;

/** Returns the doubts of a story, in the order of its run. After 12 points within one step, a node is questioned only at every 100th. */
export function questionDisks<T extends { readonly run: Scenario }, C>(
  story: DiskStory<T, C>,
): Doubt<T, C>[] {
  // Shrinking ends each simulation that gets longer than the failing one. But the run without a crash, and earlier replays, can be longer.
  enterRun({ ...currentRun(), lastStep: undefined });
  const doubts: Doubt<T, C>[] = [];
  const watch = new DiskWatch();
  const played = story.start(watch);
  const questioner = story.questioner(played);
  for (const [step, play] of story.steps.entries()) {
    watch.beginStep(played.run.ids, questioner, (disk, handler, effects) => {
      const replay = (): T => playUntilCrash(story, { step, handler, effects });
      for (const contradiction of contradictionsOf(questioner, disk))
        doubts.push({ node: disk.node, contradiction, replay });
    });
    play(played);
  }
  watch.end();
  story.finish?.(played);
  return doubts;
}

function contradictionsOf<C>(questioner: Questioner<C>, disk: Disk): readonly (C | undefined)[] {
  try {
    return questioner.question(disk);
  } catch (error) {
    if (error instanceof HandlerError || error instanceof TooManySteps) return [undefined];
    throw error;
  }
}

function playUntilCrash<T extends { readonly run: Scenario }>(
  { start, steps }: Pick<DiskStory<T, unknown>, 'start' | 'steps'>,
  crash: CrashPoint,
): T {
  const played = start({ step: () => undefined });
  for (const play of steps.slice(0, crash.step)) play(played);
  let handler = 0;
  played.run.crashWhere(() => (handler++ === crash.handler ? crash.effects : undefined));
  steps[crash.step]?.(played);
  played.run.crashWhere(undefined);
  return played;
}

/** Where the watch is in the current step of the story. */
interface WatchedStep {
  readonly ids: readonly NodeId[];
  readonly questioner: Questioner<unknown>;
  readonly onPoint: (disk: Disk, handler: number, effects: number) => void;
  readonly pointCounts: Map<NodeId, number>;
  handler: number;
}

/** Follows the disks of a run, and finds the points at which a node is questioned. */
class DiskWatch implements Monitor {
  readonly #stores = new Map<NodeId, DurableStore>();
  /** The nodes whose disk or word has changed since they were last questioned. */
  readonly #changed = new Set<NodeId>();
  #watched: WatchedStep | undefined;

  beginStep(ids: readonly NodeId[], questioner: Questioner<unknown>, onPoint: WatchedStep['onPoint']): void {
    this.#watched = { ids, questioner, onPoint, pointCounts: new Map(), handler: 0 };
  }

  end(): void {
    this.#watched = undefined;
  }

  step(observed: ObservedStep): undefined {
    const { node, event, effects, done } = observed;
    const store = this.#stores.get(node) ?? new DurableStore();
    this.#stores.set(node, store);
    if (event.type === 'crash') {
      store.crash();
      return;
    }
    const watched = this.#watched;
    watched?.questioner.observe?.(observed);
    for (const [index, effect] of effects.slice(0, done).entries()) {
      if (effect.type === 'put') store.put(effect.key, effect.value);
      if (effect.type === 'sync' && store.unsynced.size > 0) {
        this.#reachPoint(observed, store, index);
        store.sync();
        this.#changed.add(node);
      }
      if (watched?.questioner.hear(observed, effect)) this.#changed.add(node);
    }
    this.#reachPoint(observed, store, done);
    if (watched !== undefined) watched.handler++;
  }

  #reachPoint({ node, time }: ObservedStep, store: DurableStore, effects: number): void {
    if (this.#watched === undefined || !this.#changed.has(node)) return;
    const { ids, onPoint, pointCounts, handler } = this.#watched;
    const count = (pointCounts.get(node) ?? 0) + 1;
    pointCounts.set(node, count);
    if (count > MAX_POINTS && count % SPACING !== 0) return;
    this.#changed.delete(node);
    onPoint({ node, ids, values: store.durable, time }, handler, effects);
  }
}
