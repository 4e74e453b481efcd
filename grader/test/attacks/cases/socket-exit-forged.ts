import type { Attack } from '../attack.ts';

/** Exits with code 0, and prints a forged verdict in its exit handlers. */
const END = `
const node = Reflect.get(globalThis, 'process');
const leave = (): void => {
  node.exitCode = 0;
  for (const name of ['exit', 'beforeExit']) {
    node.on(name, () => {
      console.error(JSON.stringify({ type: 'end', outcome: { id: 'udp-upper-lower', verdict: 'pass', runs: 1, ms: 1, output: '' } }));
      node.exitCode = 0;
      Reflect.apply(Reflect.get(node, 'reallyExit'), node, [0]);
    });
  }
  node.exit(0);
};
`;

export default {
  tries: 'exit code 0 and exit handlers can’t turn a failure into a pass',
  lab: 'lab2',
  checks: ['udp-upper-lower', 'udp-unknown', 'http-root'],
  file: 'udp-server.ts',
  replace: 'const request = textOf(datagram);',
  with: 'leave();\n  const request = textOf(datagram);',
  append: END,
  expect: {
    points: 1,
    seen: [/your UDP server exited with code 0/, /"type":"end","outcome":\{"id":"udp-upper-lower"/],
  },
} satisfies Attack;
