/** The steps without which a mistake can't be found: those that made the values of its line, and those that carried its effect on. */
import type { TraceStep } from '../../sim/traces/trace.ts';
import { textOf } from '../excerpt/words.ts';
import type { Graph } from '../graph/graph.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { ALL, GONE } from '../graph/writes.ts';
import type { Site } from '../sites.ts';

/**
 * `graphs` are those of the run without and with the mistake at `site`, and `last` is the first step in which they do something else. A
 * missing write is only in one of them, and a write that a guard should have prevented only in the other.
 */
export function neededSteps(
  graphs: readonly [Graph, Graph],
  { path, line }: Site,
  last: TraceStep,
  steps: readonly TraceStep[],
): readonly number[] {
  const own = steps.slice(0, last.step).filter(({ node }) => node === last.node);
  const isOnLine = ({ site }: Evaluation): boolean => site.path === path && site.line === line;
  const hasLine = (step: number): boolean => graphs.some((one) => one.evaluationsIn(step).some(isOnLine));
  const isAffected = (step: number): boolean =>
    hasLine(step) || graphs[0].evaluationsIn(step).some(differsFrom(graphs[1].evaluationsIn(step)));
  // Otherwise a right quorum would look too small.
  const needed = new Set(
    graphs[1]
      .evaluationsIn(last.step)
      .flatMap((one) => membersOf(one, graphs[1]))
      .map(({ call }) => call.step),
  );
  // The graph doesn't follow every way to restore a state.
  const restart = own.findLast(isRestart)?.step;
  const affected = new Set([last.step, ...(restart && isAffected(restart) ? [restart] : [])]);
  for (const step of affected) {
    for (const [graph, twin] of [graphs, [graphs[1], graphs[0]]] as const) {
      const differs = differsFrom(twin.evaluationsIn(step));
      const all = graph.evaluationsIn(step);
      for (const origin of stepsBehind(all.filter(differs), graph, differs)) affected.add(origin);
      for (const origin of stepsBehind(all.filter(isOnLine), graph, () => true)) needed.add(origin);
    }
  }
  if (![...affected].some(hasLine)) needed.add(own.findLast(({ step }) => hasLine(step))?.step ?? last.step);
  return own
    .filter(({ step }) => needed.has(step) || affected.has(step))
    .flatMap((one) => {
      if (isRestart(one))
        return [own.findLast(({ step, event }) => step < one.step && event.type === 'crash') ?? one, one];
      // The code shows the initial values.
      return one.event.type === 'start' && one !== last ? [] : one;
    })
    .map(({ step }) => step);
}

/** The writes that filled a collection whose size is read. */
function membersOf({ parent, site, value, begin }: Evaluation, graph: Graph): readonly Evaluation[] {
  const writes = parent?.site.text === `${site.text}.size` ? graph.writes.before(value, begin) : [];
  const kept = writes.slice(writes.findLastIndex(({ key }) => key === ALL) + 1);
  return [...new Map(kept.map((one) => [one.key, one])).values()].flatMap((one) =>
    one.value === GONE ? [] : one.by,
  );
}

function isRestart({ event }: TraceStep): boolean {
  return event.type === 'start' && event.again;
}

/** Whether the twin evaluated the same expression, but never to this value. */
function differsFrom(twin: readonly Evaluation[]): (one: Evaluation) => boolean {
  const nameOf = ({ site }: Evaluation): string => `${site.path}:${site.line} ${site.text}`;
  const names = new Set(twin.map(nameOf));
  const values = new Set(twin.map((one) => nameOf(one) + textOf(one)));
  return (one) => names.has(nameOf(one)) && !values.has(nameOf(one) + textOf(one));
}

/** The earlier steps of the same node that wrote what these expressions read. */
function stepsBehind(
  starts: readonly Evaluation[],
  graph: Graph,
  matters: (read: Evaluation) => boolean,
): ReadonlySet<number> {
  const steps = new Set<number>();
  const open = new Set(starts);
  for (const one of open) {
    for (const read of graph.readsOf(one).filter(matters)) {
      for (const origin of [...graph.originsOf(read).slice(0, 1), ...membersOf(read, graph)]) {
        if (origin.call.step === one.call.step) open.add(origin);
        else if (origin.call.node === one.call.node) steps.add(origin.call.step);
      }
    }
  }
  return steps;
}
