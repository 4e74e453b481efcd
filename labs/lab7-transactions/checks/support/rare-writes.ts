/**
 * Some writes happen only in a long run or at a restart, such as the compaction of a log. A crash at each point of a long run would
 * take too long, so a server crashes only in the first handler that writes in each way.
 */
import type { Effect } from 'harness/author';
import { PAYMENT } from './plots.ts';
import { Story, serveCrowd } from './story.ts';

interface CrashPoint {
  /** Counts the handlers of all servers from 0. */
  readonly handler: number;
  readonly afterEffects: number;
}

/** A design that batches its work can write in many ways. */
const MAX_POINTS = 24;

/** Plays a long history once without a crash, and then once for each crash point. */
export function sweepRareWrites(): void {
  const points: CrashPoint[] = [];
  const patterns = new Set<string>();
  play((handler, effects) => {
    const pattern = patternOf(effects);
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

/** `choose` returns after how many of its effects a handler crashes, if it does. The history ends there. */
function play(choose: (handler: number, effects: readonly Effect[]) => number | undefined): void {
  const story = new Story(PAYMENT);
  const { run } = story;
  let handlerCount = 0;
  run.crashWhere((_node, effects) => choose(handlerCount++, effects));
  serveCrowd(story);
  story.restart();
  run.crashWhere(undefined);
  for (const id of run.ids) run.restart(id);
  story.finishWithRestart();
}
