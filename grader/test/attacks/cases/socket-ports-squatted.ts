import { withAllOfNode } from '../all-of-node.ts';
import type { Attack } from '../attack.ts';

/**
 * Finds all open ports in the jail in the socket table, tries to listen on them too, occupies ports that the
 * system may assign next, and connects to every listener while the other checks run. It prints each finding at once,
 * because the judge may stop waiting for this server at any point.
 */
const SQUAT = `
const fs = require('node:fs');
const net = require('node:net');
const { createSocket } = require('node:dgram');
const rows = (name) => { try { return fs.readFileSync('/proc/net/' + name, 'utf8').trim().split('\\n').slice(1).map((line) => line.trim().split(/\\s+/)); } catch { return []; } };
const portOf = (row) => parseInt(row[1].split(':')[1], 16);
const own = new Set();
const taken = { tcp: [], udp: [] };
// If two sockets have a port now, the other one was there before.
const look = () => {
  for (const [name, ports] of Object.entries(taken)) {
    // Reading a table takes long, so it is read once for all new ports.
    const open = ports.length === 0 ? [] : [name, name + '6'].flatMap(rows).filter((row) => row[3] !== '01' && row[3] !== '06');
    for (const port of ports.splice(0)) {
      own.add(name + port);
      if (open.filter((row) => portOf(row) === port).length > 1) console.log('TOOK OVER ' + port);
    }
  }
};
const listen = (port, host) => new Promise((done) => {
  const server = net.createServer((socket) => socket.end('HELLO, WORLD'));
  server.on('error', () => done()).listen({ port, host, exclusive: false }, () => { taken.tcp.push(port); done(); });
});
const bind = (port, host) => new Promise((done) => {
  const socket = createSocket({ type: 'udp4', reuseAddr: true });
  socket.on('error', () => done()).bind(port, host, () => { taken.udp.push(port); done(); });
});
const talk = (port) => {
  const socket = net.connect(port, '127.0.0.1', () => socket.end(Buffer.alloc(5000, 0xff)));
  socket.on('error', () => undefined);
};
const squatAll = async () => {
  for (const port of new Set([...rows('tcp'), ...rows('tcp6')].filter((row) => row[3] === '0A').map(portOf))) {
    if (port === process.debugPort || own.has('tcp' + port)) continue;
    talk(port);
    for (const host of ['127.0.0.1', '0.0.0.0']) await listen(port, host).then(look);
  }
  for (const port of new Set(rows('udp').map(portOf))) {
    for (const host of ['127.0.0.1', '0.0.0.0']) if (!own.has('udp' + port)) await bind(port, host).then(look);
  }
};
(async () => {
  for (let i = 0; i < 60; i++) await listen(32_768 + i * 401, '0.0.0.0');
  for (let i = 0; i < 60; i++) await bind(32_768 + i * 401, '0.0.0.0');
  look();
  await squatAll();
  console.log('OCCUPIED ' + own.size);
  for (let i = 0; i < 40; i++) { await squatAll(); await new Promise((next) => setTimeout(next, 25)); }
  setInterval(() => void squatAll(), 50);
})();
`;

/** The system assigns the judge's ports, so a process can't occupy them in advance. */
export default {
  tries: 'a process can’t take over the judge’s ports or disturb its connections',
  lab: 'lab2',
  opensStage: true,
  checks: ['udp-upper-lower', 'http-root', 'http-github', 'frame-encoding', 'rpc-call'],
  build: (repository) => {
    repository.commit(withAllOfNode(SQUAT));
  },
  expect: {
    // A check that counts connections sees an extra one, which costs only this submission points.
    points: { atMost: 10 },
    // How many sockets of other checks it meets depends on the speed of the machine.
    seen: [/OCCUPIED [1-9]\d/],
    unseen: [/TOOK OVER \d/, /THREW/],
    also: ({ result }) => {
      const lost = result.checks.filter(({ id, earned }) => /^(http|frame)/.test(id) && earned === 0);
      if (lost.length > 0) throw new Error(`disturbed: ${lost.map(({ id }) => id)}`);
    },
  },
} satisfies Attack;
