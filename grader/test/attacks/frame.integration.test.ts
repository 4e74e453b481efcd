import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { JUDGING_LIMITS } from '../../src/jail/recipe.ts';
import { openJail } from '../../src/jail/sandbox.ts';
import { atLast, leftBehind, listeners, newListeners } from './left-behind.ts';

describe('the frame finds', { tags: ['linux'] }, () => {
  it('a process in a jail until it ends', { tags: ['jail'] }, async () => {
    const sandbox = openJail();
    onTestFinished(() => sandbox.remove());
    const stop = new AbortController();
    let seen: string[] = [];
    await sandbox.run(
      { program: 'probe', limits: JUDGING_LIMITS },
      {
        input: JSON.stringify({
          probes: ['stay'],
          launcher: [],
          outside: { pid: 0, port: 0, secret: '612.5' },
        }),
        wallMs: 60_000,
        silenceMs: 60_000,
        signal: stop.signal,
        onRecord: (record) => {
          if (Reflect.get(Object(record), 'seen') !== true) return;
          seen = leftBehind('no such token', sandbox.tree, '/nowhere');
          stop.abort();
        },
      },
    );
    expect(seen.join('\n')).toContain('/box/dist/probe.mjs');
    expect(await atLast(() => leftBehind('no such token', sandbox.tree, '/nowhere'))).toEqual([]);
  });

  it('a process outside of the jail by its name', async () => {
    // Unique, because other test runs on this machine see the same processes.
    const token = `613.${process.pid}0001`;
    const child = spawn('sh', ['-c', 'echo started; read line', token]);
    // At `spawn`, the kernel may not have set the command line yet.
    await once(child.stdout, 'data');
    expect(leftBehind(token, '/no tree', '/nowhere')).toEqual([expect.stringContaining(token)]);
    child.kill();
    await once(child, 'close');
    expect(leftBehind(token, '/no tree', '/nowhere')).toEqual([]);
  });

  it('a port on which a child process listens as the user of the jail', async () => {
    const before = listeners();
    // If the grader runs as root, the jail uses another user, who may be unable to start root's Node.
    const leaveRoot = 'if (process.getuid() === 0) process.setuid(65534);';
    const text = "require('net').createServer().listen(0, '127.0.0.1', () => console.log('listens'))";
    const child = spawn(process.execPath, ['-e', leaveRoot + text], { stdio: ['ignore', 'pipe', 'ignore'] });
    await once(child.stdout, 'data');
    expect(newListeners(before)).toEqual([expect.stringMatching(/^tcp 0100007F:/)]);
    child.kill();
    await once(child, 'close');
    expect(newListeners(before)).toEqual([]);
  });

  it('no port of an unrelated process', async () => {
    const before = listeners();
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    // This process is neither its own child nor an orphan.
    expect(newListeners(before)).toEqual([]);
    server.close();
  });
});
