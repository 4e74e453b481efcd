import { PassThrough, Readable } from 'node:stream';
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

const SCRIPT = '\uFEFFdeposit Åse 5\r\nstop';

it.each([
  ['UTF-8', Buffer.from(SCRIPT)],
  ['UTF-16', Buffer.from(SCRIPT, 'utf16le')],
  ['big-endian UTF-16', Buffer.from(SCRIPT, 'utf16le').swap16()],
])('reads a script in %s with a byte order mark', async (_, bytes) => {
  const input = Readable.from([bytes.subarray(0, 1), bytes.subarray(1)]);
  const terminal = new Terminal(input, new PassThrough(), false);
  for (const line of ['deposit Åse 5', 'stop', undefined]) expect((await terminal.read())?.line).toBe(line);
});
