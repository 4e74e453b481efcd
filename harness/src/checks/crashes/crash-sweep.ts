/**
 * Plays a short story once without a crash, and then once for each point at which a node can crash in it: before each of its syncs,
 * and at the end of each step. Just before a sync, a node has said the most that its disk doesn't know.
 */
import type { Effect } from '../../node/effect.ts';
import type { NodeId } from '../../node/node.ts';
import type { Scenario } from '../../sim/scenario.ts';

/** `T` has the run, and whatever else the story needs to steer it. */
export interface CrashStory<T extends { readonly run: Scenario }> {
  /** Starts a new run, and plays it up to the first step. It must be the same run each time. */
  readonly start: () => T;
  /** A node that crashes in a step is down until that step returns, so a step must not demand progress. */
  readonly steps: readonly ((story: T) => void)[];
  /** Restarts the victim, and can then tempt it to contradict itself. The remaining steps follow. By default, it only restarts. */
  readonly recover?: (story: T, victim: NodeId) => void;
  /** Ends the faults, and judges the run. The first run has no victim. */
  readonly finish: (story: T, victim: NodeId | undefined) => void;
  /** The nodes that crash. Default: all. */
  readonly victims?: readonly NodeId[];
  /** Also crashes a node before each message and indication that follows a sync in the same handler. */
  readonly crashesBeforeSends?: boolean;
  /** If a node has more points within one step, the first, the last and evenly spaced ones are tried. Default: 12. */
  readonly maxPoints?: number;
}

interface Crash {
  readonly step: number;
  readonly victim: NodeId;
  /** The index among the victim's points in that step. */
  readonly point: number;
}

/** For each node that is up after a step: how many points it had within that step. */
type PointCounts = ReadonlyMap<NodeId, number>;

const MAX_POINTS = 12;
const END_OF_STEP = Number.POSITIVE_INFINITY;

/** Plays the story once for each crash point. The first run that fails ends the check. */
export function sweepCrashes<T extends { readonly run: Scenario }>(story: CrashStory<T>): void {
  const { victims, maxPoints = MAX_POINTS } = story;
  if (!Number.isInteger(maxPoints) || maxPoints < 2)
    throw new Error(`sweepCrashes() requires a whole number from 2 as maxPoints, not ${maxPoints}`);
  for (const [step, counts] of play(story).entries()) {
    for (const [victim, count] of counts) {
      if (victims?.includes(victim) === false) continue;
      // A crash between two handlers is the easiest to understand, so it comes first.
      for (const point of [END_OF_STEP, ...spread(count, maxPoints)]) play(story, { step, victim, point });
    }
  }
}

function play<T extends { readonly run: Scenario }>(story: CrashStory<T>, crash?: Crash): PointCounts[] {
  const { start, steps, recover = ({ run }, victim) => run.restart(victim), finish } = story;
  const played = start();
  const { run } = played;
  const countsByStep = steps.map((step, index): PointCounts => {
    const due = crash?.step === index ? crash : undefined;
    const counts = new Map<NodeId, number>();
    run.crashWhere((node, effects) => {
      const points = pointsIn(effects, story.crashesBeforeSends === true);
      const earlierCount = counts.get(node) ?? 0;
      counts.set(node, earlierCount + points.length);
      return node === due?.victim ? points[due.point - earlierCount] : undefined;
    });
    step(played);
    run.crashWhere(undefined);
    if (due !== undefined) {
      run.crash(due.victim);
      recover(played, due.victim);
    }
    return new Map(run.up.map((id) => [id, counts.get(id) ?? 0]));
  });
  finish(played, crash?.victim);
  return countsByStep;
}

/** The indexes of the effects before which a handler's node can crash. */
function pointsIn(effects: readonly Effect[], crashesBeforeSends: boolean): number[] {
  const points: number[] = [];
  for (const [index, { type }] of effects.entries()) {
    const isSentAfterSync = (type === 'send' || type === 'emit') && points.length > 0;
    if (type === 'sync' || (crashesBeforeSends && isSentAfterSync)) points.push(index);
  }
  return points;
}

/** At most `max` of the indexes below `count`, evenly spaced from the first to the last. */
function spread(count: number, max: number): number[] {
  const distance = Math.max(1, (count - 1) / (max - 1));
  return Array.from({ length: Math.min(count, max) }, (_, i) => Math.round(i * distance));
}
