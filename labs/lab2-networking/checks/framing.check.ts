import { checksOf, expect, property } from 'harness/author';
import type { Lab2Check } from './interface.ts';
import { frame, frameOf } from './support/frames.ts';
import {
  callsFor,
  decode,
  expectDecoded,
  expectMessages,
  framingProcess,
  messages,
  split,
  splits,
  streamOf,
} from './support/framing.ts';

const check = checksOf<Lab2Check>('framing');

check(
  'frame-encoding',
  {
    title: 'A frame is the length of its text in bytes, and the text',
    points: 2,
    requires: ['2.12'],
    hint: 'Some characters take more than one byte.',
  },
  async (student) => {
    const process = await framingProcess(student);
    for (const message of ['hello', 'smörgås 🦀', 7, null, { type: 'call', list: [1, 'é'] }, []]) {
      const bytes = Buffer.from(
        await process.run(({ lab, copyForLab }, value) => lab.encodeFrame(copyForLab(value)), message),
      );
      const text = JSON.stringify(message);
      student.tell(`encodeFrame(${text}) → <${bytes.toString('hex')}>`);
      expect(bytes.length, `the size of the frame of ${text}`).toBeGreaterThan(4);
      expect(bytes.readUInt32BE(), `the length in the header of ${text}`).toBe(bytes.length - 4);
      expect(JSON.parse(bytes.subarray(4).toString()), `the message in the frame of ${text}`).toEqual(
        message,
      );
    }
  },
);

check(
  'frame-encode-limit',
  { title: 'encodeFrame rejects messages that are too large', points: 1, requires: ['2.13'] },
  async (student) => {
    const process = await framingProcess(student);
    student.about('encodeFrame');
    // Each text has two bytes more than its string.
    for (const [length, code] of [
      [98, 'no error'],
      [99, 'too-large'],
    ] as const) {
      const thrown = await process.run(({ lab }, count) => {
        const { FrameError } = lab;
        try {
          lab.encodeFrame('x'.repeat(count), 100);
          return 'no error';
        } catch (error) {
          if (!(error instanceof FrameError)) throw error;
          return error.code;
        }
      }, length);
      expect(thrown, `the error code for ${length + 2} bytes with a limit of 100`).toBe(code);
    }
  },
);

check(
  'frame-messages',
  {
    title: 'Each message is passed on when its last byte arrives',
    points: 4,
    requires: ['2.14'],
    hint: 'Store each chunk with the bytes that are left over. Then pass on every complete frame in them.',
  },
  async (student) => {
    const whole = [frame('one'), frame({ two: [2] }), frame(null)];
    await expectMessages(student, whole, [['one'], [{ two: [2] }], [null]]);
    const merged = [streamOf(['one', 'two', 3])];
    await expectMessages(student, merged, [['one', 'two', 3]]);
    const [a, b] = [frame('first'), frame('second')];
    const chunks = [a.subarray(0, 3), Buffer.concat([a.subarray(3), b.subarray(0, 6)]), b.subarray(6)];
    await expectMessages(student, chunks, [[], ['first'], ['second']]);
  },
);

check(
  'frame-splits',
  {
    title: 'The messages are the same however the stream is split',
    points: 5,
    requires: ['2.14'],
    hint: 'Keep bytes, not text: a chunk can end inside a character.',
  },
  property(
    [messages, splits],
    async (student, all, where) => {
      const pieces = split(streamOf(all), where);
      const due = () => callsFor(all, pieces);
      await expectDecoded(student, pieces, { isEnd: true }, due, (decoded) => {
        expect(decoded.errors, 'the error codes').toEqual([]);
        expect(decoded.messages.flat(), 'the messages').toEqual(all);
      });
    },
    { runs: 100 },
  ),
);

check(
  'frame-too-large',
  {
    title: 'A frame that is too large is rejected when its header arrives',
    points: 3,
    requires: ['2.15'],
    hint: 'Check the length before you wait for the text.',
  },
  async (student) => {
    const large = await decode(student, [Buffer.from([255, 255, 255, 255])]);
    expect(large.errors, 'the error codes for a header that announces 4 GiB').toEqual(['too-large']);
    const over = await decode(student, [Buffer.from([0, 0, 0, 101])], { maxBytes: 100 });
    expect(over.errors, 'the error codes for 101 bytes with a limit of 100').toEqual(['too-large']);
    const text = 'x'.repeat(98);
    const exact = await decode(student, [frame(text)], { maxBytes: 100 });
    expect(exact.errors, 'the error codes for 100 bytes with a limit of 100').toEqual([]);
    expect(exact.messages, 'the messages from a frame of 100 bytes with a limit of 100').toEqual([[text]]);
  },
);

check(
  'frame-error-stays',
  { title: 'After an error, the decoder must stay in error', points: 1, requires: ['2.17'] },
  async (student) => {
    const chunks = [frameOf(Buffer.from('?')), frame('late')];
    const codes = ['malformed', 'malformed', 'malformed'];
    const due = () => codes.map((error) => ({ messages: [], error }));
    await expectDecoded(student, chunks, { isEnd: true, continues: true }, due, ({ messages, errors }) => {
      expect(messages.flat(), 'the messages after an invalid frame').toEqual([]);
      expect(errors, 'the error codes of two calls of push and one of end').toEqual(codes);
    });
  },
);

check(
  'frame-truncated',
  { title: 'A stream that ends inside a frame must be reported as truncated', points: 1, requires: ['2.18'] },
  async (student) => {
    const whole = frame('hello');
    for (const length of [1, 3, 4, whole.length - 1]) {
      const { errors } = await decode(student, [whole.subarray(0, length)], { isEnd: true });
      expect(errors, `the error codes after ${length} of ${whole.length} bytes`).toEqual(['truncated']);
    }
    const { errors } = await decode(student, [whole, whole], { isEnd: true });
    expect(errors, 'the error codes after two complete frames').toEqual([]);
  },
);
