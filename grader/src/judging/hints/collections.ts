import { ts } from '#compiler';
import { type Code, descendants, replace, type SlipRule } from './code.ts';
import {
  binary,
  contains,
  EQUALITIES,
  inner,
  isDataLiteral,
  loopFor,
  methodCall,
  ORDERINGS,
  outer,
  startsWith,
  text,
} from './syntax.ts';
import { declarationOf, elementType, envCall, isKeyed, kindOf, kindOfType, mayBe } from './types.ts';

const forIn: SlipRule = (node, code) => {
  if (!ts.isForInStatement(node)) return undefined;
  const { expression, initializer, statement } = node;
  const kind = kindOf(expression, code);
  const isIndexed = kind === 'array' || kind === 'string';
  if (!isIndexed && !isKeyed(kind) && !methodCall(expression, 'keys', 'values', 'entries')) return undefined;
  const isVariable = (one: ts.Node): boolean =>
    ts.isIdentifier(one) && declarationOf(one, code)?.parent === initializer;
  const usesIndex = descendants(statement).some(
    (one) => ts.isElementAccessExpression(one) && one.expression.getText() === expression.getText(),
  );
  if (isIndexed && usesIndex) return undefined;
  const effect = isIndexed
    ? "visits the indexes as strings ('0', '1', …), not the elements"
    : 'visits nothing in a Map or Set';
  const keys = kind === 'Map' ? '.keys()' : '';
  return {
    at: initializer,
    message: `\`for…in\` ${effect}. Write \`for (${text(initializer)} of ${text(expression)}${keys})\`.`,
    fix: replace(
      node,
      `for (${initializer.getText()} of ${expression.getText()}${keys}) ${statement.getText()}`,
    ),
    causes: (error) =>
      contains(statement, error) &&
      descendants(ts.findAncestor(error, ts.isStatement) ?? error, ts.isBlock).some(isVariable),
  };
};

const inOperator: SlipRule = (node, code) => {
  const test = binary(node, 'in');
  if (test === undefined) return undefined;
  const [item, collection, kind] = [text(test.left), text(test.right), kindOf(test.right, code)];
  const fix = replace(
    node,
    `${test.right.getText()}.${isKeyed(kind) ? 'has' : 'includes'}(${test.left.getText()})`,
  );
  if (isKeyed(kind))
    return {
      message: `\`in\` doesn't look at the contents of a ${kind}. Write \`${collection}.has(${item})\`.`,
      fix,
    };
  const isElement =
    kind === 'array' && kindOfType(elementType(test.right, code), code) === kindOf(test.left, code);
  if (!isElement && kind !== 'string') return undefined;
  return {
    message: `\`in\` looks for an index, not for an element. Write \`${collection}.includes(${item})\`.`,
    fix,
  };
};

const sortOrder: SlipRule = (node, code) => {
  const call = methodCall(node, 'sort', 'toSorted');
  if (call === undefined || kindOf(call.target, code) !== 'array') return undefined;
  const [comparator] = call.args;
  if (comparator !== undefined) {
    if (!ts.isArrowFunction(comparator)) return undefined;
    const body = inner(comparator.body);
    const isNeverNegative =
      ts.isConditionalExpression(body) && [body.whenTrue, body.whenFalse].every(ts.isNumericLiteral);
    if (!isNeverNegative && !binary(body, ...ORDERINGS)) return undefined;
    const compare = `(${comparator.getText()})`;
    return {
      at: comparator,
      message: 'A comparator must return a negative number if `a` comes first. Subtract: `(a, b) => a - b`.',
      fix: replace(comparator, `($a, $b) => ${compare}($a, $b) - ${compare}($b, $a)`),
      codes: [2345],
      causes: (error) => startsWith(body, error),
    };
  }
  // Any order will do for a key.
  if (methodCall(node.parent.parent, 'join') || methodCall(node.parent, 'stringify')) return undefined;
  const element = elementType(call.target, code);
  const first = element.getProperty('0');
  const kind = kindOfType(first === undefined ? element : code.checker.getTypeOfSymbol(first), code);
  const field =
    kind === 'object'
      ? element
          .getProperties()
          .find((one) => kindOfType(code.checker.getTypeOfSymbol(one), code) === 'number')
      : undefined;
  if (kind === 'string') return undefined;
  const key = first ? '[0]' : field ? `.${field.name}` : '';
  const sorting = `${call.name}((a, b) => a${key} - b${key})`;
  const problem = field ? "can't order objects" : 'compares numbers as text, so 10 comes before 9';
  return {
    at: call.target.parent.getLastToken() ?? node,
    message: `\`${call.name}()\` ${problem}. Write \`${sorting}\`.`,
    fix: replace(node, `${call.target.getText()}.${sorting}`),
  };
};

const brackets: SlipRule = (node, code) => {
  if (!ts.isElementAccessExpression(node)) return undefined;
  const target = inner(node.expression);
  const [name, key, kind] = [text(target), text(node.argumentExpression), kindOf(target, code)];
  if (key.startsWith('Symbol.')) return undefined;
  const isWritten = binary(node.parent, '=')?.left === node;
  if (kind === 'Map') {
    const read = ts.isDeleteExpression(node.parent) ? 'delete' : 'get';
    return {
      message: `Brackets don't reach the entries of a Map. Write \`${name}.${isWritten ? `set(${key}, …)` : `${read}(${key})`}\`.`,
      codes: [7052, 7053],
    };
  }
  if (kind === 'Set')
    return {
      message: `A Set has no indexes. Use \`${name}.has(…)\` and \`add(…)\`, or the array \`[...${name}]\`.`,
      codes: [7052, 7053],
    };
  if ((kind !== 'array' && kind !== 'string') || isWritten) return undefined;
  const isPastEnd = key === `${name}.length`;
  if (!isPastEnd && !/^-\d+$/.test(key)) return undefined;
  const read = `at(${isPastEnd ? -1 : key})`;
  return {
    message: `${isPastEnd ? 'An index past the end' : 'A negative index'} gives undefined. Write \`${name}.${read}\`.`,
    fix: replace(node, `${node.expression.getText()}.${read}`),
  };
};

const asPlainObject: SlipRule = (node, code) => {
  const call = methodCall(node, 'keys', 'values', 'entries', 'stringify');
  const value = call?.args[0];
  if (!value || !['Object', 'JSON'].includes(text(call.target)) || !isKeyed(kindOf(value, code)))
    return undefined;
  const method = call.name === 'stringify' ? '' : `.${call.name}()`;
  return {
    message: `\`${text(call.target)}.${call.name}\` sees a ${kindOf(value, code)} as an empty object. Use \`[...${text(value)}${method}]\`.`,
    fix: replace(method === '' ? value : node, `[...${value.getText()}${method}]`),
  };
};

/** Whether a value has a data type of a given file. Such values travel in messages, which are copied. */
function isCopied(node: ts.Node, code: Code): boolean {
  if (kindOf(node, code) !== 'object') return false;
  const fields = code.checker.getTypeAtLocation(node).getNonNullableType().getProperties();
  const isGivenData = ({ declarations = [] }: ts.Symbol): boolean =>
    declarations.some((one) => ts.isPropertySignature(one) && code.given.has(one.getSourceFile()));
  return fields.length > 0 && fields.every(isGivenData);
}

function isFresh(node: ts.Node, code: Code): boolean {
  const isCopy = methodCall(inner(node), 'map', 'filter', 'slice', 'concat', 'toSorted', 'sort');
  return (
    isDataLiteral(node) ||
    ts.isNewExpression(node) ||
    (isCopy !== undefined && kindOf(node, code) === 'array')
  );
}

function asJson(node: ts.Node): string {
  return `JSON.stringify(${node.getText()})`;
}

const identity: SlipRule = (node, code) => {
  const test = binary(node, ...EQUALITIES);
  if (test === undefined) return undefined;
  const sides = [test.left, test.right];
  const isList = (side: ts.Node): boolean =>
    kindOf(side, code) === 'array' &&
    ['number', 'string'].includes(kindOfType(elementType(side, code), code));
  if (
    !sides.some((side) => isFresh(side, code)) &&
    !sides.every((side) => isCopied(side, code) || isList(side))
  )
    return undefined;
  const parts = kindOf(test.left, code) === 'array' ? 'lengths and elements' : 'fields';
  return {
    message: `\`${text(test.operatorToken)}\` compares objects and arrays by identity, so an equal copy counts as different. Compare their ${parts}.`,
    fix: sides.flatMap((side) => replace(side, asJson(side))),
    codes: [2839],
  };
};

/** Whether this is the first use of a constant with a new object, which no collection can hold yet. */
function isFreshConstant(node: ts.Node, code: Code): boolean {
  const source = declarationOf(node, code);
  if (!source || !ts.isVariableDeclaration(source) || !source.initializer) return false;
  const scope = source.parent.parent.parent;
  const mayRepeat = (one: ts.Node): boolean => ts.isFunctionLike(one) || ts.isIterationStatement(one, false);
  return (
    isFresh(source.initializer, code) &&
    ts.findAncestor(node, mayRepeat) === ts.findAncestor(source, mayRepeat) &&
    descendants(scope).find(
      (one) => one !== source.name && ts.isIdentifier(one) && one.text === node.getText(),
    ) === node
  );
}

const objectKey: SlipRule = (node, code) => {
  const call = methodCall(node, 'get', 'has', 'delete', 'includes', 'indexOf');
  const key = call?.args[0];
  if (call === undefined || key === undefined) return undefined;
  const isTuple = code.checker.isTupleType(code.checker.getTypeAtLocation(key));
  if (!isFresh(key, code) && !isFreshConstant(key, code) && !isCopied(key, code) && !isTuple)
    return undefined;
  const kind = kindOf(call.target, code);
  if (kind !== 'array' && !isKeyed(kind)) return undefined;
  const keys = `[...${call.target.getText()}${kind === 'Map' ? '.keys()' : ''}]`;
  return {
    message:
      kind === 'array'
        ? `\`${call.name}\` finds only the same object, not an equal copy. Compare fields with \`some\` or \`findIndex\`.`
        : `A ${kind} finds only the same object or array, not an equal copy. Use a number or string as the key, such as \`[a, b].join()\`.`,
    fix: replace(key, `${keys}.findLast(($key) => JSON.stringify($key) === ${asJson(key)})`),
  };
};

const PURE_METHODS =
  'filter concat slice flat toSorted toReversed toSpliced with replace replaceAll trim substring toUpperCase toLowerCase'.split(
    ' ',
  );

const discarded: SlipRule = (node, code) => {
  const call = methodCall(node, ...PURE_METHODS);
  if (call === undefined || !ts.isExpressionStatement(node.parent)) return undefined;
  const name = text(call.target);
  if (!['array', 'string'].includes(kindOf(call.target, code))) return undefined;
  return {
    message: `\`${call.name}\` returns a new value and changes nothing. Write \`${name} = ${name}.${call.name}(…)\`.`,
    fix: replace(node, `${call.target.getText()} = ${node.getText()}`),
  };
};

const callbackResult: SlipRule = (node, code) => {
  const call = methodCall(node, 'forEach', 'filter', 'some', 'every', 'find', 'findIndex');
  const callback = call?.args[0];
  if (!call || !callback || !(ts.isArrowFunction(callback) || ts.isFunctionExpression(callback)))
    return undefined;
  const { body } = callback;
  if (!ts.isBlock(body)) return undefined;
  const returns = descendants(body, ts.isFunctionLike).filter(ts.isReturnStatement);
  if (call.name !== 'forEach') {
    const last = body.statements.at(-1);
    if (!last || returns.length > 0 || kindOf(call.target, code) !== 'array') return undefined;
    return {
      message: `The function passed to \`${call.name}\` returns nothing. With braces, it needs \`return\`.`,
      fix: replace(last, `return ${last.getText()}`),
    };
  }
  // A bare `return` is a valid way to skip the rest of the body, if there is any.
  const isLast = (one: ts.Node): boolean =>
    one === body ||
    ((ts.isIfStatement(one.parent) || (ts.isBlock(one.parent) && one.parent.statements.at(-1) === one)) &&
      isLast(one.parent));
  const at = returns.find((one) =>
    one.expression ? !mayBe(one.expression, ts.TypeFlags.Void, code) : isLast(one),
  );
  const message =
    '`return` in `forEach` ends neither the loop nor the method around it. Use `for (const … of …)`.';
  const loop = loopFor(node);
  const fix = loop === undefined ? undefined : replace(node, loop);
  return at && { at, message, fix, causes: (error) => startsWith(callback, error) };
};

const sharedFill: SlipRule = (node, code) => {
  const value = methodCall(node, 'fill')?.args[0];
  if (value === undefined || !isFresh(value, code)) return undefined;
  return {
    message: `\`fill\` puts the same object at every index. Write \`Array.from({ length: … }, () => (${text(value)}))\`.`,
    fix: replace(node, `${node.getText()}.map(() => (${value.getText()}))`),
  };
};

const removalInLoop: SlipRule = (node) => {
  const call = methodCall(node, 'splice', 'shift');
  const loop = call && ts.findAncestor(node, ts.isForOfStatement);
  if (!call || !loop || loop.expression.getText() !== call.target.getText()) return undefined;
  if (descendants(loop).some((one) => ts.isBreakStatement(one) || ts.isReturnStatement(one)))
    return undefined;
  return {
    message: `Removing from an array in a loop over it skips elements. Loop over a copy: \`[...${text(call.target)}]\`.`,
    fix: replace(loop.expression, `[...${loop.expression.getText()}]`),
  };
};

const clearedAlias: SlipRule = (node, code) => {
  const copy = binary(node, '=');
  if (!copy || !ts.isBlock(node.parent.parent) || !isKeyed(kindOf(copy.right, code))) return undefined;
  const { statements } = node.parent.parent;
  const source = copy.right.getText();
  const next = statements.find((one) => one.pos >= node.end && one.getText().startsWith(source));
  if (!next?.getText().startsWith(`${source}.clear()`)) return undefined;
  return {
    message: `Assigning doesn't copy, so the \`clear()\` below empties both. Write \`new ${kindOf(copy.right, code)}(${text(copy.right)})\`.`,
    fix: replace(copy.right, `new ${kindOf(copy.right, code)}(${source})`),
  };
};

const wholeBuffer: SlipRule = (node) => {
  const [buffer, ...rest] =
    ts.isNewExpression(node) || ts.isCallExpression(node) ? (node.arguments ?? []) : [];
  if (!buffer || rest.length > 0 || !ts.isPropertyAccessExpression(buffer) || buffer.name.text !== 'buffer')
    return undefined;
  if (!/^(new (DataView|Uint8Array)|Buffer\.from)\(/.test(node.getText()) || text(buffer) === 'this.buffer')
    return undefined;
  const bytes = buffer.expression.getText();
  return {
    message: `\`${text(buffer.expression)}\` is only a part of its \`.buffer\`. Also pass its \`byteOffset\` and \`byteLength\`.`,
    fix: replace(buffer, `${bytes}.buffer, ${bytes}.byteOffset, ${bytes}.byteLength`),
  };
};

const notPlainData: SlipRule = (node, code) => {
  const call = envCall(node, code, 'put', 'send', 'broadcast', 'emit');
  const value = call?.args.at(-1);
  if (call === undefined || value === undefined) return undefined;
  const data = inner(value);
  const fields = kindOf(data, code) === 'object' ? code.checker.getTypeAtLocation(data).getProperties() : [];
  const parts = fields.map((field) => {
    const source = field.valueDeclaration;
    const at =
      source && contains(data, source) && ts.isPropertyAssignment(source)
        ? inner(source.initializer)
        : undefined;
    if (at !== undefined) return { at, name: text(at), kind: kindOf(at, code) };
    return { at: data, name: field.name, kind: kindOfType(code.checker.getTypeOfSymbol(field), code) };
  });
  const found = [{ at: data, name: text(data), kind: kindOf(data, code) }, ...parts].find(({ kind }) =>
    isKeyed(kind),
  );
  if (found === undefined) return undefined;
  const verb = call.name === 'put' ? 'stored. Store' : 'sent. Send';
  return {
    at: outer(found.at),
    message: `A ${found.kind} can't be ${verb} the array \`[...${found.name}]\`, and read it back with \`new ${found.kind}(array)\`.`,
    causes: (error) => contains(value, error),
  };
};

export const COLLECTION_RULES: readonly SlipRule[] = [
  forIn,
  inOperator,
  brackets,
  asPlainObject,
  notPlainData,
  discarded,
  callbackResult,
  clearedAlias,
  sortOrder,
  removalInLoop,
  objectKey,
  identity,
  sharedFill,
  wholeBuffer,
];
