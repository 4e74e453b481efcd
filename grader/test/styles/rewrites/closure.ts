import type { SourceFile } from 'ts-morph';
import { expandParameterProperties, fieldsOf, initialValue, replaceWithAccessors } from './fields.ts';

const ENCLOSE = `
function enclose<T>(value: T) {
  return { get: (): T => value, set: (next: T): void => { value = next; } };
}`;

/** Moves each field into a closure. The properties of an instance then lead only to functions, and never change. */
export function closure(file: SourceFile): void {
  file.getClasses().forEach(expandParameterProperties);
  const fields = file.getClasses().flatMap(fieldsOf);
  for (const field of fields) {
    const name = `${field.getName()}Closure`;
    replaceWithAccessors(field, {
      store: `readonly ${name} = enclose(${initialValue(field)})`,
      get: `this.${name}.get()`,
      set: `this.${name}.set(value)`,
    });
  }
  if (fields.length > 0) file.addStatements(ENCLOSE);
}
