/** Finds the condition that kept a step from sending or emitting what a rule says was due. */
import type { AnyNode } from 'acorn';
import type { Graph } from '../graph/graph.ts';
import type { RecordedRun } from '../graph/record.ts';
import { type Evaluation, labelOf } from '../graph/recorder.ts';
import { lastName, nameOfRoutine } from '../graph/syntax.ts';
import { isInside, type Site } from '../sites.ts';
import { decisionsOf, encloses, isDecision, skippedBy } from './conditions.ts';
import { readsNamedWrite } from './state-reads.ts';
import { stackOf } from './trail.ts';

const MAX_TURNS = 20;

/**
 * The last condition of the step that skipped code which leads to a message, an indication or a timer of the type `due`. If none did,
 * but the step had such an effect, it had too few: then it is the condition around the last one.
 */
export function stopOf(step: number, due: string, run: RecordedRun): Evaluation | undefined {
  const { graph } = run;
  const last = graph.effectsIn(step).findLast((one) => labelOf(one) === due)?.during;
  const around = (last ? stackOf(last) : []).flatMap((one) =>
    decisionsOf(one, run).filter((test) => encloses(test, one)),
  );
  const stop = onWayTo(due, stopsIn(graph.evaluationsIn(step), run), graph).at(-1);
  return stop === undefined ? around[0] : namedTurnOf(stop, run);
}

/** Those of `stops` that skipped code which leads to an effect of the type `due`. */
export function onWayTo(due: string, stops: readonly Evaluation[], graph: Graph): readonly Evaluation[] {
  const ways = waysTo(due, graph);
  const leadsThere = (code: AnyNode): boolean => ways.some(({ node }) => isInside(node, code));
  return stops.filter((test) => skippedBy(test, graph).some(leadsThere));
}

/** In a loop: the turn with the same outcome that read what a step of the broken rule wrote. */
function namedTurnOf(stop: Evaluation, run: RecordedRun): Evaluation {
  const turns = run.graph
    .evaluationsIn(stop.call.step)
    .filter(({ site, value }) => site === stop.site && !value === !stop.value);
  return turns.slice(-MAX_TURNS).findLast((one) => readsNamedWrite(one, run)) ?? stop;
}

/** The conditions that skipped code in their last turn, in the order of the run. */
export function stopsIn(evaluations: readonly Evaluation[], run: RecordedRun): readonly Evaluation[] {
  const all = evaluations.toSorted((a, b) => a.end - b.end);
  const lastTurns = new Set(new Map(all.map((one) => [one.site, one])).values());
  return all.filter(
    (one) => lastTurns.has(one) && isDecision(one, run) && skippedBy(one, run.graph).length > 0,
  );
}

/** The code that sent this type in other steps or has it as a value, and all calls that lead there. */
function waysTo(type: string, { effects, sites }: Graph): readonly Site[] {
  const sent = effects.flatMap((one) => (one.during && labelOf(one) === type ? stackOf(one.during) : []));
  const isCompared = ({ parent }: Site): boolean => /^(BinaryExpression|SwitchCase)$/.test(parent.type);
  const ways = new Set(
    sites.all.filter((one) => one.node.type === 'Literal' && one.node.value === type && !isCompared(one)),
  );
  const calls = sites.all.filter(({ node }) => node.type === 'CallExpression');
  for (const { fn } of ways) {
    const name = fn && nameOfRoutine(fn, sites);
    for (const call of calls) if (name !== undefined && lastName(call.node) === name) ways.add(call);
  }
  return [...new Set([...ways, ...sent.map(({ site }) => site)])];
}
