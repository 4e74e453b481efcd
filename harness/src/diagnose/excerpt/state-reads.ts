/**
 * Finds the state that an expression depends on, and the lines that last wrote it.
 *
 * The search follows variables, arguments and results within the step. It ends at fields, entries and stored values of earlier steps.
 * If a restart only loaded a value or left it out, the last write or put before the crash counts.
 */
import { isData } from '../graph/brief.ts';
import type { Graph } from '../graph/graph.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { ALL, entryKeyOf, partAt, type Write } from '../graph/writes.ts';
import { guardOf } from './conditions.ts';
import { isComputation, isSize, trailOf } from './trail.ts';

/** A line that wrote a value. */
export interface Origin {
  readonly at: Evaluation;
  /** The value as the quoted code read it. */
  readonly read: Evaluation;
  /** A step that the broken rule names had written this value, and `at` replaced it. */
  readonly isUndoing?: boolean;
  /** A crash lost the value that `at` wrote or should have stored. */
  readonly isLost?: boolean;
  /** The entry that was looked up has never been written, and `at` wrote another one. */
  readonly isOtherEntry?: boolean;
  /** What `at` took away, such as `sessions[101]`. */
  readonly removed?: string;
}

/** Further expressions rarely matter, and a loop has very many. */
const MAX_EXPRESSIONS = 200;

export function stateBehind(start: Evaluation, run: RecordedRun): readonly Origin[] {
  const { graph } = run;
  const found: Origin[] = [];
  const expressions = new Set([start]);
  const follow = (one: Evaluation | undefined): void => {
    if (one !== undefined) expressions.add(one);
  };
  for (const expression of expressions) {
    if (expressions.size > MAX_EXPRESSIONS) break;
    for (const read of graph.readsOf(expression)) {
      for (const call of read.callees ?? []) follow(graph.resultOf(call));
      const writes = lastWritesOf(read, run);
      // A part of a call's result, or one without a write of its own, came with the object around it.
      const [holder] = read.parts ?? [];
      if (writes.length === 0 || holder?.site.node.type === 'CallExpression') follow(holder);
      for (const write of writes) {
        const isInStep = write.call.step === start.call.step;
        if (isInStep) follow(write);
        // A condition chose which result its function returned.
        if (isInStep && write.site.parent.type === 'ReturnStatement') follow(guardOf(write, run));
        if (isInStep && !graph.writes.ofState.has(write)) continue;
        const origin = isOtherEntry(write, read, graph)
          ? { isOtherEntry: true }
          : { isUndoing: isUndoing(write, run) };
        found.push(beforeCrash({ ...origin, read, at: write }, run));
      }
    }
  }
  return found;
}

export function beforeCrash(origin: Origin, run: RecordedRun): Origin {
  const { graph, restarts, steps } = run;
  const { at, read } = origin;
  const old = isComputation(at) ? undefined : restarts?.beforeCrash(at, read, graph, steps);
  if (old === undefined) return origin;
  // After a put that followed the last write, either that put left the field out, or the restart loaded something else.
  const stored = trailOf(read, graph).find(({ call }) => call.step < at.call.step);
  if (old.isLost && stored !== undefined && stored.end > old.at.end)
    return stored.site.node.type === 'ObjectExpression' ? { at: stored, read, isLost: true } : origin;
  const isLost = old.isLost || origin.isLost === true;
  return beforeCrash({ at: old.at, read, isLost, isUndoing: isUndoing(old.at, run) }, run);
}

/** Whether an expression depends on a value that a step of the broken rule wrote. */
export function readsNamedWrite(one: Evaluation, run: RecordedRun): boolean {
  const named = namedSteps(run);
  return (
    named.length > 0 &&
    stateBehind(one, run).some((one) => !one.isOtherEntry && named.includes(one.at.call.step))
  );
}

/** The earlier steps that the broken rule speaks of. */
export function namedSteps({ wrong }: RecordedRun): readonly number[] {
  return [wrong?.contradicted ?? [], wrong?.namedSteps ?? []].flat().map(({ step }) => step);
}

/** A collection that is read as a whole has several: its last change, and those that undo a named step. */
function lastWritesOf(read: Evaluation, run: RecordedRun): readonly Evaluation[] {
  const { graph } = run;
  const changes = changesSeenBy(read, graph).flatMap(({ by }) => (by.call.node === read.call.node ? by : []));
  if (changes.length > 0) return changes.filter((one, i) => i === changes.length - 1 || isUndoing(one, run));
  const isPut = (one: Evaluation): boolean =>
    graph.effectsIn(one.call.step).some(({ effect, by }) => effect.type === 'put' && by === one);
  const isLocal = (one: Evaluation): boolean => one.call.step === read.call.step;
  const origin = graph
    .originsOf(read)
    .find(
      (one) =>
        one.call.node === read.call.node && (graph.writes.ofState.has(one) || isLocal(one) || isPut(one)),
    );
  return origin === undefined ? [] : [lastChange(origin, graph)];
}

/** `read` is the lookup, or the collection in it. */
function isOtherEntry(by: Evaluation, read: Evaluation, { writes }: Graph): boolean {
  const write = writes.ofState.get(by);
  const lookup = [read, read.parent].find(
    (one) => write !== undefined && one?.parts?.[0]?.value === write.holder,
  );
  const key = lookup && entryKeyOf(lookup);
  return (
    key !== undefined &&
    write?.key !== ALL &&
    (Object(write?.key) === write?.key || String(write?.key) !== key)
  );
}

/** A write that kept the value doesn't count. */
function lastChange(by: Evaluation, { writes }: Graph): Evaluation {
  const write = writes.ofState.get(by);
  if (write === undefined || write.key === ALL) return by;
  const own = writes.before(write.holder, by.end + 1).filter(({ key }) => key === write.key || key === ALL);
  const other = own.findLastIndex(({ key, value }) => key === ALL || !Object.is(value, write.value));
  return own[other + 1]?.by ?? by;
}

/** For `key in object`: the last write of that key. For a whole collection or its size: that of each key, the oldest first. */
function changesSeenBy(read: Evaluation, { writes }: Graph): readonly Write[] {
  const { parent, site, end } = read;
  if (parent && site.parent.type === 'BinaryExpression' && site.parent.operator === 'in') {
    const key = partAt(parent, site.parent.left)?.value;
    const write = Object(key) === key ? undefined : writes.last(read.value, String(key), end);
    return write === undefined ? [] : [write];
  }
  const holder = isSize(read) ? read.parts?.[0]?.value : read.value;
  const isOnlyTested = !isSize(read) && /^(Unary|Logical|Binary|Conditional|If)/.test(site.parent.type);
  if (!isData(holder) || isOnlyTested) return [];
  const byKey = new Map(writes.before(holder, end).map((one) => [one.key, one]));
  return [...byKey.values()].sort((a, b) => a.by.end - b.by.end);
}

/** An update such as `x += 1` builds on the old value, so it undoes nothing. */
function isUndoing(by: Evaluation, run: RecordedRun): boolean {
  const { writes } = run.graph;
  const named = namedSteps(run);
  if (named.length === 0) return false;
  const write = writes.ofState.get(by);
  if (write === undefined || run.graph.updatedBy(by) || named.includes(by.call.step)) return false;
  const isNamed = (one: Write): boolean => named.includes(one.by.call.step);
  if (write.key === ALL) return writes.before(write.holder, by.begin).some(isNamed);
  const old = writes.last(write.holder, write.key, by.begin);
  if (old === undefined || Object.is(old.value, write.value)) return false;
  // Replacing an object also undoes the writes into it.
  return isNamed(old) || writes.before(old.value, by.begin).some(isNamed);
}
