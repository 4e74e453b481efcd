// @module-tag linux
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';
import { usageOf } from '../../src/jail/process-usage.ts';

it('adds up the memory and processor time of a process and its descendants', async () => {
  const work = 'const all = Buffer.alloc(1e8, 1); for (let i = 0; i < 1e8; i++); console.log(all.length);';
  const code = `require('node:child_process').spawn(process.execPath, ['-e', ${JSON.stringify(`${work} setInterval(() => {}, 1e6);`)}], { stdio: 'inherit' });`;
  const child = spawn(process.execPath, ['-e', code], {
    stdio: ['ignore', 'pipe', 'inherit'],
    detached: true,
  });
  try {
    await once(child.stdout, 'data');
    const { cpuMs, bytes } = usageOf(child.pid ?? -1);
    expect(bytes).toBeGreaterThan(1e8);
    expect(cpuMs).toBeGreaterThan(0);
  } finally {
    process.kill(-(child.pid ?? 0), 'SIGKILL');
  }
});
