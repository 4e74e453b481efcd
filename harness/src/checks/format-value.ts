import { format } from '@vitest/pretty-format';

/** Longer lines and values are truncated. */
const MAX_CHARACTERS = 300;

export function truncate(text: string): string {
  return text.length > MAX_CHARACTERS ? `${text.slice(0, MAX_CHARACTERS)}…` : text;
}

const names = new WeakMap<object, string>();

/** Sets the name by which reports show an object or function. Returns the object. */
export function nameInLog<T extends object>(object: T, name: string): T {
  names.set(object, name);
  return object;
}

/** Formats a value as code, if possible. It may call getters of the submission. */
export function formatValue(value: unknown): string {
  const isObject = (typeof value === 'object' && value !== null) || typeof value === 'function';
  const name = isObject ? names.get(value) : undefined;
  if (name !== undefined) return name;
  return truncate(
    format(value, { min: true, maxDepth: 4, maxWidth: 50, callToJSON: false, escapeString: true }),
  );
}

/** Like `formatValue`, with all elements and characters. */
export function formatWholeValue(value: unknown): string {
  return (
    names.get(Object(value)) ??
    format(value, { min: true, maxDepth: 10, callToJSON: false, escapeString: false })
  );
}
