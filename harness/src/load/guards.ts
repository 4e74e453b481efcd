/**
 * Finds the two uses of globals that the realm can't answer well alone. A test whether a global exists must not throw, and a change of a
 * built-in must throw our advice. Isolation doesn't depend on this file.
 */
import type { AnyNode } from 'acorn';
import { childrenOf } from './bundle-tree.ts';
import { type Insertion, insertInto, type MappedCode } from './insertions.ts';
import {
  adviceOnChange,
  CHANGING_METHOD,
  FROZEN_BUILT_IN,
  formatAdvice,
  UNAVAILABLE_GLOBALS,
} from './structure/unavailable.ts';
import { isBuiltIn } from './undeclared-names.ts';

/** Texts to put around an expression. */
export interface Guard {
  readonly around: AnyNode;
  readonly opening: string;
  readonly closing: string;
}

/** Returns a function that gives the guard for a node of `bundle`, if it needs one. */
export function guardsIn(bundle: AnyNode, hasPromises: boolean): (node: AnyNode) => Guard | undefined {
  let declared: ReadonlySet<string> | undefined;
  // esbuild renames variables that have the name of a global which the bundle uses.
  const isGlobal = (name: string): boolean => {
    declared ??= declaredIn(bundle);
    return !declared.has(name);
  };
  const isUnavailable = (name: string): boolean =>
    UNAVAILABLE_GLOBALS.has(name) || !isBuiltIn(name) || (name === 'Promise' && !hasPromises);
  /** Whether it is an undeclared or unavailable name, such as `process` or `globalThis.process`. */
  const isAbsent = (node: AnyNode): boolean => {
    const path = pathOf(node);
    const [name = '', ...fields] = path[0] === 'globalThis' && path.length > 1 ? path.slice(1) : path;
    return name !== '' && fields.length === 0 && isGlobal(path[0] ?? name) && isUnavailable(name);
  };
  const refuseChange = (owner: AnyNode, around: AnyNode): Guard | undefined => {
    const [name = ''] = pathOf(owner);
    if (!FROZEN_BUILT_IN.test(name) || !isGlobal(name)) return undefined;
    const advice = JSON.stringify(formatAdvice(adviceOnChange(name)));
    return { around, opening: `((()=>{throw new TypeError(${advice})})(),`, closing: ')' };
  };

  return (node) => {
    switch (node.type) {
      case 'UnaryExpression':
        return node.operator === 'typeof' && isAbsent(node.argument)
          ? replaced(node, '"undefined"')
          : undefined;
      case 'MemberExpression':
        // `globalThis.process?.env`
        return node.optional && node.object.type === 'MemberExpression' && isAbsent(node.object)
          ? replaced(node.object, 'void 0')
          : undefined;
      case 'AssignmentExpression':
        return node.left.type === 'MemberExpression' ? refuseChange(node.left, node.right) : undefined;
      case 'CallExpression': {
        const [owner, method = ''] = pathOf(node.callee);
        const [target] = node.arguments;
        return owner === 'Object' && CHANGING_METHOD.test(method) && target
          ? refuseChange(target, target)
          : undefined;
      }
      default:
        return undefined;
    }
  };
}

/** Adds only the guards to a bundle, for the debugger, in which nothing is counted. */
export function withGuards(bundle: MappedCode, tree: AnyNode, hasPromises: boolean): MappedCode {
  const guardOf = guardsIn(tree, hasPromises);
  const insertionsIn = (node: AnyNode): readonly Insertion[] => {
    const guard = guardOf(node);
    const inner = childrenOf(node).flatMap(insertionsIn);
    if (guard === undefined) return inner;
    return [
      { at: guard.around.start, text: guard.opening },
      ...inner,
      { at: guard.around.end, text: guard.closing },
    ];
  };
  return insertInto(bundle, [{ at: 0, text: '() => ' }, ...insertionsIn(tree)]);
}

/** The expression stays in the text, because the source map allows only insertions. */
function replaced(around: AnyNode, value: string): Guard {
  return { around, opening: '(0?', closing: `:${value})` };
}

/** The names in `a.b.c`. A computed name is empty, and other expressions have none. */
function pathOf(node: AnyNode): readonly string[] {
  if (node.type === 'Identifier') return [node.name];
  if (node.type !== 'MemberExpression') return [];
  const path = pathOf(node.object);
  const name = !node.computed && node.property.type === 'Identifier' ? node.property.name : '';
  return path.length === 0 ? [] : path.concat(name);
}

/** The variables that are declared anywhere in the body of `bundle`. */
function declaredIn(bundle: AnyNode): ReadonlySet<string> {
  const patterns: AnyNode[] = [];
  const open = [...childrenOf(bundle)];
  for (const node of open) {
    if ('params' in node) patterns.push(...node.params);
    if ('id' in node && node.id) patterns.push(node.id);
    if (node.type === 'CatchClause' && node.param) patterns.push(node.param);
    for (const child of childrenOf(node)) open.push(child);
  }
  return new Set(patterns.flatMap(namesIn)).add('arguments');
}

function namesIn(pattern: AnyNode): readonly string[] {
  if (pattern.type === 'Identifier') return [pattern.name];
  if (pattern.type === 'AssignmentPattern') return namesIn(pattern.left);
  return (pattern.type === 'Property' ? [pattern.value] : childrenOf(pattern)).flatMap(namesIn);
}
