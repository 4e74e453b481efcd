import type { AnyNode, Expression } from 'acorn';
import { childrenOf } from './bundle-tree.ts';
import { type Constant, constantValue } from './constant-value.ts';

/**
 * Returns the names of all module variables, functions and classes in a bundle, if it is proven that they have no state once they are
 * frozen. Nodes can then use the same modules and still share nothing. The proof has two parts:
 *
 * 1. Loading only imports modules, without cycles, and gives each variable one constant value. No function of the submission runs, so
 *    there is no closure, collection or iterator, whose state freezing would miss.
 * 2. Code that runs later can't get around the freezing.
 */
export function findConstants(bundle: Expression): readonly string[] | undefined {
  if (bundle.type !== 'FunctionExpression') return undefined;
  const statements = bundle.body.body.filter((statement) => !isGlue(statement));
  const scope = new Map<string, Constant | undefined>();
  const variables = new Map<string, Expression | null | undefined>();
  const values: AnyNode[] = [];
  for (const statement of statements) {
    if (statement.type === 'FunctionDeclaration') {
      scope.set(statement.id.name, new Map());
      values.push(statement);
    } else if (statement.type === 'VariableDeclaration') {
      for (const { id, init } of statement.declarations) {
        if (id.type !== 'Identifier' || scope.has(id.name)) return undefined;
        scope.set(id.name, undefined);
        variables.set(id.name, init);
      }
    } else return undefined;
  }

  const modules = new Set<string>();
  const define = (name: string, value: Expression): boolean => {
    if (!scope.has(name) || scope.get(name) !== undefined) return false;
    values.push(value);
    scope.set(name, constantValue(value, scope));
    return scope.get(name) !== undefined;
  };
  const load = (statement: AnyNode): boolean => {
    if (statement.type !== 'ExpressionStatement') return false;
    const { expression: step } = statement;
    if (step.type === 'AssignmentExpression')
      return step.operator === '=' && step.left.type === 'Identifier' && define(step.left.name, step.right);
    return (
      step.type === 'CallExpression' && step.callee.type === 'Identifier' && modules.has(step.callee.name)
    );
  };
  // esbuild puts a module after those that it imports.
  for (const [name, init] of variables) {
    if (!init) continue;
    const body = isTextFile(init) ? [] : moduleBody(init, '__esm');
    if (!(body === undefined ? define(name, init) : body.every(load))) return undefined;
    if (body !== undefined) modules.add(name);
  }

  const names = new Set(scope.keys());
  const hasState = values.some((value) => contains(value, (node) => evadesFreezing(node, names, modules)));
  return hasState ? undefined : [...names];
}

/** Whether a statement outside the modules only lists exports. esbuild moves nothing but declarations of a submission there. */
function isGlue(statement: AnyNode): boolean {
  return statement.type === 'ExpressionStatement' || statement.type === 'ReturnStatement';
}

/** Freezing doesn't cover variables, private fields, the `arguments` of a module, or a module that a function loads later. */
function evadesFreezing(node: AnyNode, names: ReadonlySet<string>, modules: ReadonlySet<string>): boolean {
  switch (node.type) {
    case 'AssignmentExpression':
    case 'ForInStatement':
    case 'ForOfStatement':
      return assigns(node.left, names);
    case 'UpdateExpression':
      return assigns(node.argument, names);
    case 'Identifier':
      return node.name === 'arguments' || modules.has(node.name);
    default:
      return node.type === 'PrivateIdentifier';
  }
}

/** The statements of a module, which esbuild wraps in `wrapper({ "path"() { … } })`. */
function moduleBody(init: Expression, wrapper: string): readonly AnyNode[] | undefined {
  if (init.type !== 'CallExpression' || init.callee.type !== 'Identifier') return undefined;
  const [modules] = init.arguments;
  if (init.callee.name !== wrapper || modules?.type !== 'ObjectExpression') return undefined;
  return modules.properties.flatMap((property): readonly AnyNode[] =>
    property.type === 'Property' && property.value.type === 'FunctionExpression'
      ? property.value.body.body
      : [property],
  );
}

/** esbuild turns a text file into the module `module.exports = "…"`. */
function isTextFile(init: Expression): boolean {
  const [only, ...others] = moduleBody(init, '__commonJS') ?? [];
  if (only?.type !== 'ExpressionStatement' || only.expression.type !== 'AssignmentExpression') return false;
  const { left, right } = only.expression;
  const isExport =
    left.type === 'MemberExpression' && childrenOf(left).every(({ type }) => type === 'Identifier');
  return others.length === 0 && isExport && right.type === 'Literal' && typeof right.value === 'string';
}

/** Whether the left side of an assignment contains one of these variables. */
function assigns(left: AnyNode, names: ReadonlySet<string>): boolean {
  if (left.type === 'Identifier') return names.has(left.name);
  if (left.type === 'MemberExpression' || left.type === 'VariableDeclaration') return false;
  return childrenOf(left).some((child) => assigns(child, names));
}

function contains(node: AnyNode, isWanted: (node: AnyNode) => boolean): boolean {
  return isWanted(node) || childrenOf(node).some((child) => contains(child, isWanted));
}
