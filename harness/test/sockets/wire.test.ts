import fc from 'fast-check';
import { expect, it } from 'vitest';
import { explainRun } from '../../src/judge/explain-sockets.ts';
import { WaitTimeout } from '../../src/sockets/errors.ts';
import { connectionKey, WireLog } from '../../src/sockets/wire/log.ts';

const [a, b] = [{ name: 'node 0' }, { name: 'node 1' }];
const frame = (text) => Buffer.concat([Buffer.from([0, 0, 0, Buffer.byteLength(text)]), Buffer.from(text)]);
const data = (bytes) => ({ bytes: bytes.toString('base64') });
const ACCEPTS = [b, 'accepts', { localPort: 20, remotePort: 31 }];

function explained(events, log = new WireLog(), error = new WaitTimeout()) {
  for (const [at, [source, kind, details]] of events.entries())
    log.add(source, JSON.stringify({ kind, at, id: 1, ...details }));
  const { wire, sites } = explainRun(error, '', log, 0);
  return { rows: wire.map(({ ends, actor, text }) => `${ends?.[actor] ?? '-'}: ${text}`), sites };
}

it('shows the same frames however the stream is split', () => {
  const stream = Buffer.concat([frame('{"type":"a","b":"é"}'), frame('{'), frame('1234').subarray(0, 6)]);
  const holds = fc.property(fc.array(fc.nat(stream.length)), (cuts) => {
    const starts = [0, ...cuts].sort((x, y) => x - y);
    const pieces = starts.map((start, i) => [b, 'receives', data(stream.subarray(start, starts[i + 1]))]);
    expect(explained([ACCEPTS, ...pieces]).rows).toEqual([
      'the check: connects',
      'the check: a(b: "é")',
      'the check: a frame that is not JSON: "{"',
      'the check: an incomplete frame: 2 of 4 bytes',
    ]);
  });
  fc.assert(holds, { seed: 1 });
});

it('shows a connection through a proxy once, with the side that closed it first', () => {
  const log = new WireLog();
  log.targets.set(30, 20);
  log.relays.set(connectionKey(31, 20), connectionKey(10, 30));
  const events = [
    [b, 'listens', { id: 2, localPort: 20 }],
    [a, 'connects', { remotePort: 30 }],
    [a, 'connected', { localPort: 10, remotePort: 30 }],
    ACCEPTS,
    [a, 'writes', data(frame('1'))],
    [b, 'receives', data(frame('1'))],
    [b, 'closes', { stack: '    at f (submission.js:7:1)' }],
    [a, 'loses'],
    [a, 'closes'],
  ];
  expect(explained(events, log)).toMatchObject({
    rows: ['node 0: connects', 'node 0: 1', 'node 1: closes the connection'],
    sites: [
      { text: 'which closed the connection', frames: [{ line: 7 }] },
      { text: 'which sent the last message' },
    ],
  });
});

it.each([
  [
    'unframed data',
    [
      [a, 'writes', data(Buffer.from('{"a":1}'))],
      [a, 'closes'],
    ],
    undefined,
    /no valid frame header/,
  ],
  ['a repeat', Array(2).fill([a, 'writes', data(frame('1'))]), new Error(), /again after 1 ms/],
  ['a reset', [[a, 'loses', { text: 'ECONNRESET' }]], undefined, /opened the lost connection/],
])('explains %s', (_what, events, error, text) => {
  const { sites } = explained([[a, 'connects'], [a, 'connected'], ...events], undefined, error);
  expect(sites.map((site) => site.text).join()).toMatch(text);
});

it('numbers connections that are open at the same time', () => {
  const opens = (id) => [
    [a, 'connects', { id }],
    [a, 'connected', { id }],
  ];
  expect(explained([...opens(1), ...opens(2), [a, 'writes', data(frame('7'))]]).rows).toEqual([
    'node 0: connection 1: connects',
    'node 0: connection 2: connects',
    'node 0: connection 1: 7',
  ]);
  expect(explained([...opens(1), [a, 'closes'], ...opens(2)]).rows.at(-1)).toBe('node 0: connects');
});

it('shows the real sender and receiver of each datagram', () => {
  const log = new WireLog();
  const gets = (remotePort) => [b, 'receives-datagram', { localPort: 20, remotePort }];
  const sends = (remotePort) => [b, 'sends-datagram', { remotePort }];
  const { sites } = explained([gets(31), gets(32), sends(31), sends(20), gets(20), sends(99)], log);
  expect(explainRun(new Error(), '', log, 0).wire.map(({ ends, actor }) => [ends[0], actor])).toEqual([
    ['client 1', 0],
    ['client 2', 0],
    ['client 1', 1],
    ['its own port', 1],
    ['port 99', 1],
  ]);
  expect(sites).toMatchObject([{ text: "which didn't send to the check's port" }]);
});

it('counts repeats, and names no line if the end was not recorded', () => {
  const writes = Array(5).fill([b, 'writes', data(frame('1'))]);
  expect(explained([ACCEPTS, ...writes, [b, 'unknown'], [b, 'full']])).toEqual({
    rows: [
      'the check: connects',
      'node 1: 1',
      '-: this repeats 4 more times',
      '-: the rest was too much to record',
    ],
    sites: [],
  });
});

it('knows of silence only after activity, and while traffic is recorded', () => {
  const log = new WireLog();
  expect(log.isSilentFor(0)).toBe(false);
  log.touch();
  expect([log.isSilentFor(0), log.isSilentFor(Number.POSITIVE_INFINITY)]).toEqual([true, false]);
  explained([[a, 'full']], log);
  expect(log.isSilentFor(0)).toBe(false);
});

it('keeps no more from a process than its tap would report', () => {
  const log = new WireLog();
  const large = [b, 'writes', data(Buffer.alloc(256 * 1024))];
  explained([...Array(7000).fill([a, 'unhandled']), large, large, large], log);
  const sources = log.events().map(({ source }) => source);
  expect([a, b].map((one) => sources.filter((source) => source === one).length)).toEqual([6000, 2]);
});
