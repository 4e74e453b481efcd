/** Finds code that missed something which was removed, for failures whose own steps show no wrong line. */
import { failingNode } from '../../evidence/inbox.ts';
import type { Graph } from '../graph/graph.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { withoutChain } from '../graph/syntax.ts';
import { History } from '../removal/history.ts';
import { Places } from '../removal/places.ts';
import { isInside } from '../sites.ts';
import { skippedBy } from './conditions.ts';
import type { Focus } from './focus.ts';
import { nameOf, removalsBehind } from './removals.ts';
import type { Origin } from './state-reads.ts';
import { onWayTo, stopsIn } from './stop.ts';
import { causesOf, stackOf, trailOf } from './trail.ts';

/** Code that lacks something, and the removal of that. */
export interface Miss {
  readonly focus: Focus;
  readonly removal: Origin;
}

/** A loop has very many, and the last ones matter most. */
const MAX_LOOKUPS = 5;

/** The lookup of a step that missed something. */
export function atMiss(step: number, run: RecordedRun): Focus | undefined {
  const last = run.graph.recorder.evaluations.findLast(
    ({ call }) => call.run === run.run && call.step === step,
  );
  const miss = last && removalsBehind([], last, run).find(({ weight }) => weight !== 'possible');
  return miss && { at: miss.read, kind: 'value' };
}

/** A lookup of a step that failed in a copy of another node's collection, from which that node had removed this very key. */
export function missInCopy(step: number, run: RecordedRun): Miss | undefined {
  const { graph } = run;
  if (!graph.recorder.snapshots.isComplete) return undefined;
  const places = new Places(graph);
  const accesses = graph.evaluationsIn(step).flatMap((one) => places.accessesOf(one));
  for (const { read, keys } of accesses.filter((one) => one.isFailedLookup).slice(-MAX_LOOKUPS)) {
    // Further causes are other collections, whose keys mean something else.
    const original = causesOf(read.parts?.slice(0, 1) ?? [], graph)
      .filter(({ call }) => call.node !== read.call.node)
      .flatMap((one) => graph.readsOf(one))
      .flatMap((one) => places.accessesOf(one))
      .find((one) => one.keys.length === 0);
    if (original === undefined) continue;
    const place = places.placeOf({ ...original, keys });
    const taken = place && new History(original.read.call.node, run).removalFrom(place, original.read);
    if (taken !== undefined)
      return { focus: { at: read, kind: 'value' }, removal: { at: taken.at, read, removed: nameOf(taken) } };
  }
  return undefined;
}

/**
 * For a stall: the last condition that turned the failing node away for lack of a removed value, and never let it through afterwards.
 * It is in that node's own steps, or else in those that its messages caused.
 */
export function deadEndOf(run: RecordedRun): Miss | undefined {
  const failing = failingNode(run.wrong, run.keys, run.steps);
  if (failing === undefined) return undefined;
  const crashes = new Map(
    run.steps.flatMap((one) => (one.event.type === 'crash' ? [[one.node, one.step]] : [])),
  );
  const steps = run.steps.filter(
    ({ node, step, event }) =>
      step > (crashes.get(node) ?? 0) &&
      (node === failing || (event.type === 'deliver' && event.from === failing)),
  );
  for (const node of new Set([failing, ...steps.map((one) => one.node)])) {
    const evaluations = steps.flatMap((one) => (one.node === node ? run.graph.evaluationsIn(one.step) : []));
    const deadEnd = deadEndIn(evaluations, run);
    if (deadEnd !== undefined) return deadEnd;
  }
  return undefined;
}

/** If the broken rule says what was due, the skipped code must lead there. */
function deadEndIn(evaluations: readonly Evaluation[], run: RecordedRun): Miss | undefined {
  const { graph } = run;
  const due = run.wrong?.violation.due;
  const stops = stopsIn(evaluations, run);
  for (const stop of (due === undefined ? stops : onWayTo(due, stops, graph)).toReversed()) {
    const reads = emptyReadsOf(stop, graph);
    if (reads.length === 0) continue;
    const removal = removalsBehind([stop], stop, run).find(
      ({ at, read, weight }) => weight !== 'possible' && reads.includes(read) && !isUsedUp(at, stop, graph),
    );
    if (removal !== undefined) return { focus: { at: stop, kind: 'stop' }, removal };
  }
  return undefined;
}

/** What a condition read and found missing, also through variables and results. */
function emptyReadsOf(test: Evaluation, graph: Graph): readonly Evaluation[] {
  return graph
    .readsOf(test)
    .filter(isMissing)
    .flatMap((read) => trailOf(read, graph))
    .filter(({ call }) => call.step === test.call.step)
    .flatMap((one) => [one, ...graph.readsOf(one), ...(one.parts ?? [])])
    .filter(isMissing);
}

/** Correct code lowers flags and numbers and empties queues all the time, so those don't count. */
function isMissing({ value, site }: Evaluation): boolean {
  if (value === false) return withoutChain(site.node).type === 'CallExpression';
  return value === undefined || value === null || value === '';
}

/** Whether the code behind a condition removed the value itself, when it last got through. */
function isUsedUp(removal: Evaluation, test: Evaluation, graph: Graph): boolean {
  const skipped = skippedBy(test, graph);
  return stackOf(removal).some(({ site }) => skipped.some((code) => isInside(site.node, code)));
}
