/** Merges what each process saw into one conversation. */

import { submissionFrames } from '../../load/stack.ts';
import { formatCount } from '../../node/format-count.ts';
import { connectionKey, type WireEvent, type WireLog } from './log.ts';
import { cut, formatBytes, formatIncomplete, takeFrames } from './payload.ts';
import type { Wire } from './records.ts';

const CHECK = 'the check';
const MAX_DATAGRAM_BYTES = 65_507;
const MAX_PERIOD = 8;
const MIN_TURNS = 3;

/** A row of the wire, with the event that it shows. */
export type Row = Wire[number] & {
  readonly event?: WireEvent;
  readonly connection?: string;
  readonly isUnframed?: boolean;
  /** A datagram for another port than those that the check sent from. */
  readonly isMisdirected?: boolean;
};

/** The events of one socket. */
interface End {
  readonly events: readonly WireEvent[];
  readonly opening: WireEvent;
  readonly connection: string;
}

/** The rows from the time `since`. The check's side is what the processes received from it. */
export function trafficOf(events: readonly WireEvent[], log: WireLog, since: number): readonly Row[] {
  const ends = bySocket(events).flatMap((own, index): End[] => {
    const opening = own.find(({ kind }) => kind === 'connects' || kind === 'accepts');
    if (opening === undefined) return [];
    const { localPort, remotePort } = own.find(({ kind }) => kind === 'connected') ?? opening;
    const key =
      opening.kind === 'accepts'
        ? connectionKey(remotePort, localPort)
        : connectionKey(localPort, remotePort);
    const isKnown = localPort !== undefined && remotePort !== undefined;
    return [{ events: own, opening, connection: isKnown ? (log.relays.get(key) ?? key) : String(index) }];
  });
  const peerOf = ({ opening, connection }: End): string | undefined => {
    if (opening.kind === 'accepts')
      return ends.find((end) => end.connection === connection && end.opening.kind === 'connects')?.opening
        .source.name;
    const port = log.targets.get(opening.remotePort) ?? opening.remotePort;
    return events.find(({ kind, localPort }) => kind === 'listens' && localPort === port)?.source.name;
  };
  const fullAt = events.find(({ kind }) => kind === 'full')?.at;
  const closed = new Set<string | undefined>();
  const rows = [...ends.flatMap((end) => rowsOf(end, peerOf(end))), ...datagramRows(events, since)]
    .sort((a, b) => a.event.at - b.event.at)
    .filter(({ event: { kind, at }, connection }) => {
      // The other side only follows, or hasn't noticed yet.
      if (closed.has(connection)) return false;
      if (kind === 'closes' || kind === 'loses') closed.add(connection);
      return at >= since && at <= (fullAt ?? at);
    });
  const end = fullAt === undefined || rows.length === 0 ? [] : [{ text: 'the rest was too much to record' }];
  return [...foldRepeats(withConnectionNumbers(rows)), ...end];
}

function bySocket(events: readonly WireEvent[]): WireEvent[][] {
  return [...new Set(events.map(({ source }) => source))].flatMap((source) => {
    const sockets: WireEvent[][] = [];
    const current = new Map<number, WireEvent[]>();
    for (const event of events.filter((one) => one.source === source)) {
      // A socket can connect again.
      const own = (event.kind !== 'connects' && current.get(event.id)) || [];
      if (own.push(event) === 1) sockets.push(own);
      current.set(event.id, own);
    }
    return sockets;
  });
}

type EventRow = Row & { readonly event: WireEvent };

/** `peer` is the student's process at the other end, which reports its own actions. */
function rowsOf({ events, opening, connection }: End, peer: string | undefined): EventRow[] {
  const [self, other] = opening.kind === 'connects' ? ([0, 1] as const) : ([1, 0] as const);
  const ends: [string, string] = [peer ?? CHECK, peer ?? CHECK];
  ends[self] = opening.source.name;
  const row = (event: WireEvent, actor: Row['actor'], text: string): EventRow => ({
    ends,
    actor,
    text,
    event,
    connection,
  });
  const all = (kind: WireEvent['kind']): WireEvent[] => events.filter((event) => event.kind === kind);
  const closings = all('closes').map((event) => row(event, self, 'closes the connection'));
  if (all('request').length > 0) {
    const responses = all('response').map((event, i, list) => {
      const parts = all('responds').filter(({ at }) => at > (list[i - 1]?.at ?? 0) && at < event.at);
      const body = Buffer.concat([...parts, event].map(bytesOf)).subarray(0, event.maxBytes);
      return row(event, self, `${cut(event.text ?? '')} ${formatBytes(body)}`);
    });
    return [
      ...all('request').map((event) => row(event, other, cut(event.text ?? ''))),
      ...responses,
      // Node itself closes the connection after each response.
      ...closings.filter(({ event }) => submissionFrames(event.stack ?? '').length > 0),
    ];
  }
  const stream = (pieces: readonly WireEvent[], actor: Row['actor']): EventRow[] => {
    let unread: Buffer = Buffer.alloc(0);
    return pieces.flatMap((event) => {
      const { texts, rest, isUnframed } = takeFrames(Buffer.concat([unread, bytesOf(event)]));
      unread = rest;
      const left = event === pieces.at(-1) && rest.length > 0 ? [formatIncomplete(rest)] : [];
      return [...texts, ...left].map((text) => ({ ...row(event, actor, text), isUnframed }));
    });
  };
  const isConnected = self === 1 || all('connected').length > 0;
  return [
    ...(self === 0 || peer === undefined
      ? [row(opening, 0, isConnected ? 'connects' : 'tries to connect')]
      : []),
    ...(isConnected ? stream(all('writes'), self) : []),
    ...(peer === undefined ? stream(all('receives'), other) : []),
    ...closings,
    ...all('loses').map((event) =>
      event.text === undefined && peer === undefined
        ? row(event, other, 'closes the connection')
        : row(event, undefined, `the connection ${event.text ? `fails (${cut(event.text)})` : 'ends'}`),
    ),
  ];
}

/** Tells connections apart if the same two ends have several at a time. HTTP has one for each request. */
function withConnectionNumbers(rows: readonly EventRow[]): readonly Row[] {
  if (rows.some(({ event }) => event.kind === 'request')) return rows;
  const links = new Map<string, { numbers: Map<string, number>; open: Set<string>; hasSeveral: boolean }>();
  for (const { ends, connection, event } of rows) {
    if (connection === undefined) continue;
    const link = links.get(String(ends)) ?? { numbers: new Map(), open: new Set(), hasSeveral: false };
    links.set(String(ends), link);
    if (!link.numbers.has(connection)) link.numbers.set(connection, link.numbers.size + 1);
    link.hasSeveral ||= link.open.add(connection).size > 1;
    if (event.kind === 'closes' || event.kind === 'loses') link.open.delete(connection);
  }
  return rows.map((row) => {
    const link = links.get(String(row.ends));
    const number = link?.hasSeveral && link.numbers.get(row.connection ?? '');
    return number ? { ...row, text: `connection ${number}: ${row.text}` } : row;
  });
}

function datagramRows(events: readonly WireEvent[], since: number): EventRow[] {
  const received = events.filter(({ kind }) => kind === 'receives-datagram');
  const owners = new Map(received.map(({ localPort, source }) => [localPort, source.name]));
  // A datagram from a student's process has its row where it was sent.
  const requests = received.filter(({ remotePort }) => !owners.has(remotePort));
  const everAsked = new Set(requests.map(({ remotePort }) => remotePort));
  const clients = [...new Set(requests.filter(({ at }) => at >= since).map(({ remotePort }) => remotePort))];
  const nameOf = (port: number | undefined): string => {
    if (clients.includes(port)) return clients.length === 1 ? CHECK : `client ${clients.indexOf(port) + 1}`;
    if (everAsked.has(port)) return 'an earlier client';
    return owners.get(port) ?? (port === undefined ? 'its peer' : `port ${port}`);
  };
  const row = (event: WireEvent, actor: Row['actor']): EventRow => {
    const peer = nameOf(event.remotePort);
    const { name } = event.source;
    return {
      ends: [peer === name ? 'its own port' : peer, name],
      actor,
      text: formatBytes(bytesOf(event)),
      event,
    };
  };
  const answers = events
    .filter(({ kind }) => kind === 'sends-datagram')
    .map((event) => ({
      ...row(event, bytesOf(event).length > MAX_DATAGRAM_BYTES ? undefined : 1),
      isMisdirected: clients.length > 0 && event.remotePort !== undefined && !everAsked.has(event.remotePort),
    }));
  return [...requests.map((event) => row(event, 0)), ...answers];
}

function bytesOf({ bytes = '' }: WireEvent): Buffer {
  return Buffer.from(bytes, 'base64');
}

/** Shows one turn of rows that repeat, and counts the others. */
function foldRepeats(rows: readonly Row[]): readonly Row[] {
  const keys = rows.map(({ ends, actor, text }) => JSON.stringify([ends, actor, text]));
  const turnsAt = (start: number, period: number): number => {
    let end = start + period;
    while (end < keys.length && keys[end] === keys[end - period]) end++;
    return Math.floor((end - start) / period);
  };
  const periods = Array.from({ length: MAX_PERIOD }, (_, i) => i + 1);
  const folded: Row[] = [];
  for (let at = 0; at < rows.length; ) {
    const period = periods.find((one) => turnsAt(at, one) >= MIN_TURNS);
    if (period === undefined) folded.push(...rows.slice(at, ++at));
    else {
      const turns = turnsAt(at, period);
      const subject = period === 1 ? 'this repeats' : `the last ${period} lines repeat`;
      at += turns * period;
      folded.push(...rows.slice(at - period, at), {
        text: `${subject} ${formatCount(turns - 1, 'more time')}`,
      });
    }
  }
  return folded;
}
