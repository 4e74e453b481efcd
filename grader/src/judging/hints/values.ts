import { ts } from '#compiler';
import type { Code } from './code.ts';
import { binary } from './syntax.ts';
import { declarationOf } from './types.ts';

/** The whole of `a.b(c)[d]`, given `a`; or the value of `a: …`. */
export function valueAt(token: ts.Node): ts.Node {
  const { parent } = token;
  if (ts.isPropertyAssignment(parent) && parent.name === token) return parent.initializer;
  if (ts.isReturnStatement(token) && token.expression) return token.expression;
  if ((ts.isVariableDeclaration(parent) || ts.isPropertyDeclaration(parent)) && parent.name === token)
    return parent.initializer ?? token;
  const continues =
    ts.isPropertyAccessExpression(parent) ||
    ts.isElementAccessExpression(parent) ||
    ts.isCallExpression(parent);
  if (continues && parent.expression === token) return valueAt(parent);
  const assignment = binary(parent, '=');
  return assignment?.left === token ? assignment.right : token;
}

export function sourceOf(value: ts.Node, code: Code): ts.Declaration | undefined {
  return ts.isShorthandPropertyAssignment(value.parent)
    ? code.checker.getShorthandAssignmentValueSymbol(value.parent)?.valueDeclaration
    : declarationOf(value, code);
}

/** The object that a value was read from, also by way of a variable; otherwise the value itself. */
export function ownerOf(value: ts.Node, code: Code): ts.Node {
  if (ts.isPropertyAccessExpression(value)) return value.expression;
  const source = sourceOf(value, code);
  if (source && ts.isBindingElement(source)) return source.parent.parent.initializer ?? value;
  const read = source && ts.isVariableDeclaration(source) ? source.initializer : undefined;
  return read && ts.isPropertyAccessExpression(read) ? read.expression : value;
}
