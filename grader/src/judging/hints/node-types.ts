/** Type errors with Node's API. Hints don't load its types, so these rules go by names. */
import { ts } from '#compiler';
import type { Code, Rule } from './code.ts';
import { binary, inner, methodCall, text } from './syntax.ts';
import { declarationOf, kindOf, kindOfType } from './types.ts';
import { ownerOf, valueAt } from './values.ts';

/** The methods that read from a `Buffer`, and that a `Uint8Array` lacks or defines otherwise. */
const BUFFER_READERS =
  /^(toString|read(U[Ii]|I)nt8|read((U[Ii]|I)nt(16|32)?|Big(U[Ii]|I)nt64|Float|Double)[BL]E)$/;

export const serverAddress: Rule = (token, code) => {
  const { parent } = token;
  const value = ts.isPropertyAccessExpression(parent) && parent.name === token ? parent.expression : token;
  const source = ts.isBindingElement(parent) ? parent.parent.parent : declarationOf(value, code);
  const stored = source && ts.isVariableDeclaration(source) ? source.initializer : undefined;
  const call = [stored, value, ownerOf(valueAt(token), code)].find(
    (one) => one && methodCall(inner(one), 'address'),
  );
  return (
    call && {
      at: call,
      message: `\`${text(call)}\` can also be null or a path. Once the server is listening, write \`(${text(call)} as { port: number }).port\`.`,
    }
  );
};

export const timerAsNumber: Rule = (token, code) => {
  const value = valueAt(token);
  if (!ts.isCallExpression(value) || !/^set(Timeout|Interval)$/.test(value.expression.getText()))
    return undefined;
  const expected = code.checker.getContextualType(value);
  return expected && kindOfType(expected, code) === 'number'
    ? 'A timer is not a number. Declare its type as `NodeJS.Timeout`.'
    : undefined;
};

export const plainBytes: Rule = (token, code) => {
  const sum = binary(valueAt(token).parent, '+', '+=');
  if (
    sum &&
    [sum.left, sum.right].every((side) => kindOf(side, code) !== 'number') &&
    [sum.left, sum.right].some((side) => isBytes(side, code) || isBuffer(side, code))
  )
    return `\`+\` doesn't join bytes. \`Buffer.concat([${text(sum.left)}, ${text(sum.right)}])\` returns them joined.`;
  const access = ts.isCallExpression(token.parent) ? token.parent.expression : token.parent;
  if (!ts.isPropertyAccessExpression(access) || !isBytes(access.expression, code)) return undefined;
  const [bytes, name] = [text(access.expression), access.name.text];
  if (name === 'copy') return `A \`Uint8Array\` has no \`copy\`. \`new Uint8Array(${bytes})\` makes one.`;
  if (name === 'decode' || name === 'split')
    return `These are bytes. \`new TextDecoder().decode(${bytes})\` returns their text.`;
  if (/^write/.test(name))
    return `Only a \`Buffer\` has such methods. Create \`${bytes}\` with \`Buffer.alloc(size)\`.`;
  return BUFFER_READERS.test(name)
    ? `This needs a \`Buffer\`. Write \`Buffer.from(${bytes}).${name}(…)\`.`
    : undefined;
};

function isBuffer(node: ts.Node, code: Code): boolean {
  const source = declarationOf(node, code);
  const isDeclared =
    source &&
    (ts.isVariableDeclaration(source) || ts.isPropertyDeclaration(source) || ts.isParameter(source));
  const origin = (isDeclared && (source.type ?? source.initializer)) || node;
  const maker = methodCall(origin, 'alloc', 'allocUnsafe', 'from', 'concat');
  return text(maker?.target ?? (ts.isTypeReferenceNode(origin) ? origin.typeName : origin)) === 'Buffer';
}

function isBytes(node: ts.Node, { checker }: Code): boolean {
  return checker.getTypeAtLocation(node).getSymbol()?.name === 'Uint8Array';
}
