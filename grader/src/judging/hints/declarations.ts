/** Type errors whose cause is a declaration with too narrow a type, or none. */
import { ts } from '#compiler';
import type { Rule } from './code.ts';
import { binary, methodCall, text } from './syntax.ts';
import { alternatives, declarationOf } from './types.ts';
import { sourceOf, valueAt } from './values.ts';

/** In `const message = { type: 'one' }`, the field has the type `string`. */
export const widenedLiteral: Rule = (token, code) => {
  const { checker } = code;
  const value = valueAt(token);
  const source = sourceOf(value, code);
  const expected = ts.isExpression(value) ? checker.getContextualType(value) : undefined;
  if (!expected || !source || !ts.isVariableDeclaration(source) || source.type) return undefined;
  if (!source.initializer || !ts.isObjectLiteralExpression(source.initializer)) return undefined;
  const field = source.initializer.properties.filter(ts.isPropertyAssignment).find(
    ({ name, initializer }) =>
      ts.isStringLiteral(initializer) &&
      alternatives(expected).some((form) => {
        const wanted = form.getProperty(name.getText());
        const type = wanted && checker.getTypeOfSymbol(wanted);
        return type?.isStringLiteral() && type.value === initializer.text;
      }),
  );
  return (
    field && {
      at: field,
      message: `In a variable without a type, this field counts as any string. Write \`${text(field)} as const\`.`,
    }
  );
};

export const emptyList: Rule = (token, code) => {
  const list = ts.findAncestor(token, (one) => methodCall(one, 'push', 'unshift') !== undefined);
  const target = list && methodCall(list, 'push', 'unshift')?.target;
  const field = target && declarationOf(target, code);
  if (!field || !ts.isPropertyDeclaration(field) || field.type || field.initializer?.getText() !== '[]')
    return undefined;
  return {
    at: field,
    message: `An empty array needs the type of its items, such as \`${text(field.name)}: number[] = []\`, or \`(() => void)[]\` for functions.`,
  };
};

export const untypedPromise: Rule = (token, code) => {
  const source = declarationOf(token, code);
  const creation = source && ts.isParameter(source) ? source.parent.parent : undefined;
  if (
    !creation ||
    !ts.isNewExpression(creation) ||
    code.checker.typeToString(code.checker.getTypeAtLocation(creation)) !== 'Promise<unknown>'
  )
    return undefined;
  return {
    at: creation,
    message:
      'This promise needs the type of its value. Write `new Promise<void>(…)` if it has none, or another type instead of `void`.',
  };
};

export const missingAlternative: Rule = (token, code) => {
  const assignment = binary(valueAt(token).parent, '=');
  const field = assignment && declarationOf(assignment.left, code);
  if (!field || !ts.isPropertyDeclaration(field) || !code.own.has(field.getSourceFile())) return undefined;
  const missing = (field.type ? assignment.right : field.initializer)?.getText();
  if (missing !== 'null' && missing !== 'undefined') return undefined;
  return {
    at: field,
    message: `This field is sometimes ${missing}, and its type must list both cases: \`${text(field.name)}: ${field.type ? text(field.type) : '…'} | ${missing}\`.`,
  };
};
