import type { Chain, Recording } from 'harness/trace';

/** `onPong` begins in line 67, and `onPing` in line 71. */
export const FILES = {
  'node.ts': `class Node {
  onMessage(message) {
    switch (message.type) {
${Array.from({ length: 59 }, (_, i) => `      case 'other${i}': return;`).join('\n')}
      case 'pong':
        return this.onPong(message);
    }
  }
  onPong(pong) {
    if (pong.sum > 2) return;
    this.trust();
  }
  onPing(ping) {
    let sum = 0;
    for (const n of ping.numbers) {
      sum += n;
    }
    this.send({ type: 'pong', sum });
  }
}`,
};

/** A visit of one line. Each value is its name, its text and the visit that made it. */
export const visit = (call: number, line: number, ...values: [string, string, number?][]) => ({
  ...{ call, line, endLine: line },
  values: values.map(([name, text, from]) => ({ name, text, line, from })),
});

/** Of `PINGED`: node 1 adds two numbers in step 3, and node 0 ignores the sum in step 11. */
export const RECORDING: Recording = {
  calls: [
    { step: 3, name: 'Node.onPing', path: 'node.ts', line: 71, endLine: 77 },
    { step: 11, name: 'Node.onMessage', path: 'node.ts', line: 2, endLine: 66 },
    { step: 11, name: 'Node.onPong', path: 'node.ts', line: 67, endLine: 70, caller: 7 },
  ],
  visits: [
    visit(0, 72),
    visit(0, 73, ['n', '1']),
    visit(0, 74, ['sum', '0', 0]),
    visit(0, 73, ['n', '2']),
    visit(0, 74, ['sum', '1', 2]),
    visit(0, 76, ['sum', '3', 4]),
    visit(1, 3, ['message.type', '"pong"', 5]),
    visit(1, 64),
    visit(2, 68, ['pong.sum', '3', 5]),
  ],
  chain: [[8], [4]],
};

const line = { path: 'node.ts', rank: 0 };
export const CHAIN: Chain = [
  {
    text: 'Node 0 stopped here:',
    step: 11,
    lines: [{ ...line, line: 68, code: 'if (pong.sum > 2) return;', values: ['pong.sum = 3'] }],
  },
  { text: '`sum` came from node 1:', step: 3, lines: [{ ...line, line: 74, code: 'sum += n;', values: [] }] },
];
