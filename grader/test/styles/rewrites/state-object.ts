import { Scope, type SourceFile, SyntaxKind } from 'ts-morph';
import { expandParameterProperties, fieldsOf, initialValue, replaceWithAccessors } from './fields.ts';

/** Moves the fields of each class into one object. */
export function stateObject(file: SourceFile): void {
  for (const owner of file.getClasses()) {
    expandParameterProperties(owner);
    // An initializer that uses `this` may need the object, so its field stays outside.
    const fields = fieldsOf(owner).filter((field) => !field.getFirstDescendantByKind(SyntaxKind.ThisKeyword));
    const entries = fields.map((field) => `${field.getName()}: ${initialValue(field)}`);
    for (const field of fields) {
      const place = `this.allState.${field.getName()}`;
      replaceWithAccessors(field, { get: place, set: `${place} = value` });
    }
    owner.insertProperty(0, {
      scope: Scope.Private,
      name: 'allState',
      initializer: `{ ${entries.join(', ')} }`,
    });
  }
}
