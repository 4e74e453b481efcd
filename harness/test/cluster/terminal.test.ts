import { PassThrough } from 'node:stream';
import { expect, it, vi } from 'vitest';
import { Terminal } from '../../src/cluster/terminal.ts';

const UP = '\x1b[A';
const CTRL_C = '\x03';

it('recalls a line, and lets Ctrl+C cancel a command, then a line, then the console', async () => {
  vi.stubEnv('TERM', 'xterm');
  const keys = new PassThrough();
  const terminal = new Terminal(keys, new PassThrough().resume(), true);
  const type = (text: string) => {
    const next = terminal.read();
    keys.write(text);
    return next;
  };
  await type('wait 5\r');
  const recalled = await type(`${UP}\r`);
  expect(recalled?.line).toBe('wait 5');
  await new Promise((aborted) => {
    recalled?.signal.addEventListener('abort', aborted);
    keys.write(CTRL_C);
  });
  expect((await type(`kil${CTRL_C}status\r`))?.line).toBe('status');
  expect(await type(CTRL_C)).toBeUndefined();
});
