import type { AnyNode, ClassExpression, Property, PropertyDefinition } from 'acorn';
import { childrenOf } from './bundle-tree.ts';

/**
 * What is proven about a value. `inert`: a primitive or a frozen built-in, so reading or converting it runs no code of the submission.
 * A map: a function, class, array or plain object, with those of its properties that are known to be no accessors.
 */
export type Constant = 'inert' | ReadonlyMap<string, Constant>;

/** The variables of the submission, with `undefined` for those that have no value yet. All other names are globals. */
export type Scope = ReadonlyMap<string, Constant | undefined>;

/**
 * Proves that an expression runs no code of the submission, and that freezing its value and `scope` leaves it no state. Returns
 * `undefined` for all syntax without such a proof.
 */
export function constantValue(node: AnyNode, scope: Scope): Constant | undefined {
  switch (node.type) {
    case 'Literal':
      return node.regex === undefined ? 'inert' : undefined;
    case 'Identifier':
      return scope.has(node.name) ? scope.get(node.name) : 'inert';
    case 'TemplateLiteral':
      return allInert(node.expressions, scope);
    case 'UnaryExpression':
      return node.operator === 'delete' ? undefined : allInert([node.argument], scope);
    case 'BinaryExpression':
    case 'LogicalExpression':
    case 'ConditionalExpression':
      return allInert(childrenOf(node), scope);
    case 'MemberExpression': {
      // An owner that is in no variable wouldn't be frozen, but its functions could still reach it.
      if (node.object.type !== 'Identifier' && node.object.type !== 'MemberExpression') return undefined;
      if (node.computed || node.property.type !== 'Identifier') return undefined;
      const owner = constantValue(node.object, scope);
      return owner === 'inert' ? owner : owner?.get(node.property.name);
    }
    case 'FunctionExpression':
    case 'ArrowFunctionExpression':
      return new Map();
    case 'ArrayExpression':
      return childrenOf(node).every((element) => constantValue(element, scope))
        ? new Map([['length', 'inert']])
        : undefined;
    case 'ObjectExpression': {
      const known = new Map<string, Constant>();
      const isProven = node.properties.every((one) => one.type === 'Property' && define(known, one, scope));
      return isProven ? known : undefined;
    }
    case 'ClassExpression':
      return constantClass(node, scope);
    default:
      return undefined;
  }
}

function allInert(nodes: readonly AnyNode[], scope: Scope): 'inert' | undefined {
  return nodes.every((node) => constantValue(node, scope) === 'inert') ? 'inert' : undefined;
}

function constantClass({ id, superClass, body }: ClassExpression, outer: Scope): Constant | undefined {
  const known = new Map<string, Constant>();
  const scope = id ? new Map(outer).set(id.name, known) : outer;
  if (superClass && !constantValue(superClass, scope)) return undefined;
  const isProven = body.body.every((member) => {
    if (member.type === 'PropertyDefinition' && member.static) return define(known, member, scope);
    // Methods and the fields of instances run later.
    return 'key' in member && (!member.computed || allInert([member.key], scope));
  });
  return isProven ? known : undefined;
}

/** Adds a property to `known`. Returns whether its key and value are constant. */
function define(known: Map<string, Constant>, member: Property | PropertyDefinition, scope: Scope): boolean {
  const { key, computed } = member;
  const value = member.value ? constantValue(member.value, scope) : 'inert';
  if (value === undefined || (computed && !allInert([key], scope))) return false;
  const isData = member.type === 'PropertyDefinition' || member.kind === 'init';
  if (isData && !computed && key.type === 'Identifier' && key.name !== '__proto__')
    known.set(key.name, value);
  // It may replace an earlier property.
  else known.clear();
  return true;
}
