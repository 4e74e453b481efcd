import type { AnyNode, Expression } from 'acorn';
import { childrenOf } from './bundle-tree.ts';

/**
 * Returns the names of all module variables, functions and classes in a bundle, or `undefined` if its modules may have state: a variable
 * that changes, or a value that can't be frozen, such as a Map. Once all these values are frozen, nodes can use the same modules and
 * still share nothing.
 */
export function findConstants(bundle: Expression): readonly string[] | undefined {
  if (bundle.type !== 'FunctionExpression') return undefined;
  const names = new Set<string>();
  const moduleNames = new Set<string>();
  const moduleCode: AnyNode[] = [];
  for (const statement of bundle.body.body) {
    if (statement.type === 'FunctionDeclaration') names.add(statement.id.name);
    if (statement.type !== 'VariableDeclaration') continue;
    for (const { id, init } of statement.declarations) {
      if (id.type !== 'Identifier') return undefined;
      names.add(id.name);
      const body = moduleBody(init);
      if (body === undefined && !isConstant(init)) return undefined;
      if (body === undefined) continue;
      moduleNames.add(id.name);
      moduleCode.push(...body);
    }
  }
  const definitions = new Set<AnyNode>();
  for (const statement of moduleCode) {
    if (statement.type !== 'ExpressionStatement') return undefined;
    const { expression } = statement;
    if (expression.type === 'AssignmentExpression' && isConstant(expression.right))
      definitions.add(expression);
    else if (!isImport(expression, moduleNames)) return undefined;
  }
  const isChange = (node: AnyNode): boolean => {
    switch (node.type) {
      case 'AssignmentExpression':
        return !definitions.has(node) && assigns(node.left, names);
      case 'UpdateExpression':
        return assigns(node.argument, names);
      case 'ForInStatement':
      case 'ForOfStatement':
        return assigns(node.left, names);
      default:
        return false;
    }
  };
  return contains(bundle.body, isChange) ? undefined : [...names];
}

/** The statements of a module, which esbuild wraps in `__esm({ "path"() { … } })`. */
function moduleBody(init: Expression | null | undefined): readonly AnyNode[] | undefined {
  if (init?.type !== 'CallExpression' || init.callee.type !== 'Identifier') return undefined;
  const [modules] = init.arguments;
  if (init.callee.name !== '__esm' || modules?.type !== 'ObjectExpression') return undefined;
  return modules.properties.flatMap((property): readonly AnyNode[] =>
    property.type === 'Property' && property.value.type === 'FunctionExpression'
      ? property.value.body.body
      : [property],
  );
}

/** Whether a statement of a module only runs another module, as in `init_messages()`. */
function isImport(expression: Expression, moduleNames: ReadonlySet<string>): boolean {
  return (
    expression.type === 'CallExpression' &&
    expression.callee.type === 'Identifier' &&
    moduleNames.has(expression.callee.name)
  );
}

/** Whether an expression runs no function, and its value has no state once it is frozen. */
function isConstant(node: AnyNode | null | undefined): boolean {
  switch (node?.type) {
    case undefined:
    case 'Identifier':
    case 'FunctionExpression':
    case 'ArrowFunctionExpression':
      return true;
    case 'Literal':
      return node.regex === undefined;
    case 'ClassExpression':
      return isConstant(node.superClass) && node.body.body.every(isConstantMember);
    case 'MemberExpression':
    case 'TemplateLiteral':
    case 'UnaryExpression':
    case 'BinaryExpression':
    case 'LogicalExpression':
    case 'ConditionalExpression':
    case 'ArrayExpression':
    case 'ObjectExpression':
    case 'SpreadElement':
    case 'Property':
    case 'TemplateElement':
      return childrenOf(node).every(isConstant);
    default:
      return false;
  }
}

function isConstantMember(member: AnyNode): boolean {
  if (member.type === 'MethodDefinition') return !member.computed || isConstant(member.key);
  return (
    member.type === 'PropertyDefinition' && !member.computed && (!member.static || isConstant(member.value))
  );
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
