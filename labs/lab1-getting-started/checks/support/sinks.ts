import { formatCount, nameInLog, note } from 'harness/author';
import type { Sink } from '../interface.ts';

/** What a sink does with its bytes: it takes at most `max`, or throws an error with this message. */
type Behavior = { readonly max: number } | { readonly throws: string };

/** Creates a sink that records the bytes it takes. With `overwrites`, it then overwrites the array that it got. */
export function createSink(name: string, behavior: Behavior, { overwrites = false } = {}) {
  const taken: number[] = [];
  let calls = 0;
  const sink: Sink = Object.freeze({
    write(bytes: Uint8Array): number {
      calls++;
      if ('throws' in behavior) {
        note(`sink ${name} throws "${behavior.throws}"`);
        throw new Error(behavior.throws);
      }
      const accepted = [...bytes].slice(0, behavior.max);
      taken.push(...accepted);
      note(`sink ${name} takes ${accepted.length} of ${formatCount(bytes.length, 'byte')}`);
      if (overwrites) bytes.fill(0);
      return accepted.length;
    },
  });
  return { sink: nameInLog(sink, name), taken, calls: () => calls };
}
