/** The conditions that let some code run, or kept it from running. */
import type { AnyNode } from 'acorn';
import { nameOf } from '../../evidence/steps.ts';
import { ownValue } from '../../sim/engine/own-value.ts';
import type { Graph } from '../graph/graph.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { isExit, isInside, statementsOf } from '../sites.ts';

/** The innermost `if` in its own call that let an expression run. */
export function guardOf(one: Evaluation, run: RecordedRun): Evaluation | undefined {
  return run.graph
    .conditionsOf(one)
    .find((test) => test.site.parent.type === 'IfStatement' && isDecision(test, run));
}

/** The conditions and loops in its own call that let an expression run, the innermost first. */
export function decisionsOf(one: Evaluation, run: RecordedRun): readonly Evaluation[] {
  return run.graph
    .conditionsOf(one)
    .filter(
      (test) => isDecision(test, run) && (test.site.parent.type === 'IfStatement' || encloses(test, one)),
    );
}

/** Whether an expression is in a branch or in the loop of a condition, and not just after it. */
export function encloses(test: Evaluation, one: Evaluation): boolean {
  return isInside(one.site.node, test.site.parent);
}

/** Whether a value is the message or the request of its step, or the name of that or of its timer. */
export function isEvent({ value, call }: Evaluation, { steps }: RecordedRun): boolean {
  const event = call.run && steps[call.step - 1]?.event;
  return event !== undefined && [value, ownValue(value, 'type')].includes(nameOf(event));
}

/** Whether a condition chose what to do. Those that only ask which message or timer this is, or read a constant, did not. */
export function isDecision(test: Evaluation, run: RecordedRun): boolean {
  const { graph } = run;
  const { site } = test;
  if (!/^(If|While|For)Statement$/.test(site.parent.type) || Reflect.get(site.parent, 'test') !== site.node)
    return false;
  const isOfEvent = (one: Evaluation): boolean => isEvent(one, run);
  const reads = graph.readsOf(test).filter((read) => !isConstant(read, graph));
  // Given code, such as a failure detector, says whether an event was its own.
  const isHandedOver = reads.some(
    (read) => read.site.node.type === 'CallExpression' && !read.callees && read.parts?.some(isOfEvent),
  );
  return !isHandedOver && !reads.every(isOfEvent);
}

/** Whether a read is of a variable of a module. */
export function isConstant({ site: { node }, call }: Evaluation, graph: Graph): boolean {
  return node.type === 'Identifier' && graph.writes.scopeOf(node.name, call) === undefined;
}

/** The statements that did not run because of a condition: its branch, or those after its exit. Prints and bare exits don't count. */
export function skippedBy({ site, value, call, end }: Evaluation, { sites }: Graph): readonly AnyNode[] {
  const statement = site.parent;
  if (Reflect.get(statement, 'test') !== site.node) return [];
  const flatten = (node: AnyNode | null | undefined): readonly AnyNode[] =>
    node?.type === 'BlockStatement' ? node.body.flatMap(flatten) : node ? [node] : [];
  const body = statement.type === 'WhileStatement' && !value ? flatten(statement.body) : [];
  const branches = statement.type === 'IfStatement' ? [statement.consequent, statement.alternate] : [];
  const [taken = [], other = []] = (value ? branches : branches.toReversed()).map(flatten);
  const rest = statementsOf(sites.parentOf(statement) ?? statement).filter(
    ({ start }) => start >= statement.end,
  );
  const later = call.evaluations.filter(({ begin }) => begin > end);
  return [...body, ...other, ...(taken.some(isExit) ? rest.flatMap(flatten) : [])].filter((node) => {
    const text = sites.textOf(node);
    const isIdle = /^(console\.|throw\b|break\b|continue\b|return( void 0| null| false| \[\])?;)/.test(text);
    const isCounting = text.replace(/^let /, '').startsWith(sites.counter);
    return !isIdle && !isCounting && !later.some((one) => isInside(one.site.node, node));
  });
}
