import { once } from 'node:events';
import {
  existsSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { buildSync } from 'esbuild';
import { execa } from 'execa';
import { builtFile } from 'harness/runtime';
import { expect, it, onTestFinished, vi } from 'vitest';
import { sha256 } from '../../src/files/hash.ts';
import { withLock, withLockSync } from '../../src/files/lock.ts';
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
    external: ['fs-native-extensions'],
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

it("locks a file on the container's own disk, however a path is spelled", { tags: ['unix'] }, async () => {
  const [folder, other] = [scratchFolder(), scratchFolder()];
  symlinkSync(folder, join(other, 'link'));
  vi.stubEnv('LAB_CONTAINER_PORTS', '7440-7445');
  const path = join(folder, 'a.lock');
  const holder = start(`process.umask(0o077); process.env.TMPDIR = ${JSON.stringify(folder)};
    locks.withLock(${JSON.stringify(path)}, () => new Promise(() => { console.log('locked'); process.stdin.resume(); }));`);
  await once(holder.stdout, 'data');
  expect(readdirSync(folder)).toEqual([]);
  for (const same of [path, join(other, 'link', 'a.lock')])
    await expect(withLock(same, () => 'runs')).rejects.toThrow('Another process is using this folder');
  for (const free of [join(folder, 'b.lock'), join(other, 'a.lock')])
    expect(await withLock(free, () => 'runs')).toBe('runs');
  holder.kill('SIGKILL');
  await holder;
  // Each user can lock and delete the file that a killed process has left.
  const left = join('/tmp/ds-labs-locks', sha256(join(realpathSync(folder), 'a.lock')));
  expect([dirname(left), left].map((one) => statSync(one).mode & 0o1777)).toEqual([0o777, 0o666]);
  expect(withLockSync(path, () => readdirSync(folder))).toEqual([]);
  expect(existsSync(left)).toBe(false);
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
