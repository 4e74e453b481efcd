import { type PropertyDeclaration, type SourceFile, SyntaxKind } from 'ts-morph';
import { declaredType, fieldsOf, initialValue, replaceWithAccessors } from './fields.ts';

const SENTINEL = `
const ABSENT = { isAbsent: true } as const;
function orAbsent<T>(value: T): T | typeof ABSENT {
  return value === undefined ? ABSENT : value;
}`;

/** Fields hold an object of the module instead of `undefined`. A copy of that object counts as a value. */
export function sentinel(file: SourceFile): void {
  const fields = file.getClasses().flatMap(fieldsOf).filter(canBeUndefined);
  for (const field of fields) {
    const name = `${field.getName()}OrAbsent`;
    replaceWithAccessors(field, {
      store: `${name} = orAbsent(${initialValue(field)})`,
      get: `this.${name} === ABSENT ? undefined : (this.${name} as ${declaredType(field)})`,
      set: `this.${name} = orAbsent(value)`,
    });
  }
  if (fields.length > 0) file.insertStatements(0, SENTINEL);
}

function canBeUndefined(field: PropertyDeclaration): boolean {
  const types = field.getTypeNode()?.asKind(SyntaxKind.UnionType)?.getTypeNodes() ?? [];
  return field.hasQuestionToken() || types.some((type) => type.isKind(SyntaxKind.UndefinedKeyword));
}
