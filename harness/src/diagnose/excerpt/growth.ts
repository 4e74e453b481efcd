/** The line behind memory or storage that grows. */
import { groupBy } from '../../evidence/steps.ts';
import { toJson } from '../../sim/traces/trace.ts';
import { isData, sizeOf } from '../graph/brief.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { GONE } from '../graph/writes.ts';

/** A collection, or the keys that one line stores, of one node. */
interface Heap {
  readonly size: number;
  readonly addition: Evaluation;
}

/** Anything smaller has not grown. */
const MIN_SIZE = { entries: 20, characters: 2000 };

/** The last addition to the largest heap, if the check measured sizes. */
export function growingWrite(run: RecordedRun): Evaluation | undefined {
  const [heap] = [...(run.measured ?? [])].flatMap((what) =>
    (what === 'memory' ? collectionsOf(run) : keysOf(run)).toSorted((a, b) => b.size - a.size),
  );
  return heap?.addition;
}

/** Those that were filled in several steps since the last crash of their node. */
function collectionsOf({ graph: { writes }, run, steps }: RecordedRun): readonly Heap[] {
  const crashes = new Map(
    steps.flatMap(({ event, node, step }) => (event.type === 'crash' ? [[node, step] as const] : [])),
  );
  const additions = [...writes.ofState.values()].filter(
    ({ by: { call }, value }) =>
      value !== GONE && call.run === run && call.step > (crashes.get(call.node) ?? 0),
  );
  return [...new Map(additions.map(({ holder, by }) => [holder, by]))].flatMap(([holder, addition]) => {
    if (!isData(holder) || sizeOf(holder) < MIN_SIZE.entries) return [];
    const isTemporary = writes.before(holder, addition.end)[0]?.by.call.step === addition.call.step;
    return isTemporary ? [] : { size: sizeOf(holder), addition };
  });
}

function keysOf({ graph }: RecordedRun): readonly Heap[] {
  const puts = graph.effects.flatMap(({ effect, by, node }) =>
    effect.type === 'put' && by ? { ...effect, by, node } : [],
  );
  const kept = [...new Map(puts.map((one) => [`${one.node} ${one.key}`, one])).values()].filter(
    ({ value }) => value !== undefined,
  );
  return groupBy(kept, ({ node, by }) => `${node} ${by.site.id}`).flatMap((group) => {
    const size = group.reduce((sum, { value }) => sum + JSON.stringify(toJson(value)).length, 0);
    const { by } = group.reduce((a, b) => (a.by.end > b.by.end ? a : b));
    return size < MIN_SIZE.characters ? [] : { size, addition: by };
  });
}
