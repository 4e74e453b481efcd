/** Puts the bytes of streams and datagrams into words. */
import { isUtf8 } from 'node:buffer';

const HEADER_BYTES = 4;
/** A stream that announces more probably has no frames. */
const MAX_FRAME_BYTES = 1024 * 1024;
const MAX_TEXT = 120;
const MAX_VALUE = 32;
const MAX_HEX_BYTES = 8;
/** Its start is enough to tell it from others. */
const UUID = /([\da-f]{4})[\da-f]{4}(-[\da-f]{4}){3}-[\da-f]{12}/g;

/** Describes the frames at the start of a stream: JSON after its length in four bytes. Other data stays bytes. `rest` is incomplete. */
export function takeFrames(stream: Buffer): {
  readonly texts: readonly string[];
  readonly rest: Buffer;
  readonly isUnframed: boolean;
} {
  const texts: string[] = [];
  let rest = stream;
  while (rest.length >= HEADER_BYTES) {
    const length = rest.readUInt32BE();
    if (length === 0 || length > MAX_FRAME_BYTES)
      return { texts: [...texts, formatBytes(rest)], rest: Buffer.alloc(0), isUnframed: true };
    const end = HEADER_BYTES + length;
    if (end > rest.length) break;
    texts.push(formatFrame(rest.subarray(HEADER_BYTES, end)));
    rest = rest.subarray(end);
  }
  return { texts, rest, isUnframed: false };
}

export function formatIncomplete(rest: Buffer): string {
  if (rest.length < HEADER_BYTES) return formatBytes(rest);
  return `an incomplete frame: ${rest.length - HEADER_BYTES} of ${rest.readUInt32BE()} ${rest.readUInt32BE() === 1 ? 'byte' : 'bytes'}`;
}

export function formatBytes(bytes: Buffer): string {
  const text = bytes.toString();
  if (isUtf8(bytes) && !/[^\P{Cc}\t\r\n]/u.test(text)) {
    const quoted = JSON.stringify(text);
    return quoted.length > MAX_TEXT ? `${cut(quoted, MAX_VALUE)} (${bytes.length} bytes)` : quoted;
  }
  const hex = bytes.toString('hex', 0, MAX_HEX_BYTES).replace(/..\B/g, '$& ');
  return bytes.length > MAX_HEX_BYTES ? `<${hex} …> (${bytes.length} bytes)` : `<${hex}>`;
}

function formatFrame(body: Buffer): string {
  if (!isUtf8(body)) return `a frame that is not UTF-8: ${formatBytes(body)}`;
  try {
    const message: unknown = JSON.parse(body.toString());
    const { type, ...fields } = Object(message);
    if (typeof type !== 'string') return cut(JSON.stringify(message));
    const shown = Object.entries(fields).map(
      ([name, value]) => `${name}: ${cut(JSON.stringify(value).replace(UUID, '$1…'), MAX_VALUE)}`,
    );
    return cut(shown.length === 0 ? type : `${type}(${shown.join(', ')})`);
  } catch {
    return `a frame that is not JSON: ${formatBytes(body)}`;
  }
}

export function cut(text: string, max: number = MAX_TEXT): string {
  return text.length > max ? `${text.slice(0, max).replace(/[\ud800-\udbff]$/, '')}…` : text;
}
