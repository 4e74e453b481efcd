/** Follows a value back through the expressions that only passed it on. */
import type { Graph } from '../graph/graph.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { lastName, withoutChain } from '../graph/syntax.ts';
import { GONE } from '../graph/writes.ts';

/** Begins with `start`. It ends at the expression that made the value, or where the recording loses track of it. */
export function trailOf(start: Evaluation, graph: Graph, value = start.value): readonly Evaluation[] {
  const trail = new Set([start]);
  for (const one of trail) {
    const read = passedRead(one, graph, value);
    const [origin] = read === undefined ? [] : graph.originsOf(read);
    if (read && origin && hasMade(origin, read, graph)) trail.add(origin);
  }
  return [...trail];
}

/** If the graph doesn't know who made a value, it names who made the object around it. */
function hasMade(origin: Evaluation, read: Evaluation, graph: Graph): boolean {
  const { value } = read;
  if (/^For(In|Of)Statement$/.test(origin.site.parent.type)) return false;
  if (Object(value) === value || isWriteOf(origin, read, graph)) return true;
  const isMissingField = value === undefined && origin.site.node.type === 'ObjectExpression';
  return isMissingField || [origin, origin.parts?.at(-1)].some((one) => one && Object.is(one.value, value));
}

/** Whether an origin of a read assigned that value to a field or an entry, removed the entry, or changed that collection. */
export function isWriteOf(origin: Evaluation, read: Evaluation, { writes }: Graph): boolean {
  const { holder } = writes.ofState.get(origin) ?? {};
  if (holder === undefined) return false;
  if (holder === (isSize(read) ? read.parts?.[0] : read)?.value) return true;
  return writes
    .before(holder, read.end)
    .some(({ by, value }) => by === origin && Object.is(value === GONE ? undefined : value, read.value));
}

export function isSize({ site }: Evaluation): boolean {
  return /^(size|length)$/.test(lastName(site.node) ?? '');
}

/** The variable, field, entry or result whose value an expression passed on unchanged. */
export function passedRead(one: Evaluation, graph: Graph, value = one.value): Evaluation | undefined {
  if (isComputation(one)) return undefined;
  return graph.readsOf(one).find((read) => Object.is(read.value, value));
}

/** Whether an expression made a new value out of others. */
export function isComputation({ site, parts = [] }: Evaluation): boolean {
  const node = withoutChain(site.node);
  switch (node.type) {
    case 'AssignmentExpression':
      return node.operator !== '=' || parts.slice(-1).some(isComputation);
    case 'CallExpression':
      return parts[0]?.site.text === 'Math';
    case 'LogicalExpression':
      return parts.some(isComputation);
    case 'UnaryExpression':
      return node.argument.type !== 'Literal';
    default:
      return node.type === 'BinaryExpression' || node.type === 'UpdateExpression';
  }
}

/** An expression and the calls that led to it, the innermost first. */
export function stackOf(one: Evaluation): readonly Evaluation[] {
  const stack = [one];
  for (const { call } of stack) if (call.caller !== undefined) stack.push(call.caller);
  return stack;
}

/** Further causes rarely matter, and a long run has very many. */
const MAX_CAUSES = 300;

/** These expressions and those that they depend on, the nearest first. */
export function causesOf(starts: readonly Evaluation[], graph: Graph): readonly Evaluation[] {
  const causes = new Set(starts);
  for (const one of causes) {
    if (causes.size > MAX_CAUSES) break;
    const origins = graph.readsOf(one).flatMap((read) => graph.originsOf(read));
    for (const cause of [...origins, graph.updatedBy(one)?.by, ...graph.conditionsOf(one), one.call.caller])
      if (cause !== undefined) causes.add(cause);
  }
  return [...causes];
}
