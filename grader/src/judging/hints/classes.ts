import { ts } from '#compiler';
import { descendants, replace, type SlipRule } from './code.ts';
import { isTypo } from './similar.ts';
import { binary, contains, EQUALITIES, isCondition, methodCall, ORDERINGS, outer, text } from './syntax.ts';
import { declarationOf, kindOf, mayBeMissing } from './types.ts';

const notCalled: SlipRule = (node, code) => {
  if (!ts.isPropertyAccessExpression(node)) return undefined;
  const { parent } = outer(node);
  const operation = binary(parent, ...EQUALITIES, ...ORDERINGS, '+', '-', '*', '/', '%');
  const isOperand =
    operation &&
    [operation.left, operation.right].some((side) => ['number', 'string'].includes(kindOf(side, code)));
  if (!isOperand && !ts.isExpressionStatement(parent) && !ts.isTemplateSpan(parent) && !isCondition(node))
    return undefined;
  if (kindOf(node, code) !== 'function' || mayBeMissing(node, code)) return undefined;
  return {
    message: `Without parentheses, \`${node.name.text}\` is not called. Write \`${text(node)}()\`.`,
    fix: replace(node, `${node.getText()}()`),
    codes: [2774],
    causes: (error) => operation !== undefined && contains(operation, error),
  };
};

const unbound: SlipRule = (node, code) => {
  if (!ts.isPropertyAccessExpression(node)) return undefined;
  const { parent } = node;
  const args = ts.isCallExpression(parent) || ts.isNewExpression(parent) ? (parent.arguments ?? []) : [];
  const isPassed =
    args.some((one) => one === node) && !args.some((one) => text(one) === text(node.expression));
  if ((!isPassed && !ts.isPropertyAssignment(parent)) || methodCall(parent, 'off', 'removeListener'))
    return undefined;
  const method = declarationOf(node, code);
  if (method === undefined || kindOf(node, code) !== 'function') return undefined;
  const needsThis = ts.isMethodDeclaration(method)
    ? descendants(method).some(({ kind }) => kind === ts.SyntaxKind.ThisKeyword)
    : ['Map', 'Set', 'array'].includes(kindOf(node.expression, code));
  if (!needsThis) return undefined;
  return {
    message: `A method that is passed as a value loses its \`this\`. Call it in an arrow function: \`(x) => ${text(node)}(x)\`.`,
    fix: replace(node, `${node.getText()}.bind(${node.expression.getText()})`),
  };
};

const misspelledHandler: SlipRule = (node, { checker, nodes }) => {
  if (!ts.isMethodDeclaration(node) || !ts.isClassLike(node.parent)) return undefined;
  const { members, heritageClauses = [], name: className } = node.parent;
  const name = text(node.name);
  if (name === '__init__' || name === className?.text || isTypo(name, 'constructor'))
    return {
      at: node.name,
      message: `\`new\` doesn't call \`${name}\`. Rename it to \`constructor\`.`,
      fix: replace(node.name, 'constructor'),
    };
  const inherited = heritageClauses
    .flatMap(({ types }) => types.flatMap((base) => checker.getTypeAtLocation(base).getProperties()))
    .map((one) => one.name);
  const stem = (word: string): string | undefined => /^(?:on|handle)_?(\w{4})/.exec(word.toLowerCase())?.[1];
  const meant = inherited.find(
    (one) =>
      (isTypo(one, name) || (stem(one) !== undefined && stem(one) === stem(name))) &&
      !members.some((member) => member.name?.getText() === one),
  );
  if (meant === undefined || inherited.includes(name)) return undefined;
  if (nodes.some((one) => ts.isPropertyAccessExpression(one) && one.name.text === name)) return undefined;
  return {
    at: node.name,
    message: `Nothing calls \`${name}\`. Rename it to \`${meant}\`.`,
    fix: replace(node.name, meant),
    codes: [4113, 4117],
    causes: (error) => error === className,
  };
};

/** A local variable or parameter with the name of a field gets a value that nothing reads. */
const missingThis: SlipRule = (node, code) => {
  const isLocal = ts.isVariableDeclaration(node) && node.initializer !== undefined;
  const variable = isLocal ? node.name : binary(node, '=', '+=')?.left;
  if (variable === undefined || !ts.isIdentifier(variable)) return undefined;
  const member = ts.findAncestor(node, ts.isClassElement);
  if (member === undefined || !ts.isClassLike(member.parent)) return undefined;
  const field = member.parent.members.find(
    (one) => ts.isPropertyDeclaration(one) && text(one.name) === variable.text,
  );
  if (field === undefined || declarationOf(variable, code) === undefined) return undefined;
  const mayRepeat = ts.findAncestor(
    node,
    (one) => ts.isIterationStatement(one, false) || ts.isArrowFunction(one),
  );
  const isRead = descendants(member).some(
    (one) =>
      ts.isIdentifier(one) &&
      one.text === variable.text &&
      (mayRepeat ? !contains(node, one) : one.pos >= node.end) &&
      !(ts.isPropertyAccessExpression(one.parent) && one.parent.name === one),
  );
  if (isRead) return undefined;
  return {
    at: variable,
    message: `This sets a local variable that nothing reads. To set the field, write \`this.${variable.text}\`.`,
    fix: isLocal
      ? replace(node.initializer, `this.${variable.text} = ${node.initializer.getText()}`)
      : replace(variable, `this.${variable.text}`),
    causes: (error) => error === field.name,
  };
};

export const CLASS_RULES: readonly SlipRule[] = [misspelledHandler, notCalled, unbound, missingThis];
