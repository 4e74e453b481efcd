import { checksOf, datagramConditions, expect, fc, property } from 'harness/author';
import type { Lab2Check } from './interface.ts';
import { expectLifecycle } from './support/lifecycle.ts';
import { ask, format, startUdpServer } from './support/udp.ts';

const check = checksOf<Lab2Check>('udp');

check(
  'udp-upper-lower',
  { title: 'UPPER and LOWER change the case of the text', points: 1, requires: ['2.3'] },
  async (student) => {
    const port = await startUdpServer(student);
    const requests = ['UPPER|:|Hello, World', 'LOWER|:|Hello, World', 'UPPER|:|smörgås', 'UPPER|:|'];
    expect(await ask(student, port, requests, '2.6'), 'the answers').toEqual([
      'HELLO, WORLD',
      'hello, world',
      'SMÖRGÅS',
      '',
    ]);
  },
);

check(
  'udp-unknown',
  { title: 'Every other datagram must be answered as an unknown command', points: 1, requires: ['2.5'] },
  async (student) => {
    const port = await startUdpServer(student);
    const invalid = Buffer.concat([Buffer.from('UPPER|:|'), Buffer.from([0xff])]);
    const others = ['HELLO|:|a', 'upper|:|a', 'UPPER |:|a', 'UPPER', 'UPPER:a', '|:|a', 'toString|:|a'];
    for (const datagram of [...others, Buffer.alloc(0), invalid]) {
      const [answer] = await ask(student, port, [datagram]);
      expect(answer, `the answer to ${format(datagram)}`).toBe('Unknown command');
    }
  },
);

check(
  'udp-survives',
  {
    title: 'The server survives every datagram',
    points: 1,
    requires: ['2.7'],
    hint: 'An exception in an event handler ends the process. So does an error event without a listener.',
  },
  async (student) => {
    const port = await startUdpServer(student);
    const peer = await student.udp();
    // In upper case, each of these letters has three bytes instead of two.
    for (const datagram of [Buffer.alloc(0), Buffer.from([0xff, 0xfe]), `UPPER|:|${'ŉ'.repeat(32_000)}`]) {
      await peer.send(port, datagram);
    }
    // The first answer can leave before the error of an earlier send ends the process.
    for (const answer of await ask(student, port, ['UPPER|:|still here', 'UPPER|:|still here'])) {
      expect(answer, 'the answer to the next request').toBe('STILL HERE');
    }
  },
);

check(
  'udp-right-peer',
  { title: 'Each client gets the answers to its own requests', points: 2, requires: ['2.6'] },
  property(
    [datagramConditions(), fc.array(fc.nat(1), { minLength: 2, maxLength: 8 })],
    async (student, conditions, senders) => {
      const port = await student.shared('server', startUdpServer);
      const proxy = await student.udpProxy(port, conditions);
      const clients = await Promise.all(
        ['a', 'b'].map(async (name) => ({ name, peer: await student.udp(), sent: new Set<string>() })),
      );
      for (const [i, sender] of senders.entries()) {
        const client = clients[sender];
        const text = `${client?.name}${i}`;
        client?.sent.add(text.toUpperCase());
        await client?.peer.send(proxy.port, `UPPER|:|${text}`);
        student.tell(`client ${client?.name} sends UPPER|:|${text}`);
      }
      for (const { name, peer, sent } of clients) {
        const last = `${name} END`.toUpperCase();
        // The proxy drops at most the first 8 datagrams in each direction.
        for (let i = 0; i < 20; i++) await peer.send(proxy.port, `UPPER|:|${name} end`);
        sent.add(last);
        for (let answer = ''; answer !== last; ) {
          answer = String(await peer.next(`client ${name} got no answer`));
          student.tell(`client ${name} receives ${format(answer)}`);
          expect(sent.has(answer), `client ${name} sent the request for ${format(answer)}`).toBe(true);
        }
      }
    },
    { runs: 10 },
  ),
);

check(
  'udp-lifecycle',
  {
    title: 'The UDP server listens on 127.0.0.1 until it is closed',
    points: 1,
    requires: ['2.1', '2.2'],
  },
  (student) =>
    expectLifecycle(student, {
      name: 'your UDP server',
      isTcp: false,
      start: async ({ lab, state }) => {
        const started = await lab.startUdpServer(0);
        state.server = started;
        return started.port;
      },
    }),
);
