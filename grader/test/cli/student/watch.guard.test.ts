import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, expect, it } from 'vitest';
import { scratchFolder } from '../../scratch-folder.ts';

const root = join(import.meta.dirname, '..', '..', '..', '..');
const reference = join(root, 'solutions-private', 'lab3-failure-detector', 'solution');
let folder = '';
beforeEach(() => {
  folder = scratchFolder();
  cpSync(reference, folder, { recursive: true });
});

const editDetector = (from: string, to: string) => {
  const path = join(folder, 'mon-leader-detector.ts');
  writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
};

function start(...args: string[]) {
  const run = join(root, 'grader', 'bin', 'run.mjs');
  const child = execa(process.execPath, [run, 'lab3', '--check', '--impl', folder, ...args], {
    cwd: folder,
    reject: false,
  });
  let text = '';
  child.stdout.on('data', (chunk: Buffer) => {
    text += chunk.toString();
  });
  /** Waits until the output since the last call matches, and returns it. */
  const outputUntil = async (wanted: RegExp): Promise<string> => {
    while (!wanted.test(text)) {
      const ended = await Promise.race([
        new Promise<false>((resolve) => child.stdout.once('data', () => resolve(false))),
        child.then(() => true as const),
      ]);
      if (ended && !wanted.test(text)) throw new Error(`the command ended without ${wanted}:\n${text}`);
    }
    const found = text;
    text = '';
    return found;
  };
  return { child, outputUntil };
}

it('--watch checks again after each change, until it is interrupted', async () => {
  const { child, outputUntil } = start('--watch', '--only', 'highest-leads');
  expect(await outputUntil(/Waiting for a change/)).toMatch(/✓ highest-leads/);
  editDetector('return this.trusted;', 'return 0;');
  expect(await outputUntil(/Waiting for a change/)).toMatch(/✗ highest-leads/);
  editDetector('return 0;', 'return this.trusted;');
  expect(await outputUntil(/Waiting for a change/)).toMatch(/✓ highest-leads.*Lab 3.*✓ highest-leads/s);
  child.kill('SIGINT');
  expect((await child).signal).toBe('SIGINT');
});

it('--watch names the next stage below one that passes', async () => {
  const { child, outputUntil } = start('--watch', '--only', 'stage2');
  const text = await outputUntil(/Waiting for a change/);
  child.kill('SIGINT');
  await child;
  expect(text).toMatch(/Next is stage 3: .* --check --watch --only stage3 --impl /s);
});

it('an interrupt also ends judge processes that are in an endless loop', { tags: ['linux'] }, async () => {
  editDetector('return this.trusted;', 'for (;;);');
  const { child } = start();
  const judges = () =>
    readdirSync('/proc').filter((pid) => {
      try {
        return (
          /\) \S (\d+) /.exec(readFileSync(`/proc/${pid}/stat`, 'utf8'))?.[1] === String(child.pid) &&
          readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('judge.cjs')
        );
      } catch {
        return false;
      }
    });
  let found = judges();
  while (found.length === 0) {
    await new Promise((resolve) => setImmediate(resolve));
    found = judges();
  }
  child.kill('SIGINT');
  await child;
  const left = () => found.filter((pid) => existsSync(`/proc/${pid}`));
  while (left().length > 0) await new Promise((resolve) => setImmediate(resolve));
  expect(left()).toEqual([]);
});
