/** Words for a value that isn't the expected one. Results store both as text, which is mostly JSON. */
import { isDeepStrictEqual } from 'node:util';

export interface Compared {
  readonly expected: string;
  readonly received: string;
}

/** In characters. */
const MAX_INLINE = 70;
const CONTEXT = 24;

/** `subject` says what was compared. Values that are too long for the sentence are returned beside it. */
export function describeComparison(subject: string, whole: Compared): { text: string; values?: Compared } {
  const field = differingField(parsed(whole.expected), parsed(whole.received), '');
  const [expected, received] = [
    withBareKeys((field ?? whole).expected),
    withBareKeys((field ?? whole).received),
  ];
  if (expected.length + received.length > MAX_INLINE)
    return {
      text: field ? `${subject}, in ${field.path}` : subject,
      values: aroundDifference(expected, received),
    };
  return {
    text: field
      ? `${subject}: ${field.path} is ${received}; expected ${expected}`
      : `${subject}: expected ${expected}, was ${received}`,
  };
}

/** `{"rnd": 1}` as a student would type it. */
export function withBareKeys(text: string): string {
  return text.replace(/(?<=\{|, )"([A-Za-z_]\w*)"(?=: )|"(?:[^"\\]|\\.)*"/g, (string, key) => key ?? string);
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // Such as a Map, or a value that was shortened.
    return undefined;
  }
}

/** The innermost field that contains all differences. A list of plain values is clearer as a whole. */
function differingField(a: unknown, b: unknown, outer: string): (Compared & { path: string }) | undefined {
  if (!isObject(a) || !isObject(b) || Array.isArray(a) !== Array.isArray(b)) return undefined;
  if (!isDeepStrictEqual(Object.keys(a).sort(), Object.keys(b).sort())) return undefined;
  const [key, other] = Object.keys(a).filter((one) => !isDeepStrictEqual(a[one], b[one]));
  if (key === undefined || other !== undefined) return undefined;
  if (Array.isArray(a)) return differingField(a[key], b[key], `${outer}[${key}]`);
  const path = outer === '' ? key : `${outer}.${key}`;
  return differingField(a[key], b[key], path) ?? { path, expected: format(a[key]), received: format(b[key]) };
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

function format(value: unknown): string {
  if (Object.is(value, -0)) return '-0';
  return JSON.stringify(value, null, 1).replace(/,\n */g, ', ').replace(/\n */g, '');
}

function aroundDifference(expected: string, received: string): Compared {
  let same = 0;
  while (same < expected.length && expected[same] === received[same]) same++;
  const fits = Math.max(expected.length, received.length) <= MAX_INLINE;
  const start =
    fits || same <= 2 * CONTEXT ? 0 : Math.max(same - 2 * CONTEXT, expected.lastIndexOf(' ', same - CONTEXT));
  const end = start + MAX_INLINE;
  const cut = (text: string): string =>
    `${start > 0 ? '…' : ''}${text.slice(start, end)}${text.length > end ? ' …' : ''}`;
  return { expected: cut(expected), received: cut(received) };
}
