import { ts } from 'ts-morph';
import { type Code, descendants, type Rule } from './code.ts';
import { translateGlobal, translateMember } from './foreign-names.ts';
import { isTypo } from './similar.ts';
import { binary, inner, methodCall, outer, text } from './syntax.ts';
import { declarationOf, envCall, isKeyed, kindOf, mayBe } from './types.ts';

// These rules get the token at which the compiler reports an error.

/** The whole of `a.b(c)[d]`, given `a`; or the value of `a: …`. */
function valueAt(token: ts.Node): ts.Node {
  const { parent } = token;
  if (ts.isPropertyAssignment(parent) && parent.name === token) return parent.initializer;
  const continues =
    ts.isPropertyAccessExpression(parent) ||
    ts.isElementAccessExpression(parent) ||
    ts.isCallExpression(parent);
  if (continues && parent.expression === token) return valueAt(parent);
  const assignment = binary(parent, '=');
  return assignment?.left === token ? assignment.right : token;
}

const unknownMember: Rule = ({ parent: access }, code) => {
  if (!ts.isPropertyAccessExpression(access)) return undefined;
  const { expression, name } = access;
  const fix = translateMember(kindOf(expression, code), text(expression), name.text);
  if (fix !== undefined) return `This ${kindOf(expression, code)} has no \`${name.text}\`. Write \`${fix}\`.`;
  if (methodCall(expression, 'keys', 'values', 'entries') && kindOf(expression, code) !== 'array')
    return `\`${text(expression)}\` is an iterator. Make it an array first: \`[...${text(expression)}]\`.`;
  const owner = ts.findAncestor(access, ts.isClassLike);
  if (expression.kind !== ts.SyntaxKind.ThisKeyword || owner === undefined) return undefined;
  const { checker } = code;
  const members = checker.getTypeAtLocation(expression).getProperties();
  if (members.some((one) => isTypo(one.name, name.text))) return undefined;
  const first = descendants(owner)
    .map((one) => binary(one, '='))
    .find((one) => one?.left.getText() === access.getText());
  if (first === undefined) {
    const env = members.find((one) => one.name === 'env');
    return (
      env &&
      checker.getTypeOfSymbol(env).getProperty(name.text) &&
      `\`${name.text}\` belongs to the environment. Write \`this.env.${name.text}\`.`
    );
  }
  const type = checker
    .typeToString(checker.getBaseTypeOfLiteralType(checker.getTypeAtLocation(first.right)))
    .replace(/\b(never|unknown|any|undefined|null)\b/g, '…');
  return {
    at: first.left,
    message: `Assigning doesn't create a field. Declare it at the top of the class: \`${name.text}: ${type};\`.`,
  };
};

const unknownName: Rule = (token) => {
  const name = text(token);
  if (binary(token.parent, '=')?.left === token)
    return `\`${name}\` is not declared. A new variable needs \`let\` or \`const\`, and a field needs \`this.\`.`;
  const fix = translateGlobal(name);
  return fix && `TypeScript has no \`${name}\`. Write \`${fix}\`.`;
};

const missingThis: Rule = (token) =>
  `Fields and methods always need \`this.\`. Write \`this.${text(token)}\`.`;

const calledField: Rule = (token, code) =>
  ts.isIdentifier(token) && kindOf(token, code) === 'number'
    ? `\`${token.text}\` is a number, not a method. Remove the parentheses.`
    : undefined;

function isGeneralMessage(node: ts.Node, code: Code): boolean {
  const source = declarationOf(node, code);
  return source !== undefined && ts.isParameter(source) && source.type?.getText() === 'Message';
}

const notNarrowed: Rule = (token, code) => {
  const value = valueAt(token);
  const message = ts.isPropertyAccessExpression(value) ? value.expression : value;
  if (!isGeneralMessage(message, code)) return undefined;
  const name = text(message);
  const subject = ts.findAncestor(token, ts.isSwitchStatement)?.expression;
  if (
    subject === undefined ||
    !ts.isPropertyAccessExpression(subject) ||
    text(inner(subject.expression)) !== name
  ) {
    return `The fields of a \`Message\` can be anything. Declare \`${name}\` as a union of the messages that you expect, or cast: \`${text(value)} as …\`.`;
  }
  const cast = descendants(subject).find(ts.isAsExpression);
  const union = cast === undefined ? 'A | B' : `${text(cast.type)} | …`;
  return {
    at: subject,
    message: `This \`switch\` doesn't narrow \`${name}\`, which stays a \`Message\`. Declare the parameter with all types that you handle, \`${name}: ${union}\`, and use \`switch (${name}.type)\`.`,
  };
};

const wrongValue: Rule = (token, code) => {
  const value = valueAt(token);
  const { checker } = code;
  if (!ts.isExpression(value)) return undefined;
  const [name, kind, type] = [text(value), kindOf(value, code), checker.getTypeAtLocation(value)];
  const use = outer(value).parent;
  if (envCall(value, code, 'get'))
    return `Storage can hold any value, or none. Give the type and a default: \`(${name} as … | undefined) ?? …\`.`;
  if (methodCall(use, 'max', 'min') && (kind === 'array' || isKeyed(kind)))
    return `This function takes numbers, not a collection. Spread it: \`...${name}\`.`;
  if (envCall(use, code, 'put')?.args[1] === value && type.isClassOrInterface())
    return 'Only plain data can be stored. Declare its shape with `type` instead of `interface` or `class`, or store an object literal with its fields.';
  const expected = checker.getContextualType(value);
  if (expected === undefined || checker.isTypeAssignableTo(type, expected)) return undefined;
  if (
    kind === 'function' &&
    ts.isPropertyAccessExpression(value) &&
    expected.getNonNullableType().getCallSignatures().length === 0
  )
    return `Without parentheses, \`${value.name.text}\` is not called. Write \`${name}()\`.`;
  if (name === 'null' && checker.isTypeAssignableTo(checker.getUndefinedType(), expected))
    return 'This type allows undefined, but not null. Write `undefined`.';
  const isOnlyMissing =
    name !== 'undefined' &&
    mayBe(value, ts.TypeFlags.Undefined, code) &&
    checker.isTypeAssignableTo(type.getNonNullableType(), expected);
  return isOnlyMissing ? `\`${name}\` may be undefined. ${TEST_FIRST}` : undefined;
};

const unlistedType: Rule = (token, code) => {
  const { parent } = valueAt(token);
  const test = binary(parent, '===', '!==');
  const [subject, name] = ts.isCaseClause(parent)
    ? [parent.parent.parent.expression, parent.expression]
    : [test?.left, test?.right];
  if (!name || !subject || !ts.isPropertyAccessExpression(subject) || subject.name.text !== 'type')
    return undefined;
  const { checker } = code;
  const types = checker.typeToString(checker.getTypeAtLocation(subject));
  return `Here, \`${text(subject)}\` can only be ${types}. Correct ${text(name)}, add it to the type of \`${text(subject.expression)}\`, or handle it in the default branch.`;
};

const TEST_FIRST =
  'Put the value in a constant and compare that with `undefined`, or add a default with `??`.';

const RULES: readonly (readonly [codes: readonly number[], rule: Rule])[] = [
  [[2339, 2550, 2551], unknownMember],
  [[2304, 2552], unknownName],
  [[2367, 2678], unlistedType],
  [[2663], missingThis],
  [[2349, 6234], calledField],
  [[2322, 2345, 2365, 2379, 2739, 2740, 2741, 18049], notNarrowed],
  [[2322, 2345, 2379, 2412], wrongValue],
];

/** The rules that may find the cause of the compiler's error `code`. */
export function rulesFor(code: number): readonly Rule[] {
  return RULES.filter(([codes]) => codes.includes(code)).map(([, rule]) => rule);
}

/** Fixes for errors that the compiler describes well. */
export const FIXES: Readonly<Record<number, string>> = {
  1107: 'The body of `forEach` is a function. For `break` and `continue`, use `for (const … of …)`.',
  1484: 'Write `type` before the name in the import.',
  2377: 'Start the constructor with `super(…)`.',
  2393: "Methods can't be overloaded. Give each its own name.",
  2532: TEST_FIRST,
  2540: 'Create a changed copy, such as `{ ...message, field: value }`, or remove `readonly` from your own field.',
  2564: 'Fields have no default values. Assign one here or in the constructor.',
  2588: 'Declare it with `let` instead of `const`.',
  2683: 'A `function` has its own `this`. Use an arrow function: `(x) => …`.',
  4114: 'Write `override` before its name.',
  7006: 'Write the type after the name, such as `count: number`.',
  7029: 'End the case with `break` or `return`.',
  7030: 'Write `return undefined;` where there is no result.',
  18048: TEST_FIRST,
};
