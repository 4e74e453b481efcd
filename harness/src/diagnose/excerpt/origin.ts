/** Finds the second place of an excerpt: the write that made a value of the first. */

import { isCollection } from '../graph/brief.ts';
import type { Graph } from '../graph/graph.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { lastName, nameOfRoutine } from '../graph/syntax.ts';
import { GONE, parametersOf, type Write } from '../graph/writes.ts';
import type { Focus } from './focus.ts';
import { unstoredWrites } from './stored.ts';
import { causesOf, isComputation, passedRead, stackOf, trailOf } from './trail.ts';

export interface Origin {
  readonly at: Evaluation;
  /** The value as the first place read it. */
  readonly read: Evaluation;
  /** What `at` is, unless it made the value. */
  readonly kind?: 'lost-put' | 'unstored' | 'removal' | 'answer';
}

export function originOf({ at, kind, guard, second }: Focus, run: RecordedRun): Origin | undefined {
  if (second !== undefined) return { ...second, read: at };
  const { graph } = run;
  const hasThrown = at.end === Number.POSITIVE_INFINITY;
  const passed = hasThrown ? graph.readsOf(at)[0] : kind === 'value' ? passedRead(at, graph) : undefined;
  if (passed !== undefined) return makerOf(passed, run);
  const deciding = kind === 'action' ? (guard ?? at) : at;
  const reads = graph.readsOf(deciding);
  const [formula] = reads.flatMap((read) => formulaOf(read, kind, run) ?? []);
  const [removal] = reads.flatMap((read) => removalOf(read, run) ?? []);
  return (
    restoredFor(deciding, run) ?? formula ?? removal ?? (kind === 'value' ? cutBehind(at, run) : undefined)
  );
}

/** For a wrong value that the first place only passed on: the line that computed it, or else its last write. */
function makerOf(read: Evaluation, run: RecordedRun): Origin | undefined {
  const { graph } = run;
  const trail = trailOf(read, graph).slice(1);
  const [lost] = trail.flatMap((one) => lostPut(one, run) ?? []);
  if (lost !== undefined) return { at: lost, read, kind: 'lost-put' };
  const end = trail.at(-1);
  const write = trail.find((one) => graph.writes.ofState.has(one));
  // The rules have seen the messages that a node got, and found nothing wrong.
  const isOwn = trail.every(({ call }) => call.node === read.call.node);
  const at = end && isOwn && isComputation(end) ? end : (write ?? end);
  return at && { at, read };
}

/** For an operand that a helper or a constructor computed, such as the size of a quorum: its formula. */
function formulaOf(read: Evaluation, kind: Focus['kind'], { graph }: RecordedRun): Origin | undefined {
  const hasOperator = ({ site, parts = [] }: Evaluation): boolean =>
    site.node.type === 'BinaryExpression' || parts.some(hasOperator);
  const trail = trailOf(read, graph);
  const at = trail.at(-1) ?? read;
  if (at.call === read.call || !isComputation(at)) return undefined;
  // A bound from an earlier step can be why this one stopped. A counter has no formula.
  const earlier = trail.find(({ call }) => call.step < read.call.step);
  const isState = earlier !== undefined && graph.writes.ofState.has(earlier);
  if (kind === 'stop' && isState && !graph.updatedBy(at)) return { at, read };
  if (!hasOperator(at)) return undefined;
  // A function without parameters only reads the state.
  const isHelper =
    parametersOf(at.call.routine).length > 0 &&
    trail.every((one) => one.call.step === read.call.step && !graph.writes.ofState.has(one));
  return isHelper || isInConstructor(at, graph) ? { at, read } : undefined;
}

/** For a missing entry, or the size of a collection that last shrank: the removal. */
function removalOf(read: Evaluation, { graph }: RecordedRun): Origin | undefined {
  const at = trailOf(read, graph).find(
    (one) => one !== read && graph.writes.ofState.get(one)?.value === GONE,
  );
  return at && { at, read };
}

/** For a wrong number that fell with the size of a collection: the write that removed entries or replaced the collection. */
function cutBehind(wrong: Evaluation, { graph }: RecordedRun): Origin | undefined {
  const wasLarger = (then: Evaluation, now: Evaluation): boolean =>
    then.site === now.site &&
    typeof then.value === 'number' &&
    typeof now.value === 'number' &&
    then.value > now.value;
  const isEarlier = ({ call, end }: Evaluation): boolean =>
    call.run === wrong.call.run && call.node === wrong.call.node && end < wrong.begin;
  const larger = graph.recorder.evaluations.findLast((one) => wasLarger(one, wrong) && isEarlier(one));
  if (larger === undefined) return undefined;
  for (const size of graph.readsOf(wrong)) {
    const read = size.parts?.[0];
    const old = graph.readsOf(larger).find((one) => wasLarger(one, size))?.parts?.[0]?.value;
    if (read === undefined || !isCollection(old)) continue;
    const cut = [...graph.writes.ofState.values()]
      .filter(({ by }) => by.end > larger.end && isEarlier(by))
      .find(({ holder, key, value, by }) =>
        value === GONE ? holder === old : graph.writes.last(holder, key, by.begin)?.value === old,
      );
    if (cut !== undefined) return { at: cut.by, read, kind: 'removal' };
  }
  return undefined;
}

/** The nearest value behind an expression that is not the same since a restart. */
function restoredFor(deciding: Evaluation, run: RecordedRun): Origin | undefined {
  const { graph, steps } = run;
  const own = causesOf([deciding], graph).filter(({ call }) => call.step === deciding.call.step);
  for (const read of own.flatMap((one) => graph.readsOf(one))) {
    const at = trailOf(read, graph).find((one) => graph.writes.ofState.has(one));
    if (at === undefined || at.call.node !== read.call.node) continue;
    const event = at.call.run && steps[at.call.step - 1]?.event;
    if (event?.type !== 'start' || !event.again) continue;
    const lost = lostPut(at, run);
    if (lost !== undefined) return { at: lost, read, kind: 'lost-put' };
    const { value } = graph.writes.ofState.get(at) ?? {};
    if (isInConstructor(at, graph) || Object(value) === value) continue;
    const history = writesBeforeCrash(at, graph);
    // A step that the crash cut short is recorded to its end, so its write may not have happened.
    const earlier = history.findLast(({ by }) => !steps[by.call.step - 1]?.undone);
    if ([earlier, history.at(-1)].some((one) => Object.is(value, one?.value))) continue;
    const isUnstored =
      earlier !== undefined && isLoaded(at, graph) && unstoredWrites(at, run).includes(earlier.by);
    return isUnstored ? { at: earlier.by, read, kind: 'unstored' } : { at, read };
  }
  return undefined;
}

/** For a write in a restart: the earlier ones of its node to the same field. */
function writesBeforeCrash(write: Evaluation, { writes }: Graph): readonly Write[] {
  const { run, node, step } = write.call;
  const field = writes.ofState.get(write)?.key;
  return [...writes.ofState.values()].filter(
    ({ key, by: { call } }) => key === field && call.run === run && call.node === node && call.step < step,
  );
}

/** Whether a write in a restart took its value from an earlier put. */
function isLoaded(write: Evaluation, graph: Graph): boolean {
  return trailOf(write, graph).some(({ call }) => call.step < write.call.step);
}

function isInConstructor(one: Evaluation, { sites }: Graph): boolean {
  return stackOf(one).some(
    ({ call }) => call.self !== undefined || nameOfRoutine(call.routine, sites) === 'constructor',
  );
}

/** For a write in a restart: the put of the same field that the crash lost. */
function lostPut(write: Evaluation, { graph, steps }: RecordedRun): Evaluation | undefined {
  const { call, begin } = write;
  const field = graph.writes.ofState.get(write)?.key;
  if (field === undefined || steps[call.step - 1]?.event.type !== 'start') return undefined;
  const crash = steps
    .slice(0, call.step)
    .findLast(({ node, event }) => node === call.node && event.type === 'crash');
  const keys = crash?.event.type === 'crash' ? crash.event.lost : [];
  const hasField = (one: Evaluation): boolean =>
    graph.readsOf(one).some(({ site }) => lastName(site.node) === field);
  return keys
    .flatMap((key) => graph.putsOf(call, key, begin).findLast(({ step }) => step < call.step)?.by ?? [])
    .find((put) => stackOf(put).some(hasField));
}
