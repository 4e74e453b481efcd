/**
 * Finds the last write behind a focus: the line that last wrote or deleted a field, an entry or a stored value that it read.
 *
 * If that line only passed on a wrong value, the line that computed the value counts instead.
 */
import { isData } from '../graph/brief.ts';
import type { Graph } from '../graph/graph.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { nameOfRoutine } from '../graph/syntax.ts';
import { decisionsOf, encloses, isConstant } from './conditions.ts';
import type { Focus } from './focus.ts';
import { type RemovalOrigin, removalsBehind } from './removals.ts';
import { beforeCrash, type Origin, stateBehind } from './state-reads.ts';
import { isComputation, isSize, passedRead, stackOf, trailOf } from './trail.ts';

/**
 * The most telling first: a removal that is proven to matter or explains a value that is known to be wrong, the origin of that value, writes of values that
 * were lost or replaced, other removals, and then the latest writes.
 */
export function originsOf(focus: Focus, run: RecordedRun): readonly Origin[] {
  const readers = readersOf(focus, run);
  const writes = readers
    .flatMap((one) => stateBehind(one, run))
    .filter((one) => !isInitial(one, run))
    .sort((a, b) => weightOf(b) - weightOf(a) || b.at.end - a.at.end);
  const passed = passedOrigin(focus, run.graph);
  const wrong = passed === undefined ? [] : [focus.kind === 'thrown' ? passed : beforeCrash(passed, run)];
  const removals = removalsFor(focus, readers, run);
  const carriers = passed ? trailOf(passed.read, run.graph).flatMap((one) => run.graph.readsOf(one)) : [];
  // The lines of two effects that contradict each other already say enough, unless a value was lost between them.
  const earlier = focus.kind === 'sent' && passed === undefined ? focus.contradicted?.at : undefined;
  const origins: readonly Origin[] = [
    ...removals.filter(
      ({ weight, read }) =>
        weight === 'proven' || read === passed?.read || (weight === 'missed' && carriers.includes(read)),
    ),
    ...wrong.filter((one) => focus.kind === 'thrown' || isCounted(one) || !isFixed(one, run.graph)),
    ...writes.filter(isSuspect),
    ...removals.filter(
      ({ weight, at }) => !earlier || (weight === 'missed' && at.call.step > earlier.call.step),
    ),
    ...(earlier ? [] : writes),
  ];
  return origins.map((origin) => removals.find(({ at }) => at === origin.at) ?? origin);
}

/** A formula with a wrong result is a suspect itself, so a miss that it doesn't directly depend on would only distract. */
function removalsFor(
  { at, kind }: Focus,
  readers: readonly Evaluation[],
  run: RecordedRun,
): readonly RemovalOrigin[] {
  if (kind === 'unstored') return [];
  const isFormula = kind === 'value' && isComputation(at);
  return removalsBehind(readers, at, run).filter(
    ({ weight, distance }) => !isFormula || weight === 'proven' || distance === 'deciding',
  );
}

/** The expressions whose values led to a focus. */
function readersOf(focus: Focus, run: RecordedRun): readonly Evaluation[] {
  const { at, kind, guard, contradicted } = focus;
  switch (kind) {
    case 'value':
      return guard && encloses(guard, at) ? [at, guard] : [at];
    case 'action':
      return guard ? [guard] : [];
    case 'sent':
      return stackOf(at)
        .flatMap((one) => decisionsOf(one, run))
        .slice(0, contradicted ? undefined : 1);
    case 'stop':
      return [at];
    case 'thrown':
      return wrongRead(focus, run.graph) ? [at] : [];
    case 'unstored':
    case 'end':
      return [];
  }
}

function passedOrigin(focus: Focus, graph: Graph): Origin | undefined {
  const read = wrongRead(focus, graph);
  if (read === undefined) return undefined;
  const trail = trailOf(read, graph).slice(1);
  const end = trail.at(-1);
  const write = trail.find((one) => graph.writes.ofState.has(one));
  // The rules have seen the messages that a node got, and found nothing wrong.
  const isOwn = trail.every(({ call }) => call.node === read.call.node);
  if (end && isOwn && isComputation(end)) return { at: end, read };
  // A line that only took the value from an earlier request or message says nothing.
  const isInput = focus.kind === 'value' && isOwn && end?.site.parent.type === 'VariableDeclarator';
  const at = write ?? (isInput ? undefined : end);
  return at && { at, read };
}

/** In an exception, only a missing or frozen object is known to be wrong. */
function wrongRead({ at, kind }: Focus, graph: Graph): Evaluation | undefined {
  if (kind === 'value') return passedRead(at, graph);
  if (kind !== 'thrown') return undefined;
  const [holder] = at.parts ?? [];
  const isChange = /^(Assignment|Update|Unary|Call)Expression$/.test(at.site.node.type);
  if (isChange && isData(holder?.value) && Object.isFrozen(holder.value)) return holder;
  const [first] = graph.readsOf(at);
  return first?.value === undefined || first.value === null ? first : undefined;
}

/** The value with which a field begins says nothing, unless it was computed. */
function isInitial(origin: Origin, run: RecordedRun): boolean {
  if (isFixed(origin, run.graph)) return true;
  const { at } = origin;
  const { event } = run.steps[at.call.step - 1] ?? {};
  const isOfStart = at.site.parent.type === 'PropertyDefinition' || (event?.type === 'start' && !event.again);
  return (
    isOfStart && !isComputation(at) && run.graph.readsOf(at).every((read) => isConstant(read, run.graph))
  );
}

/** Whether a constructor only kept a value in a field that no other line changes. A formula, as for a quorum, can be the mistake. */
function isFixed({ at }: Origin, graph: Graph): boolean {
  const { writes, sites } = graph;
  const isFormula = (one: Evaluation): boolean =>
    isComputation(one) || [one, one.parts?.at(-1)].some((part) => part?.site.node.type === 'CallExpression');
  const write = writes.ofState.get(at);
  const isConstructing = ({ call: { routine } }: Evaluation): boolean =>
    routine.type === 'PropertyDefinition' || nameOfRoutine(routine, sites) === 'constructor';
  if (write === undefined || !stackOf(at).some(isConstructing) || trailOf(at, graph).some(isFormula))
    return false;
  const end = Number.POSITIVE_INFINITY;
  const changes = [writes.last(write.holder, write.key, end), writes.lastOf(write.value, end)];
  return changes.every((one) => one === undefined || stackOf(one.by).some(isConstructing));
}

/** Whether a write took the size of a collection. If that number is known to be wrong, this line chose it. */
function isCounted({ at }: Origin): boolean {
  return [at, at.parts?.at(-1)].some((one) => one !== undefined && isSize(one));
}

function weightOf(origin: Origin): number {
  return isSuspect(origin) ? 1 : origin.isOtherEntry ? -1 : 0;
}

function isSuspect({ isUndoing = false, isLost = false }: Origin): boolean {
  return isUndoing || isLost;
}
