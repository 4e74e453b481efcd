/** Explains a failed run with sockets: its traffic, and the lines of code behind its end. */
import { type Frame, submissionFrames } from '../load/stack.ts';
import { ProcessDied, StudentError, WaitTimeout } from '../sockets/errors.ts';
import { ERROR_MEANINGS } from '../sockets/wire/error-codes.ts';
import type { WireEvent, WireLog } from '../sockets/wire/log.ts';
import { cut } from '../sockets/wire/payload.ts';
import type { Wire } from '../sockets/wire/records.ts';
import { type Row, trafficOf } from '../sockets/wire/traffic.ts';

const FIRST_ROWS = 10;
const LAST_ROWS = 30;
const MAX_OPEN = 10;

/** A place in the code. `text` continues "in send,". */
interface Site {
  readonly text: string;
  readonly frames: readonly Frame[];
}

/** `error` ended the run, which began at `since`. `message` describes it, and is returned with what the run adds. */
export function explainRun(
  error: unknown,
  message: string,
  log: WireLog,
  since: number,
): { message: string; wire: Wire; sites: readonly Site[] } {
  const events = log.events();
  const rows = trafficOf(events, log, since);
  const wire: Wire = rows.map(({ ends, actor, text }) => ({ ends, actor, text }));
  const omittedCount = wire.length - FIRST_ROWS - LAST_ROWS;
  const thrown =
    error instanceof StudentError ? error.remote : error instanceof ProcessDied ? error.crash : undefined;
  const unhandled = thrown && events.findLast(({ kind }) => kind === 'unhandled');
  const source = cut(unhandled?.text ?? '');
  const cause = unhandled ? `The ${source} has no 'error' listener.` : undefined;
  const facts = [ERROR_MEANINGS.get(thrown?.code), cause].flatMap((fact) => fact ?? []);
  return {
    message: facts.length === 0 ? message : [message.replace(/\.?$/, '.'), ...facts].join(' '),
    wire:
      omittedCount > 1
        ? wire.toSpliced(FIRST_ROWS, omittedCount, { text: `${omittedCount} more lines` })
        : wire,
    sites: thrown
      ? [site('which threw', thrown), site(`which opened the ${source}`, unhandled)]
      : sitesOf(error, events, rows),
  };
}

function sitesOf(error: unknown, events: readonly WireEvent[], rows: readonly Row[]): readonly Site[] {
  if (error instanceof ProcessDied) return [];
  const open = events.filter(({ kind }) => kind === 'open').slice(0, MAX_OPEN);
  if (open.length > 0)
    return open.map((event) => site(`whose ${cut(event.text ?? '')} is still open`, event));
  const misdirected = rows.find(({ isMisdirected }) => isMisdirected)?.event;
  if (misdirected) return [site("which didn't send to the check's port", misdirected)];
  if (events.some(({ kind }) => kind === 'full')) return [];
  const writes = rows.filter(({ event }) => event?.kind === 'writes');
  const unframed = writes.find(({ isUnframed }) => isUnframed)?.event;
  if (unframed) return [site('which wrote no valid frame header', unframed)];
  const { event: last, connection, actor } = rows.findLast(({ event }) => event !== undefined) ?? {};
  if (last === undefined) return [];
  const isTimeout = error instanceof WaitTimeout;
  // In a timeout, repeats only follow from the silence of the other side.
  const repeats = isTimeout ? [] : repeatSites(writes.findLast((row) => row.actor === 0)?.event, events);
  const written = writes.findLast((row) => row.connection === connection);
  const rejected = last.kind === 'closes' && written?.actor !== actor ? written?.event : undefined;
  return [
    ...repeats,
    ...lastSites(last, events, isTimeout),
    ...(rejected ? [site('which sent the last message', rejected)] : []),
  ];
}

/** The rows have no times, so they can't show that a client repeats too early. */
function repeatSites(write: WireEvent | undefined, events: readonly WireEvent[]): readonly Site[] {
  if (write === undefined) return [];
  const earlier = events.findLast(
    ({ kind, source, id, bytes, at }) =>
      kind === 'writes' &&
      source === write.source &&
      id === write.id &&
      bytes === write.bytes &&
      at < write.at,
  );
  if (earlier === undefined) return [];
  return [site(`which sent it again after ${Math.round(write.at - earlier.at)} ms`, write)];
}

/** The code that caused or got the last row. */
function lastSites(last: WireEvent, events: readonly WireEvent[], isTimeout: boolean): readonly Site[] {
  const own = events.filter(({ source }) => source === last.source);
  const ofSocket = own.filter(({ id }) => id === last.id);
  switch (last.kind) {
    case 'closes':
      return [site('which closed the connection', last)];
    case 'loses': {
      const opening = ofSocket.findLast(({ kind }) => kind === 'connects');
      return isTimeout ? [site('which opened the lost connection', opening)] : [];
    }
    case 'connects':
      return [site('which opened the last connection', last)];
    case 'writes':
    case 'sends-datagram':
    case 'response':
      return [site('which sent the last message', last)];
    case 'request': {
      const begun = ofSocket.findLast(({ kind, at }) => kind === 'responds' && at > last.at);
      const handler = own.find(({ kind, text }) => kind === 'reads' && text === 'request');
      return [site(`${begun ? 'which' : 'whose handler'} didn't \`end()\` the response`, begun ?? handler)];
    }
    case 'receives':
    case 'receives-datagram': {
      const listener = ofSocket.findLast(({ kind }) => kind === 'reads');
      return isTimeout ? [site('whose listener got the last message', listener)] : [];
    }
    default:
      return [];
  }
}

function site(text: string, cause: Pick<WireEvent, 'stack'> | undefined): Site {
  return { text, frames: submissionFrames(cause?.stack ?? '') };
}
