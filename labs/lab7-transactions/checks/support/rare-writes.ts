/**
 * Some writes happen only in a long run or at a restart, such as the compaction of a log. A crash at each point of a long run would
 * take too long. So a server crashes only when it writes with an order of effects, such as `put sync put sync`, that is new for it.
 */
import type { Effect, NodeId } from 'harness/author';
import { PAYMENT, type Plot } from './plots.ts';
import { transfer } from './requests.ts';
import { BETWEEN_AMY_AND_BEN, Story, serveCrowd } from './story.ts';
import { BOTH_WAYS, beginWithLoss, DECISION_LOST } from './sweeps.ts';

interface CrashPoint {
  /** Counts the handlers of all servers from 0. */
  readonly handler: number;
  readonly afterEffects: number;
}

/** A design that batches its work can write in many ways. */
const MAX_POINTS = 24;
/** It doesn't involve node 1. So in every design, the link that the crowd needs stays up. */
const IN_DOUBT: Plot = { ...PAYMENT, input: transfer('ann', 'cat', 30) };

/** Plays a long history once without a crash, and then once for each crash point. */
export function sweepRareWrites(): void {
  const points: CrashPoint[] = [];
  const patterns = new Set<string>();
  play((handler, node, effects) => {
    const pattern = `${node} ${patternOf(effects)}`;
    if (patterns.has(pattern) || !effects.some(({ type }) => type === 'put')) return undefined;
    patterns.add(pattern);
    for (const [index, { type }] of effects.entries())
      if (type === 'sync') points.push({ handler, afterEffects: index });
    points.push({ handler, afterEffects: effects.length });
    return undefined;
  });
  // Other checks try the early points too.
  for (const point of points.slice(-MAX_POINTS))
    play((handler) => (handler === point.handler ? point.afterEffects : undefined));
}

/** The order of a handler's effects, such as `put sync send`. Repeats don't count. */
function patternOf(effects: readonly Effect[]): string {
  const types = effects.map(({ type }) => type);
  return types.filter((type, index) => type !== types[index - 1]).join(' ');
}

/**
 * Ann's shard misses a decision, and commits the transfers of a crowd while it holds that lock. `choose` returns after how many of
 * its effects a handler crashes, if it does. The history ends there.
 */
function play(
  choose: (handler: number, node: NodeId, effects: readonly Effect[]) => number | undefined,
): void {
  const story = new Story(IN_DOUBT);
  const { run } = story;
  beginWithLoss(story, BOTH_WAYS, DECISION_LOST, 0);
  let handlerCount = 0;
  run.crashWhere((node, effects) => choose(handlerCount++, node, effects));
  serveCrowd(story, BETWEEN_AMY_AND_BEN);
  story.restart();
  run.crashWhere(undefined);
  for (const id of run.ids) run.restart(id);
  story.tempt();
  story.finishWithRestart();
}
