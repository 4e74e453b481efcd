/** Words for a value that isn't the expected one. The judge has found the `difference` on the whole values. */
import type { CheckFailure } from '../../judging/result/schema.ts';

export interface Compared {
  readonly expected: string;
  readonly received: string;
}

type Difference = NonNullable<CheckFailure['difference']>;

/** Replaces the messages in a formatted value with their labels. `isField`: the value is a field of what was compared. */
export type Labeler = (text: string, isField: boolean) => string;

interface Description {
  readonly text: string;
  readonly values?: Compared;
}

const MAX_INLINE_CHARS = 70;
const CONTEXT_CHARS = 24;

/** `subject` says what was compared. Values that are too long for the sentence are returned beside it. */
export function describeComparison(
  subject: string,
  whole: Compared,
  difference?: Difference,
  labeled: Labeler = withBareKeys,
): Description {
  // Short lists of plain values are clearer as a whole.
  const isPlain = fitsInline(whole) && !`${whole.expected}${whole.received}`.includes('{');
  if (difference === undefined || isPlain) return describeChange(subject, { path: '' }, whole, labeled);
  const { kind, item, path, expected = '', received = '', count = 1 } = difference;
  if (kind === 'changed') return describeChange(subject, difference, { expected, received }, labeled);
  const place = [path, item].filter(Boolean).join(' of ');
  const start = `${subject}: ${place && `in ${place}, `}`;
  const shown = (text: string): string => labeled(text, path !== '');
  const are = count === 1 ? 'is' : `and ${count - 1} more are`;
  switch (kind) {
    case 'missing':
      return { text: `${start}${shown(expected)} ${are} missing` };
    case 'extra':
      return { text: `${start}${shown(received)} ${are} extra` };
    case 'lookalike':
      return { text: `${start}${shown(received)} looks like the expected value, but is another one` };
    case 'order': {
      const both = distinct({ expected, received }, shown);
      return { text: `${start}the order is wrong: ${both.received} comes before ${both.expected}` };
    }
  }
}

function describeChange(
  subject: string,
  { item, path }: Pick<Difference, 'item' | 'path'>,
  texts: Compared,
  labeled: Labeler,
): Description {
  const both = distinct(texts, (text) => labeled(text, path !== ''));
  const { expected, received } = both;
  const place = [path, item].filter(Boolean).join(' of ');
  if (!fitsInline(both))
    return { text: place ? `${subject}, in ${place}` : subject, values: aroundDifference(both) };
  if (place === '') return { text: `${subject}: expected ${expected}, was ${received}` };
  const claim = item && path ? `${item} has ${path} ${received}` : `${place} is ${received}`;
  return { text: `${subject}: ${claim}; expected ${expected}` };
}

/** Labels leave out fields, so they are used only if they differ too. */
function distinct(texts: Compared, shown: (text: string) => string): Compared {
  const forms = [shown, withBareKeys].map((form) => ({
    expected: form(texts.expected),
    received: form(texts.received),
  }));
  return forms.find(({ expected, received }) => expected !== received) ?? texts;
}

function fitsInline({ expected, received }: Compared): boolean {
  return expected.length + received.length <= MAX_INLINE_CHARS;
}

/** `{"rnd": 1}` as a student would type it. */
export function withBareKeys(text: string): string {
  return text.replace(/(?<=\{|, )"([A-Za-z_]\w*)"(?=: )|"(?:[^"\\]|\\.)*"/g, (string, key) => key ?? string);
}

function aroundDifference({ expected, received }: Compared): Compared {
  let same = 0;
  while (same < expected.length && expected[same] === received[same]) same++;
  const fits = Math.max(expected.length, received.length) <= MAX_INLINE_CHARS;
  const start =
    fits || same <= 2 * CONTEXT_CHARS
      ? 0
      : Math.max(same - 2 * CONTEXT_CHARS, expected.lastIndexOf(' ', same - CONTEXT_CHARS));
  const end = start + MAX_INLINE_CHARS;
  const cut = (text: string): string =>
    `${start > 0 ? '…' : ''}${text.slice(start, end)}${text.length > end ? ' …' : ''}`;
  return { expected: cut(expected), received: cut(received) };
}
