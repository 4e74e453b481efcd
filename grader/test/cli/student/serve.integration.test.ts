import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, it } from 'vitest';

it('runs a server of the submission until Ctrl+C', async () => {
  const program = join(import.meta.dirname, '..', '..', '..', 'bin', 'run.mjs');
  const child = spawn(process.execPath, [program, 'lab2', '--serve', 'http', '0', '--solution']);
  try {
    const [line] = await once(child.stdout.setEncoding('utf8'), 'data');
    const port = /port (\d+)/.exec(line)?.[1];
    const response = await fetch(`http://127.0.0.1:${port}/counter`);
    expect(await response.text()).toBe('counter: 1\n');
  } finally {
    child.kill('SIGINT');
  }
  expect(await once(child, 'exit')).toEqual([0, null]);
});
