import { once } from 'node:events';
import { readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { execa } from 'execa';
import { builtFile } from 'harness/runtime';
import { expect, it, onTestFinished } from 'vitest';
import { withLock } from '../../src/files/lock.ts';
import { scratchFolder } from '../scratch-folder.ts';

/** Starts a process that runs `code` with the exports of lock.ts. */
function start(code) {
  const { outputFiles } = buildSync({
    stdin: {
      contents: `import * as locks from '../../src/files/lock.ts'; ${code}`,
      resolveDir: import.meta.dirname,
    },
    bundle: true,
    write: false,
    platform: 'node',
    packages: 'external',
    define: { 'import.meta.url': JSON.stringify(import.meta.url) },
  });
  const child = execa(process.execPath, ['-e', outputFiles[0].text], {
    cwd: import.meta.dirname,
    reject: false,
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  return child;
}

it('holds a lock exactly as long as its process lives, however old its file looks', async () => {
  const folder = scratchFolder();
  const path = join(folder, 'a.lock');
  const holder = start(`process.umask(0o077);
    locks.withLock(${JSON.stringify(path)}, () => new Promise(() => { console.log('locked'); process.stdin.resume(); }));`);
  await once(holder.stdout, 'data');
  utimesSync(path, 0, 0);
  await expect(withLock(path, () => 'runs')).rejects.toThrow('Another process is using this folder');
  holder.kill('SIGKILL');
  await holder;
  if (process.platform !== 'win32') expect(statSync(path).mode & 0o777).toBe(0o666);
  expect(await withLock(path, () => 'runs')).toBe('runs');
  expect(readdirSync(folder)).toEqual([]);
});

it('releases a lock after an error', async () => {
  const path = join(scratchFolder(), 'a.lock');
  await expect(withLock(path, () => Promise.reject(new Error('failed')))).rejects.toThrow('failed');
  expect(await withLock(path, () => 'runs')).toBe('runs');
});

it('loses no update of processes that take turns', async () => {
  const counter = join(scratchFolder(), 'counter');
  writeFileSync(counter, '0');
  const code = `const fs = require('node:fs'), file = ${JSON.stringify(counter)};
    for (let i = 0; i < 300; i++)
      locks.withLockSync(file + '.lock', () => fs.writeFileSync(file, String(Number(fs.readFileSync(file)) + 1)));`;
  await Promise.all([code, code, code].map(start));
  expect(readFileSync(counter, 'utf8')).toBe('900');
});

it('loads the native module only to lock, and explains a system that lacks it', async () => {
  const folder = scratchFolder();
  const { stdout } = await start(`const Module = require('node:module');
    console.log(Object.keys(require.cache).some((file) => file.includes('fs-native-extensions')));
    Module._extensions['.node'] = () => { throw new Error('No build for this system'); };
    locks.withLock(${JSON.stringify(join(folder, 'a.lock'))}, () => console.log('runs')).catch((error) => console.log(String(error)));`);
  expect(stdout.split('\n')).toEqual([
    'false',
    expect.stringMatching(/^UsageError: Can't lock .* fs-native-extensions doesn't load: ./),
    expect.stringContaining('Alpine'),
    expect.stringContaining('npm ci'),
  ]);
  expect(readdirSync(folder)).toEqual([]);
});

it('locks a file that is open for reading, as Windows requires', async () => {
  const { stdout } = await start(`const library = require('fs-native-extensions');
    library.tryLock = (descriptor) => require('node:fs').readSync(descriptor, Buffer.alloc(1)) === 0;
    console.log(locks.withLockSync(${JSON.stringify(join(scratchFolder(), 'a.lock'))}, () => 'runs'));`);
  expect(stdout).toBe('runs');
});

it('is no package of students', () => {
  const { packages } = JSON.parse(readFileSync(builtFile('students.json'), 'utf8'));
  expect(packages).toEqual(['esbuild', 'ts-morph']);
});
