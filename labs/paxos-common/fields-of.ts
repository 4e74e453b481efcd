/** Reads these fields of a role's answer. A spread would miss the getters of a class, and copy fields that can't be sent. */
export function fieldsOf<T extends object, K extends keyof T>(answer: T, ...names: readonly K[]): Pick<T, K> {
  const fields: Partial<Pick<T, K>> = {};
  for (const name of names) fields[name] = answer[name];
  return fields as Pick<T, K>;
}
