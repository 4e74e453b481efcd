import { unwrap } from '../source/tree.ts';
import { type Ts, ts } from '../source/typescript.ts';
import type { Rule } from './rule.ts';

const FROZEN = /^(Array|BigInt|JSON|Map|Math|Number|Object|Promise|RegExp|Set|String|Symbol|console)$/;
const CHANGING_CALL = /^Object\.(assign|defineProperty|defineProperties)$/;
const LAST_MATCH = /^(\$[1-9]|lastMatch|lastParen|leftContext|rightContext)$/;

/** Rejects a change such as `Set.prototype.union = …` at the top level. Elsewhere, it may never run. */
export const changedBuiltIns: Rule = (node, { isGlobal, report }) => {
  if (!ts.isExpressionStatement(node) || !ts.isSourceFile(node.parent)) return;
  let owner = changedObject(node.expression);
  while (owner !== undefined && ts.isPropertyAccessExpression(owner)) owner = unwrap(owner.expression);
  if (owner === undefined || !ts.isIdentifier(owner) || !FROZEN.test(owner.text) || !isGlobal(owner)) return;
  report(
    node,
    'environment',
    `${owner.text} can't be changed: all runs share it`,
    'Write your own function and call that, such as last(list) or log(text).',
  );
};

function changedObject(change: Ts.Expression): Ts.Expression | undefined {
  if (ts.isCallExpression(change) && CHANGING_CALL.test(change.expression.getText()))
    return change.arguments[0] && unwrap(change.arguments[0]);
  if (!ts.isBinaryExpression(change) || change.operatorToken.kind !== ts.SyntaxKind.EqualsToken)
    return undefined;
  const target = unwrap(change.left);
  const isField = ts.isPropertyAccessExpression(target) || ts.isElementAccessExpression(target);
  return isField ? unwrap(target.expression) : undefined;
}

/** `RegExp.$1` has a type, but is undefined in the realm. */
export const lastMatch: Rule = (node, { isGlobal, report }) => {
  if (!ts.isPropertyAccessExpression(node) || !LAST_MATCH.test(node.name.text)) return;
  const owner = node.expression;
  if (!ts.isIdentifier(owner) || owner.text !== 'RegExp' || !isGlobal(owner)) return;
  report(
    node,
    'environment',
    `RegExp.${node.name.text} is not allowed: all runs would share it`,
    'Write const match = pattern.exec(text), and read its parts, such as match?.[1].',
  );
};
