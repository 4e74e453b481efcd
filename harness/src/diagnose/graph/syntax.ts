/** What the graph needs to know about the shape of the code. */
import type { AnyNode } from 'acorn';
import { childrenOf } from '../../load/bundle-tree.ts';
import { isExit, isInside, type Sites } from '../sites.ts';

/** A function, or the initial value of a field, which runs like one. */
export function isRoutine(node: AnyNode): boolean {
  return 'params' in node || node.type === 'PropertyDefinition';
}

export function routineAround(node: AnyNode, sites: Sites): AnyNode | undefined {
  const parent = sites.parentOf(node);
  return parent === undefined || isRoutine(parent) ? parent : routineAround(parent, sites);
}

/** The name by which a routine is called. A callback has none. */
export function nameOfRoutine(routine: AnyNode, sites: Sites): string | undefined {
  const owner =
    'params' in routine && routine.type !== 'FunctionDeclaration' ? sites.parentOf(routine) : routine;
  const name: AnyNode | undefined = owner && (Reflect.get(owner, 'key') ?? Reflect.get(owner, 'id'));
  return name && !owner?.type.endsWith('FunctionExpression') ? lastName(name) : undefined;
}

/** `c` for `a.b.c`, `a.b.c()` and `c`. */
export function lastName(node: AnyNode): string | undefined {
  if (node.type === 'ChainExpression') return lastName(node.expression);
  if (node.type === 'CallExpression') return lastName(node.callee);
  if (node.type === 'MemberExpression') return node.computed ? undefined : lastName(node.property);
  if (node.type === 'PrivateIdentifier') return `#${node.name}`;
  if (node.type === 'Literal') return String(node.value);
  return node.type === 'Identifier' ? node.name : undefined;
}

export function withoutChain(node: AnyNode): AnyNode {
  return node.type === 'ChainExpression' ? node.expression : node;
}

/** A node and those in it, but not those in its functions. */
export function ownNodes(node: AnyNode): readonly AnyNode[] {
  return [node, ...childrenOf(node).flatMap((child) => (isRoutine(child) ? [] : ownNodes(child)))];
}

const TESTS = new WeakMap<AnyNode, readonly AnyNode[]>();

/** The conditions that decide whether a node runs: those around it, and those of earlier exits. They are in the order of the code. */
export function testsOf(node: AnyNode, sites: Sites): readonly AnyNode[] {
  const parent = sites.parentOf(node);
  const known = TESTS.get(node);
  if (known !== undefined || parent === undefined || isRoutine(parent)) return known ?? [];
  const earlier = /^(BlockStatement|SwitchCase)$/.test(parent.type)
    ? childrenOf(parent).filter((one) => one.end <= node.start)
    : [];
  const exits = earlier.flatMap((statement) =>
    ownNodes(statement)
      .filter((one) => leaves(one, statement, sites))
      .flatMap((exit) => testsOf(exit, sites).filter((test) => isInside(test, statement))),
  );
  const own = testOf(parent);
  const tests = [...new Set([...testsOf(parent, sites), ...(own && own !== node ? [own] : []), ...exits])];
  TESTS.set(node, tests);
  return tests;
}

function testOf(node: AnyNode): AnyNode | undefined {
  if (node.type === 'LogicalExpression') return node.left;
  if (node.type === 'SwitchStatement') return node.discriminant;
  if (node.type === 'ForOfStatement' || node.type === 'ForInStatement') return node.right;
  return (node.type !== 'SwitchCase' && 'test' in node && node.test) || undefined;
}

/** Whether a node is an exit that skips what follows `statement`. */
function leaves(node: AnyNode, statement: AnyNode, sites: Sites): boolean {
  if (!isExit(node)) return false;
  const target = {
    BreakStatement: /^(Switch|For|While|Do)\w*Statement/,
    ContinueStatement: /^(For|While|Do)/,
  }[node.type as string];
  for (let at: AnyNode | undefined = node; at && isInside(at, statement); at = sites.parentOf(at))
    if (target?.test(at.type)) return false;
  return true;
}

export function targetOf(node: AnyNode): AnyNode | undefined {
  if (node.type === 'AssignmentExpression') return node.left;
  return node.type === 'UpdateExpression' ? node.argument : undefined;
}

/** Turns `this.$count` back into `this.#count`. See `exposePrivateNames`. */
export function withPrivateNames(code: string): string {
  return code.replace(/(?<=^|\.)\$+(\w+)[\w$]*/g, '#$1');
}
