import { expect, fc } from 'harness/author';
import type { Lab2Check, Lab2Process, ProcessState } from '../interface.ts';
import { frame } from './frames.ts';

export interface Decoded {
  /** The messages from each piece. */
  readonly messages: readonly (readonly unknown[])[];
  /** The code of each error, in order. */
  readonly errors: readonly string[];
}

/** What one call of `push` or `end` passes on, and the code of its error. */
export interface Call {
  readonly messages: readonly unknown[];
  readonly error?: string | undefined;
}

interface DecodeOptions {
  readonly maxBytes?: number;
  /** Whether to call `end()` after the last piece. */
  readonly isEnd?: boolean;
  /** Whether to continue after an error. */
  readonly continues?: boolean;
}

/** The process of all framing checks, because the functions have no state. */
export function framingProcess(student: Lab2Check): Promise<Lab2Process> {
  return student.shared('framing', (students) => students.start<ProcessState>('your process'));
}

/** Passes pieces of a stream to a new decoder. */
export async function decode(
  student: Lab2Check,
  pieces: readonly Uint8Array[],
  options: DecodeOptions = {},
): Promise<Decoded> {
  const { calls, ...decoded } = await callDecoder(student, pieces, options);
  tellCalls(student, pieces, options, calls);
  return decoded;
}

/**
 * Like `decode`, but `judge` decides whether the check fails. If it does, the report ends with the first call that differs from
 * `dueCalls`, because the later ones may be correct.
 */
export async function expectDecoded(
  student: Lab2Check,
  pieces: readonly Uint8Array[],
  options: DecodeOptions,
  dueCalls: () => readonly Call[],
  judge: (decoded: Decoded) => void,
): Promise<void> {
  const { calls, ...decoded } = await callDecoder(student, pieces, options);
  let shown = calls;
  try {
    judge(decoded);
  } catch (mismatch) {
    const due = dueCalls();
    const isValid = due.every(({ error }) => error === undefined);
    for (const [i, { messages, error }] of calls.entries()) {
      shown = calls.slice(0, i + 1);
      const call = i < pieces.length ? `call ${i + 1} of push` : 'end';
      if (isValid && error !== undefined) await throwOwnError(student);
      expect(error ?? 'no error', `the error code of ${call}`).toBe(due[i]?.error ?? 'no error');
      expect(messages, `the messages from ${call}`).toEqual(due[i]?.messages ?? []);
    }
    throw mismatch;
  } finally {
    tellCalls(student, pieces, options, shown);
  }
}

async function callDecoder(
  student: Lab2Check,
  pieces: readonly Uint8Array[],
  options: DecodeOptions,
): Promise<Decoded & { readonly calls: readonly Call[] }> {
  const process = await framingProcess(student);
  student.about('FrameDecoder.push');
  const { messages, errors, failedSteps } = await process.run(
    ({ lab, state }, { pieces, maxBytes, isEnd, continues }) => {
      const { FrameError, FrameDecoder } = lab;
      const messages: unknown[][] = [];
      const errors: string[] = [];
      const failedSteps: number[] = [];
      const decoder = new FrameDecoder((message) => messages.at(-1)?.push(message), maxBytes);
      const steps = pieces.map((piece) => () => decoder.push(piece));
      if (isEnd === true) steps.push(() => decoder.end());
      for (const step of steps) {
        messages.push([]);
        try {
          step();
        } catch (error) {
          if (!(error instanceof FrameError)) throw error;
          if (errors.length === 0) state.frameError = error;
          errors.push(error.code);
          failedSteps.push(messages.length - 1);
          if (continues !== true) break;
        }
      }
      return { messages, errors, failedSteps };
    },
    { pieces, ...options },
  );
  const calls = messages.map((passed, i) => ({ messages: passed, error: errors[failedSteps.indexOf(i)] }));
  return { messages, errors, calls };
}

/** Lists the calls in the report, which points to the method of the last one. */
function tellCalls(
  student: Lab2Check,
  pieces: readonly Uint8Array[],
  options: DecodeOptions,
  made: readonly Call[],
): void {
  student.about(made.length > pieces.length ? 'FrameDecoder.end' : 'FrameDecoder.push');
  const limit = options.maxBytes === undefined ? '' : `, ${options.maxBytes}`;
  student.tell(`new FrameDecoder(onMessage${limit})`);
  const calls = made.map(({ messages: passed, error }, i) => {
    const piece = pieces[i];
    const effects = [
      ...passed.map((message) => `onMessage(${JSON.stringify(message)})`),
      ...(error !== undefined ? [`throws FrameError ${JSON.stringify(error)}`] : []),
    ];
    return `  ${piece === undefined ? 'end()' : `push(${format(piece)})`} → ${effects.join(', ') || 'no message'}`;
  });
  for (const call of calls) student.tell(call);
}

/** Expects these messages from each piece of a valid stream. */
export async function expectMessages(
  student: Lab2Check,
  pieces: readonly Uint8Array[],
  expected: Decoded['messages'],
): Promise<void> {
  const due = () => expected.map((passed) => ({ messages: passed }));
  await expectDecoded(student, pieces, {}, due, (decoded) =>
    expect(decoded.messages, 'the messages').toEqual(expected),
  );
}

/** The correct calls for the pieces of `streamOf(all)`: each passes on the messages whose last byte it has. */
export function callsFor(all: readonly unknown[], pieces: readonly Uint8Array[]): readonly Call[] {
  const ends = all.map((message, i) => ({ message, end: streamOf(all.slice(0, i + 1)).length }));
  let offset = 0;
  return pieces.map((piece) => {
    const start = offset;
    offset += piece.length;
    return { messages: ends.filter(({ end }) => start < end && end <= offset).map(({ message }) => message) };
  });
}

/** Throws the decoder's own error, so that the report shows where it came from. */
async function throwOwnError(student: Lab2Check): Promise<void> {
  const process = await framingProcess(student);
  await process
    .run(({ state }) => {
      throw state.frameError;
    })
    .catch((error: Error) => {
      error.message += ', although the stream is valid';
      throw error;
    });
}

function format(piece: Uint8Array): string {
  const hex = Buffer.from(piece).toString('hex');
  return piece.length > 40 ? `<${hex.slice(0, 80)}… ${piece.length} bytes>` : `<${hex}>`;
}

/** Where to split a stream: at thousandths of its length, or after each byte. */
export type Splits = readonly number[] | 'every byte';

export function split(stream: Uint8Array, where: Splits): Uint8Array[] {
  if (where === 'every byte') return Array.from(stream, (byte) => Uint8Array.of(byte));
  const offsets = where.map((thousandths) => Math.round((thousandths * stream.length) / 1000));
  const bounds = [...new Set([0, ...offsets, stream.length])].sort((a, b) => a - b);
  return bounds.slice(1).map((end, i) => stream.subarray(bounds[i], end));
}

/** Generates messages with characters of one to four bytes. */
export const messages = fc.array(
  fc.oneof(
    fc
      .array(fc.constantFrom('a', 'é', '漢', '🦀', '"', '\\', '\n'), { maxLength: 12 })
      .map((characters) => characters.join('')),
    fc.integer(),
    fc.record({ type: fc.constant('x'), list: fc.array(fc.nat(9), { maxLength: 4 }) }),
    fc.constantFrom(null, true, [], {}),
  ),
  { maxLength: 6 },
);

export const splits: fc.Arbitrary<Splits> = fc.oneof(
  fc.array(fc.nat(1000), { maxLength: 8 }),
  fc.constant<Splits>('every byte'),
);

export function streamOf(all: readonly unknown[]): Buffer {
  return Buffer.concat(all.map(frame));
}
