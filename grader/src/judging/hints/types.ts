import { ts } from '#compiler';
import type { Code } from './code.ts';
import { inner, type MethodCall, methodCall } from './syntax.ts';

export type Kind = 'array' | 'Map' | 'Set' | 'number' | 'string' | 'function' | 'object' | 'other';

export function alternatives(type: ts.Type): readonly ts.Type[] {
  return type.isUnion() ? type.types : [type];
}

/** The kind that all values of a type have, except for null and undefined. */
export function kindOfType(type: ts.Type, { checker }: Code): Kind {
  const [first = 'other', ...rest] = alternatives(type.getNonNullableType()).map((one): Kind => {
    if (one.flags & ts.TypeFlags.NumberLike) return 'number';
    if (one.flags & ts.TypeFlags.StringLike) return 'string';
    if (checker.isArrayType(one) || checker.isTupleType(one)) return 'array';
    const name = one.getSymbol()?.name.replace(/^Readonly/, '');
    if (name === 'Map' || name === 'Set') return name;
    if (one.getCallSignatures().length > 0) return 'function';
    return one.flags & ts.TypeFlags.Object ? 'object' : 'other';
  });
  return rest.every((kind) => kind === first) ? first : 'other';
}

export function kindOf(node: ts.Node, code: Code): Kind {
  return kindOfType(code.checker.getTypeAtLocation(node), code);
}

export function isPromise(type: ts.Type): boolean {
  return type.getSymbol()?.name === 'Promise';
}

export function isKeyed(kind: Kind): boolean {
  return kind === 'Map' || kind === 'Set';
}

export function elementType(array: ts.Node, { checker }: Code): ts.Type {
  return checker.getTypeAtLocation(array).getNonNullableType().getNumberIndexType() ?? checker.getAnyType();
}

export function mayBe(node: ts.Node, flags: ts.TypeFlags, { checker }: Code): boolean {
  return alternatives(checker.getTypeAtLocation(node)).some((type) => (type.flags & flags) !== 0);
}

export function mayBeMissing(node: ts.Node, code: Code): boolean {
  return mayBe(node, ts.TypeFlags.Undefined | ts.TypeFlags.Null, code);
}

export function declarationOf(node: ts.Node, { checker }: Code): ts.Declaration | undefined {
  return checker.getSymbolAtLocation(node)?.valueDeclaration;
}

/** A call of one of the methods `names` of a node's `Env` or `Storage`. */
export function envCall(node: ts.Node, code: Code, ...names: readonly string[]): MethodCall | undefined {
  const call = methodCall(node, ...names);
  const method = call && declarationOf(inner(call.target.parent), code);
  if (method === undefined || !ts.isInterfaceDeclaration(method.parent)) return undefined;
  const isEnv = ['Env', 'Storage'].includes(method.parent.name.text) && !code.own.has(method.getSourceFile());
  return isEnv ? call : undefined;
}
