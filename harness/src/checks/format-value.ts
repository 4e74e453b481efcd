import { format } from '@vitest/pretty-format';

/** A value in a sentence is shortened after about this many characters. */
export const MAX_VALUE_CHARS = 300;
/** The log keeps more, because a report replaces its messages with short labels. */
const MAX_LOGGED_CHARS = 1500;
const MAX_LINE_CHARS = 2000;
const MAX_DEPTH = 20;

/** Truncates a line of a log. Only one with an object can have a message, and gets more room. */
export function truncate(
  text: string,
  maxChars: number = text.includes('{') ? MAX_LINE_CHARS : MAX_VALUE_CHARS,
): string {
  return text.length > maxChars ? `${text.slice(0, maxChars)}…` : text;
}

const names = new WeakMap<object, string>();

/** Sets the name by which reports show an object or function. Returns the object. */
export function nameInLog<T extends object>(object: T, name: string): T {
  names.set(object, name);
  return object;
}

/** Formats a value as code, if possible. It may call getters of the submission. */
export function formatValue(value: unknown): string {
  return names.get(Object(value)) ?? formatWithin(value, MAX_VALUE_CHARS, []);
}

/** Like `formatValue`, for an argument or a result in the log of calls. */
export function formatLoggedValue(value: unknown): string {
  return names.get(Object(value)) ?? formatWithin(value, MAX_LOGGED_CHARS, []);
}

/** Like `formatValue`, with all elements and characters. */
export function formatWholeValue(value: unknown): string {
  return (
    names.get(Object(value)) ??
    format(value, { min: true, maxDepth: 10, callToJSON: false, escapeString: false })
  );
}

/** Whether a value is shown as its fields. An error, a date or a collection is not. */
export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return Object.prototype.toString.call(value) === '[object Object]';
}

/** Once `room` is used up, `…` stands for the remaining items and fields. `outer` are the objects that contain `value`. */
function formatWithin(value: unknown, room: number, outer: readonly unknown[]): string {
  if (outer.includes(value)) return '[Circular]';
  const roomForParts = outer.length < MAX_DEPTH ? room : 0;
  const inner = (part: unknown, left: number): string => formatWithin(part, left, [...outer, value]);
  if (Array.isArray(value) || value instanceof Uint8Array) return `[${listed(value, roomForParts, inner)}]`;
  if (value instanceof Set) return `Set {${listed(value, roomForParts, inner)}}`;
  if (value instanceof Map) {
    const entries = listed(value, roomForParts, ([key, held], left) => {
      return `${inner(key, left)} => ${inner(held, left)}`;
    });
    return `Map {${entries}}`;
  }
  if (isRecord(value)) {
    const fields = listed(Object.keys(value).sort(), roomForParts, (key, left) => {
      return `${inner(key, left)}: ${inner(value[key], left)}`;
    });
    return `{${fields}}`;
  }
  const options = { min: true, maxDepth: 2, maxWidth: 50, callToJSON: false, escapeString: true };
  const maxChars = Math.max(room, MAX_VALUE_CHARS);
  const text =
    typeof value === 'string'
      ? format(truncate(value, maxChars), options)
      : truncate(format(value, options), maxChars);
  // In a sentence, these would look like spaces.
  return text.replaceAll('\n', '\\n').replaceAll('\t', '\\t');
}

function listed<T>(parts: Iterable<T>, room: number, formatPart: (part: T, left: number) => string): string {
  const texts: string[] = [];
  let left = room;
  for (const part of parts) {
    if (left <= 0) return [...texts, '…'].join(', ');
    const text = formatPart(part, left);
    texts.push(text);
    left -= text.length + 2;
  }
  return texts.join(', ');
}
