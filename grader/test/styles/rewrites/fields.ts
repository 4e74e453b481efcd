/** Steps of the rewrites that store a field somewhere else. */
import { type ClassDeclaration, type PropertyDeclaration, SyntaxKind } from 'ts-morph';

export function fieldsOf(owner: ClassDeclaration): PropertyDeclaration[] {
  return owner.getProperties().filter((field) => !field.isStatic() && !field.hasDeclareKeyword());
}

/** Turns `constructor(private x: T)` into a field and an assignment. */
export function expandParameterProperties(owner: ClassDeclaration): void {
  for (const init of owner.getConstructors()) {
    const superIndex = init
      .getStatementsWithComments()
      .findIndex((statement) => statement.getFirstDescendantByKind(SyntaxKind.SuperKeyword));
    for (const parameter of init.getParameters().filter((one) => one.isParameterProperty())) {
      const name = parameter.getName();
      const type = (parameter.getTypeNode() ?? parameter.getType()).getText();
      const hasQuestionToken = parameter.hasQuestionToken();
      owner.insertProperty(0, { name, type, hasQuestionToken, scope: parameter.getScope() });
      parameter.setIsReadonly(false).setScope(undefined);
      init.insertStatements(superIndex + 1, `this.${name} = ${name};`);
    }
  }
}

export function declaredType(field: PropertyDeclaration): string | undefined {
  const type = field.getTypeNode()?.getText();
  return type && field.hasQuestionToken() ? `(${type}) | undefined` : type;
}

/** An expression with the first value and the type of the field. */
export function initialValue(field: PropertyDeclaration): string {
  const value = field.getInitializer()?.getText() ?? 'undefined as unknown';
  // `readonly name = 'leader'` has a literal type, which can tell the members of a union apart.
  const isConstant = field.isReadonly() && field.getInitializerIfKind(SyntaxKind.StringLiteral);
  const type = declaredType(field) ?? (isConstant ? 'const' : undefined);
  return type === undefined ? value : `(${value}) as ${type}`;
}

interface Replacement {
  /** The declaration of a private field that takes its place. */
  readonly store?: string;
  readonly get: string;
  /** Stores `value`. */
  readonly set: string;
}

/** The accessors have the name of the field, so the code and the checks that use it still work. */
export function replaceWithAccessors(field: PropertyDeclaration, { store, get, set }: Replacement): void {
  const [scope, name, type] = [field.getScope(), field.getName(), declaredType(field)];
  field.replaceWithText(
    [
      ...(store ? [`private ${store};`] : []),
      `${scope} get ${name}()${type ? `: ${type}` : ''} { return ${get}; }`,
      `${scope} set ${name}(value) { ${set}; }`,
    ].join('\n'),
  );
}
