import { checksOf, expect, fc, property } from 'harness/author';
import type { Lab2Check } from '../../../labs/lab2-networking/checks/interface.ts';
import { frame, frameOf } from '../../../labs/lab2-networking/checks/support/frames.ts';
import {
  type Call,
  decode,
  expectDecoded,
  messages,
  split,
  splits,
  streamOf,
} from '../../../labs/lab2-networking/checks/support/framing.ts';

const check = checksOf<Lab2Check>('framing');

check(
  'frame-malformed',
  {
    title: 'A text that is not JSON in UTF-8 must be reported as malformed',
    points: 2,
    requires: ['2.16'],
    hint: 'By default, Node replaces invalid bytes when it decodes UTF-8.',
  },
  async (student) => {
    for (const [name, text] of [
      ['an empty text', Buffer.alloc(0)],
      ['half a JSON object', Buffer.from('{"a":')],
      ['invalid UTF-8', Buffer.from([0x22, 0xc3, 0x22])],
      ['two JSON values', Buffer.from('1 2')],
    ] as const) {
      const chunk = Buffer.concat([frame('valid'), frameOf(text), frame('late')]);
      const decoded = await decode(student, [chunk]);
      expect(decoded.errors, `the error codes for ${name}`).toEqual(['malformed']);
      expect(decoded.messages, `the messages before ${name}`).toEqual([['valid']]);
    }
  },
);

check(
  'frame-corrupted',
  {
    title: 'A changed byte has the same effect however the stream is split',
    points: 3,
    requires: ['2.14', '2.15', '2.16', '2.18'],
    hint: 'Messages before the error are passed on, and none after it.',
  },
  property(
    [messages, fc.nat(1000), fc.integer({ min: 1, max: 255 }), splits],
    async (student, all, thousandths, xor, where) => {
      const stream = streamOf([...all, 'last']);
      const offset = Math.floor((thousandths * (stream.length - 1)) / 1000);
      stream[offset] = (stream[offset] ?? 0) ^ xor;
      student.tell(`byte ${offset} of the stream is changed`);
      const expected = decodeWhole(stream);
      if (!isJson(expected.messages)) return;
      const pieces = split(stream, where);
      const due = () => dueCalls(pieces);
      await expectDecoded(student, pieces, { isEnd: true }, due, (decoded) => {
        expect(decoded.errors, 'the error codes').toEqual(expected.errors);
        expect(decoded.messages.flat(), 'the messages before the error').toEqual(expected.messages);
      });
    },
    { runs: 60 },
  ),
);

/**
 * Whether a parsed value is `Json`, which `JSON.stringify` leaves unchanged. A changed digit can make `-0`, or `1e999`, which is Infinity.
 * These would arrive from the student's process as 0 and null.
 */
function isJson(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  return typeof value !== 'object' || value === null || Object.values(value).every(isJson);
}

/** What a decoder should do with each piece, and then in `end`. */
function dueCalls(pieces: readonly Uint8Array[]): readonly Call[] {
  const after = (count: number) => decodeWhole(Buffer.concat(pieces.slice(0, count)));
  const pushes = pieces.map((_, i) => {
    const { messages: soFar, errors } = after(i + 1);
    return {
      messages: soFar.slice(after(i).messages.length),
      error: errors.find((code) => code !== 'truncated'),
    };
  });
  return [...pushes, { messages: [], error: after(pieces.length).errors[0] }];
}

/** What a decoder should do with a whole stream. */
function decodeWhole(stream: Buffer): { readonly messages: unknown[]; readonly errors: string[] } {
  const decoded: unknown[] = [];
  const failed = (code: string) => ({ messages: decoded, errors: [code] });
  for (let rest = stream; rest.length > 0; ) {
    if (rest.length < 4) return failed('truncated');
    const end = 4 + rest.readUInt32BE();
    if (end > 4 + 65_536) return failed('too-large');
    if (rest.length < end) return failed('truncated');
    try {
      const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
      decoded.push(JSON.parse(decoder.decode(rest.subarray(4, end))));
    } catch {
      return failed('malformed');
    }
    rest = rest.subarray(end);
  }
  return { messages: decoded, errors: [] };
}
