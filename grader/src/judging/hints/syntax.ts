import { ts } from '#compiler';

const MAX_QUOTED = 50;
export const EQUALITIES: readonly string[] = ['===', '!==', '==', '!='];
export const ORDERINGS: readonly string[] = ['<', '<=', '>', '>='];

/** The text of a node for a message. */
export function text(node: ts.Node): string {
  const line = node.getText().replace(/\s+/g, ' ');
  return line.length > MAX_QUOTED ? '…' : line;
}

export function positionOf(node: ts.Node): { line: number; column: number } {
  const { line, character } = node.getSourceFile().getLineAndCharacterOfPosition(node.getStart());
  return { line: line + 1, column: character + 1 };
}

export function contains(outer: ts.Node, node: ts.Node): boolean {
  return ts.findAncestor(node, (one) => one === outer) !== undefined;
}

export function startsWith(node: ts.Node, token: ts.Node): boolean {
  return contains(node, token) && node.getStart() === token.getStart();
}

function isWrapper(
  node: ts.Node,
): node is ts.ParenthesizedExpression | ts.NonNullExpression | ts.AssertionExpression {
  return ts.isParenthesizedExpression(node) || ts.isNonNullExpression(node) || ts.isAssertionExpression(node);
}

/** An expression without parentheses, `!` and casts. */
export function inner(node: ts.Node): ts.Node {
  return isWrapper(node) ? inner(node.expression) : node;
}

/** An expression with the parentheses, `!` and casts around it. */
export function outer(node: ts.Node): ts.Node {
  return node.parent !== undefined && isWrapper(node.parent) ? outer(node.parent) : node;
}

export function binary(node: ts.Node, ...operators: readonly string[]): ts.BinaryExpression | undefined {
  return ts.isBinaryExpression(node) && operators.includes(node.operatorToken.getText()) ? node : undefined;
}

export function isNegation(node: ts.Node): node is ts.PrefixUnaryExpression {
  return ts.isPrefixUnaryExpression(node) && node.operator === ts.SyntaxKind.ExclamationToken;
}

export function isDataLiteral(node: ts.Node): boolean {
  return ts.isArrayLiteralExpression(inner(node)) || ts.isObjectLiteralExpression(inner(node));
}

export interface MethodCall {
  readonly target: ts.Expression;
  readonly name: string;
  readonly args: readonly ts.Expression[];
}

/** The parts of `target.name(args)`, if it calls one of `names`. */
export function methodCall(node: ts.Node, ...names: readonly string[]): MethodCall | undefined {
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return undefined;
  const { expression: target, name } = node.expression;
  return names.includes(name.text) ? { target, name: name.text, args: node.arguments } : undefined;
}

/** The `for` loop with the body of a statement `list.forEach((item) => …)`. */
export function loopFor(node: ts.Node): string | undefined {
  const call = methodCall(node, 'forEach');
  const callback = call?.args[0];
  if (!callback || !ts.isArrowFunction(callback) || !ts.isExpressionStatement(node.parent)) return undefined;
  const [item = '', key = ''] = callback.parameters.map(({ name }) => name.getText());
  return `for (const [${key}, ${item}] of ${call.target.getText()}.entries()) ${callback.body.getText()}`;
}

/** Whether only the truth of an expression is used. */
export function isCondition(node: ts.Node): boolean {
  const { parent } = node;
  if (parent === undefined || !ts.isExpression(node)) return false;
  if (ts.isParenthesizedExpression(parent) || binary(parent, '&&', '||')) return isCondition(parent);
  if (ts.isConditionalExpression(parent) || ts.isForStatement(parent)) return parent.condition === node;
  return (
    ts.isIfStatement(parent) || ts.isWhileStatement(parent) || ts.isDoStatement(parent) || isNegation(parent)
  );
}
