/** Frames for checks that play the client, the server or a node themselves. */
import { RELIABLE, type TcpConditions, type TcpPeer } from 'harness/author';

/** Splits headers and texts, and merges short frames. */
export const IN_PIECES: TcpConditions = { ...RELIABLE, pieces: [3, 1000] };

export function frame(message: unknown): Buffer {
  return frameOf(Buffer.from(JSON.stringify(message)));
}

/** The frame of a text that may be invalid. */
export function frameOf(text: Uint8Array): Buffer {
  const bytes = Buffer.alloc(4 + text.length);
  bytes.writeUInt32BE(text.length);
  bytes.set(text, 4);
  return bytes;
}

/** Reads the next message from `peer`. `problem` describes a timeout. */
export function nextFrame(peer: TcpPeer, problem: string): Promise<Readonly<Record<string, unknown>>> {
  return peer.next(problem, (bytes) => {
    if (bytes.length < 4) return undefined;
    const length = 4 + bytes.readUInt32BE();
    if (bytes.length < length) return undefined;
    return { value: JSON.parse(bytes.subarray(4, length).toString()), length };
  });
}
