import { ts } from '#compiler';
import { type Code, descendants, type Rule } from './code.ts';
import { emptyList, missingAlternative, untypedPromise, widenedLiteral } from './declarations.ts';
import { translateGlobal, translateMember } from './foreign-names.ts';
import { findImport, importedAsType } from './imports.ts';
import { plainBytes, serverAddress, timerAsNumber } from './node-types.ts';
import { isTypo } from './similar.ts';
import { binary, inner, methodCall, outer, text } from './syntax.ts';
import {
  alternatives,
  declarationOf,
  envCall,
  isKeyed,
  isPromise,
  kindOf,
  kindOfType,
  mayBe,
} from './types.ts';
import { assignmentsOfReadField } from './typos.ts';
import { ownerOf, valueAt } from './values.ts';

// These rules get the token at which the compiler reports an error.

const unknownMember: Rule = ({ parent: access }, code) => {
  if (!ts.isPropertyAccessExpression(access)) return undefined;
  const { expression, name } = access;
  const fix = translateMember(kindOf(expression, code), text(expression), name.text);
  if (fix !== undefined) return `This ${kindOf(expression, code)} has no \`${name.text}\`. Write \`${fix}\`.`;
  if (methodCall(expression, 'keys', 'values', 'entries') && kindOf(expression, code) !== 'array')
    return `\`${text(expression)}\` is an iterator. Make it an array first: \`[...${text(expression)}]\`.`;
  const owner = ts.findAncestor(access, ts.isClassLike);
  if (expression.kind !== ts.SyntaxKind.ThisKeyword || owner === undefined) return undefined;
  const { checker, accesses } = code;
  const members = checker.getTypeAtLocation(expression).getProperties();
  if (members.some((one) => isTypo(one.name, name.text))) return undefined;
  // Elsewhere, an assignment may be meant for another field. Declaring this one would hide that.
  const first = assignmentsOfReadField(access, code).find((one) =>
    ts.findAncestor(one, ts.isConstructorDeclaration),
  );
  if (first === undefined) {
    const env = members.find((one) => one.name === 'env');
    const isAssigned = accesses
      .get(name.text)
      ?.some((use) => binary(use.parent, '=')?.left === use && use.getText() === access.getText());
    if (isAssigned) return undefined;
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
    isOnlyTypes: true,
    message: `The compiler doesn't know this field. Declare it at the top of the class: \`${name.text}: ${type};\`.`,
  };
};

const unknownName: Rule = (token, code) => {
  const name = text(token);
  const source = findImport(token, code);
  if (source !== undefined) return `\`${name}\` is not imported. Add \`${source}\` at the top of the file.`;
  // `round(x)` comes from Python, but a plain `round` is a variable that is missing.
  const isCalled = ts.isCallExpression(token.parent) && token.parent.expression === token;
  const isForeign = isCalled || ts.isPartOfTypeNode(token) || /^([A-Z].*|self|nil|math|json)$/.test(name);
  const fix = isForeign ? translateGlobal(name) : undefined;
  return fix && `TypeScript has no \`${name}\`. Write \`${fix}\`.`;
};

const calledField: Rule = (token, code) =>
  ts.isIdentifier(token) && kindOf(token, code) === 'number'
    ? `\`${token.text}\` is a number, not a method. Remove the parentheses.`
    : undefined;

/** The parameter of the type `Message` that `node` names, also through `const copy = message`. */
function generalMessage(node: ts.Node, code: Code): ts.ParameterDeclaration | undefined {
  const own = declarationOf(node, code);
  const copied = own && ts.isVariableDeclaration(own) && own.type === undefined ? own.initializer : undefined;
  const source = copied && ts.isIdentifier(copied) ? declarationOf(copied, code) : own;
  return source && ts.isParameter(source) && source.type?.getText() === 'Message' ? source : undefined;
}

const notNarrowed: Rule = (token, code) => {
  const value = valueAt(token);
  const message = ownerOf(value, code);
  const parameter = generalMessage(message, code);
  if (parameter === undefined) return undefined;
  const name = text(message);
  const subject = ts.findAncestor(token, ts.isSwitchStatement)?.expression;
  if (
    subject === undefined ||
    !ts.isPropertyAccessExpression(subject) ||
    text(inner(subject.expression)) !== name
  ) {
    const fix =
      value === message
        ? `Cast it: \`${name} as …\``
        : `Convert each one where you read it, with \`Number(${name}.…)\` or \`String(${name}.…)\`, or cast it with \`as\``;
    return `The fields of a \`Message\` can be anything. ${fix}. Or declare \`${text(parameter.name)}\` as a union of the messages that you expect.`;
  }
  const cast = descendants(subject).find(ts.isAsExpression);
  const union = cast === undefined ? 'A | B' : `${text(cast.type)} | …`;
  return {
    at: subject,
    isOnlyTypes: true,
    message: `This \`switch\` doesn't narrow \`${name}\`, which stays a \`Message\`. Declare the parameter with all types that you handle, \`${text(parameter.name)}: ${union}\`, and use \`switch (${name}.type)\`.`,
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
  if (
    methodCall(use, 'max', 'min') &&
    (kind === 'array' || isKeyed(kind) || methodCall(value, 'keys', 'values'))
  )
    return `This function takes numbers, not a collection. Spread it: \`...${name}${kind === 'Map' ? '.keys()' : ''}\`.`;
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
  const awaited = checker.getAwaitedType(type);
  if (isPromise(type) && awaited && checker.isTypeAssignableTo(awaited, expected)) return notAwaited(value);
  if (type.flags & ts.TypeFlags.Unknown) return caughtValue(value, code);
  const fits = (other: ts.Type): boolean => checker.isTypeAssignableTo(other, expected);
  if (kind === 'number' && fits(checker.getBigIntType())) return BIGINT;
  // Among several arguments, the order may be wrong. A conversion would hide that.
  const mayBeSwapped = ts.isCallOrNewExpression(use) && use.arguments?.length !== 1;
  if (kind === 'string' && fits(checker.getNumberType()) && !mayBeSwapped)
    return `This needs a number, but \`${name}\` is a string. \`Number(${name})\` converts digits.`;
  const isOnlyMissing =
    name !== 'undefined' &&
    mayBe(value, ts.TypeFlags.Undefined, code) &&
    checker.isTypeAssignableTo(type.getNonNullableType(), expected);
  if (!isOnlyMissing) return undefined;
  // A test for undefined would lose values of a generic type.
  const generic = alternatives(type).find((one) => one.isTypeParameter());
  if (generic === undefined) return `\`${name}\` may be undefined. ${TEST_FIRST}`;
  const parameter = checker.typeToString(generic);
  const key = ts.isShorthandPropertyAssignment(value.parent) ? `${name}: ` : '';
  return `\`${name}\` may be missing, but undefined can also be a valid \`${parameter}\`. Test the length or size first, and then write \`${key}${name} as ${parameter}\`.`;
};

function notAwaited(value: ts.Node): string {
  return `\`${text(value)}\` is a promise. In an \`async\` function, \`await ${text(value)}\` gives its value.`;
}

const caughtValue: Rule = (token, code) => {
  const source = declarationOf(token, code);
  if (source === undefined || !ts.isCatchClause(source.parent)) return undefined;
  const name = text(token);
  return `Any value can be thrown, so the type of \`${name}\` is unknown. Test \`${name} instanceof Error\` first, or write \`(${name} as Error)\`.`;
};

const repeated: Rule = (token, code) => {
  const count = binary(token.parent, '*')?.right;
  if (count === undefined) return undefined;
  if (ts.isStringLiteral(token))
    return `\`*\` doesn't repeat a text. Write \`${text(token)}.repeat(${text(count)})\`.`;
  const [item, ...others] = ts.isArrayLiteralExpression(token) ? token.elements : [];
  return item && others.length === 0 && kindOf(item, code) === 'number'
    ? `\`*\` doesn't repeat an array. Write \`new Array<number>(${text(count)}).fill(${text(item)})\`.`
    : undefined;
};

const BIGINT =
  "A number and a bigint don't mix. Compute with bigints from the start: write `0n` and `1n`, and `bigint` as the type. `BigInt(x)` converts a small integer.";

const mixedNumbers: Rule = (token, code) => {
  const isMixed = (node: ts.Node): boolean =>
    ts.isBinaryExpression(node) &&
    [ts.TypeFlags.BigIntLike, ts.TypeFlags.NumberLike].every((flags) =>
      [node.left, node.right].some((side) => mayBe(side, flags, code)),
    );
  return ts.findAncestor(token, isMixed) && BIGINT;
};

/** A field that the value has only after `await`, or in some of its forms. */
const hiddenField: Rule = (token, code) => {
  const { parent } = token;
  const owner = ts.isPropertyAccessExpression(parent)
    ? parent.expression
    : ts.isBindingElement(parent)
      ? parent.parent.parent.initializer
      : undefined;
  if (owner === undefined) return undefined;
  const { checker } = code;
  const [name, field, type] = [
    text(owner),
    text(ts.isPropertyAccessExpression(parent) ? parent.name : token),
    checker.getTypeAtLocation(owner),
  ];
  if (isPromise(type)) return notAwaited(owner);
  if (type.aliasSymbol?.name === 'Json')
    return `\`${name}\` can be any JSON value. Test its shape before you read fields: with \`typeof\`, or with a function \`is…(${name})\` from the file that declares your messages.`;
  const forms = alternatives(type.getNonNullableType());
  const having = forms.filter((one) => one.getProperty(field) !== undefined);
  const [first] = having;
  if (first === undefined || having.length === forms.length || kindOf(owner, code) !== 'object')
    return undefined;
  const literalOf = (form: ts.Type, key: string): string | undefined => {
    const property = form.getProperty(key);
    const value = property && checker.getTypeOfSymbol(property);
    return value && value.flags & ts.TypeFlags.Literal ? checker.typeToString(value) : undefined;
  };
  const tag = first
    .getProperties()
    .find(
      ({ name: key }) => new Set(forms.flatMap((form) => literalOf(form, key) ?? [])).size === forms.length,
    );
  const test =
    tag && having.length === 1
      ? `${name}.${tag.name} === ${literalOf(first, tag.name)}`
      : `'${field}' in ${name}`;
  return `Only some forms of \`${name}\` have \`${field}\`. Read it inside \`if (${test}) { … }\`.`;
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

const bareTuple: Rule = (token) => {
  const list = ts.findAncestor(token, (one) => binary(one, ',') !== undefined && !binary(one.parent, ','));
  if (list === undefined) return undefined;
  const assignment = descendants(list, (one) => !binary(one, ','))
    .map((one) => binary(one, '='))
    .find(Boolean);
  const source = list.getSourceFile().text;
  const fix = assignment
    ? `[${source.slice(list.getStart(), assignment.left.end)}] = ${assignment.end === list.end ? text(assignment.right) : `[${source.slice(assignment.right.getStart(), list.end)}]`}`
    : `[${text(list)}]`;
  return {
    at: list,
    message: `Commas alone don't make a tuple. Use an array: \`${fix.replace(/\s+/g, ' ')}\`.`,
  };
};

const calledCallback: Rule = (token, code) => {
  const value = valueAt(token);
  const use = value.parent;
  if (!ts.isCallExpression(value) || !ts.isCallExpression(use)) return undefined;
  if (kindOf(value, code) === 'function' || mayBe(value, ts.TypeFlags.Any, code)) return undefined;
  const expected = code.checker.getContextualType(value);
  // Hints don't load Node's types.
  const needsFunction =
    (expected && kindOfType(expected, code) === 'function') ||
    (/^set(Timeout|Interval|Immediate)$/.test(text(use.expression)) && use.arguments[0] === value) ||
    methodCall(use, 'on', 'once')?.args[1] === value;
  return needsFunction
    ? `\`${text(value)}\` runs at once, and passes its result. Pass a function instead: \`() => ${text(value)}\`.`
    : undefined;
};

const joinedArrays: Rule = (token, code) => {
  const sum = binary(valueAt(token).parent, '+', '+=');
  return sum && [sum.left, sum.right].every((side) => kindOf(side, code) === 'array')
    ? `\`+\` doesn't join arrays. \`[...${text(sum.left)}, ...${text(sum.right)}]\` returns them joined.`
    : undefined;
};

const TEST_FIRST =
  'Put the value in a constant and compare that with `undefined`, or add a default with `??`.';

const RULES: readonly (readonly [codes: readonly number[], rule: Rule])[] = [
  [[2339, 2550, 2551], unknownMember],
  [[2339, 18047], hiddenField],
  [[2339, 2365, 2551, 2554], plainBytes],
  [[2322, 2345], timerAsNumber],
  [[2695], bareTuple],
  [[2345, 2769], calledCallback],
  [[2365], joinedArrays],
  [[2362], repeated],
  [[2339, 2531, 18047], serverAddress],
  [[1361], importedAsType],
  [[2365, 2367], mixedNumbers],
  [[18046], caughtValue],
  [[2345], emptyList],
  [[2322, 2345], widenedLiteral],
  [[2322, 2345, 2794], untypedPromise],
  [[2304, 2552, 18004], unknownName],
  [[2367, 2678], unlistedType],
  [[2349, 6234], calledField],
  [[2322, 2345, 2365, 2739, 2740, 2741, 18049], notNarrowed],
  [[2322, 2345], wrongValue],
  [[2322], missingAlternative],
];

/** The rules that may find the cause of the compiler's error `code`. */
export function rulesFor(code: number): readonly Rule[] {
  return RULES.filter(([codes]) => codes.includes(code)).map(([, rule]) => rule);
}

/** Fixes for errors that the compiler describes well. */
export const FIXES: Readonly<Record<number, string>> = {
  1064: 'If the starter code has no `async` here, remove it: the checks need the result at once.',
  1107: 'The body of `forEach` is a function. For `break` and `continue`, use `for (const … of …)`.',
  2348: 'Write `new` before the name of the class.',
  2355: 'End the function with `return` and its result.',
  2366: 'Some path reaches the end of the function. Add a `return` or a `throw` there.',
  2377: 'Start the constructor with `super(…)`.',
  2532: TEST_FIRST,
  2540: 'Create a changed copy, such as `{ ...message, field: value }`, or remove `readonly` from your own field.',
  2564: 'Fields have no default values. Assign one here or in the constructor.',
  2683: 'A `function` has its own `this`. Use an arrow function: `(x) => …`.',
  2722: TEST_FIRST,
  4104: 'Make a copy that you may change: `[...array]`.',
  7006: 'Write the type after the name, such as `count: number`.',
  7008: 'Write the type after the name, such as `count: number`.',
  7034: 'Write the type after the name, such as `counts: number[]`.',
  7053: 'For a dictionary, use a `Map`, such as `new Map<string, number>()`, with `get` and `set`. An array takes only numbers as indexes.',
  7029: 'End the case with `break` or `return`.',
  18047: 'Compare it with `null` first.',
  18048: TEST_FIRST,
};
