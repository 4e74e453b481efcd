/** The state that nodes store, and writes to it that no put followed. */
import type { Graph } from '../graph/graph.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { lastName, withoutChain } from '../graph/syntax.ts';
import type { Write } from '../graph/writes.ts';

/** The changes that the node of `now` has made to stored state since its last put. State counts as stored if any put of the run read it. */
export function unstoredWrites(now: Evaluation, { graph, steps }: RecordedRun): readonly Evaluation[] {
  const { writes } = graph;
  const isEarlier = ({ call, end }: Evaluation): boolean =>
    call.run === now.call.run && call.node === now.call.node && end < now.begin;
  const puts = putsOf(graph);
  const fields = fieldsIn(puts, graph);
  const since = puts.findLast(isEarlier)?.end ?? 0;
  const start = steps.findLast(
    ({ step, node, event }) => step < now.call.step && node === now.call.node && event.type === 'start',
  );
  const objects = new Set(
    graph.recorder.evaluations.filter((one) => fields.has(fieldOf(one))).map(({ value }) => value),
  );
  const isStored = ({ holder, key }: Write): boolean =>
    fields.has(key) || (objects.has(holder) && !writes.instances.has(holder));
  return [...writes.ofState.values()]
    .filter(({ by }) => isEarlier(by) && by.end > since && by.call.step > (start?.step ?? 0))
    .filter((one) => isStored(one) && writes.last(one.holder, one.key, one.by.begin)?.value !== one.value)
    .map(({ by }) => by);
}

export function putsOf({ effects }: Graph): readonly Evaluation[] {
  return effects.flatMap(({ effect, by }) => (effect.type === 'put' && by ? by : []));
}

/** The names of the fields that these puts read, also through variables and functions. */
function fieldsIn(puts: readonly Evaluation[], graph: Graph): ReadonlySet<unknown> {
  const fields = new Set<string>();
  const sources = new Set(puts);
  for (const source of sources)
    for (const read of graph.readsOf(source)) {
      const field = fieldOf(read);
      if (field !== undefined && field !== 'length') fields.add(field);
      for (const origin of graph.originsOf(read))
        if (origin.call.step === read.call.step && !graph.writes.ofState.has(origin)) sources.add(origin);
    }
  return fields;
}

function fieldOf({ site }: Evaluation): string | undefined {
  const node = withoutChain(site.node);
  return node.type === 'MemberExpression' && !node.computed ? lastName(node) : undefined;
}
