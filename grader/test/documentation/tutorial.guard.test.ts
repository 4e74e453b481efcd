import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { isPracticeFolder } from '../../src/cli/student/practice.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { writeFile } from '../../src/files/write.ts';
import { cloneOf, command, commandWith, git, writeAssignment } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';

const home = scratchFolder();
const clone = join(home, 'clone');

beforeAll(async () => {
  await writeAssignment(join(home, 'assignment'), [4]);
  await cloneOf(join(home, 'assignment'), clone);
});

/** A block is a whole file if its first line names one, and otherwise goes to the end of the node's class. */
function save(code: string): void {
  const [, name] = /^\/\/ (\S+\.ts)\n/.exec(code) ?? [];
  const path = join(clone, name ?? 'tutorial/practice-node.ts');
  writeFile(path, name === undefined ? readFileSync(path, 'utf8').replace(/\}\n$/, `\n${code}}\n`) : code);
}

/** Types each command once the lines above it have appeared. Real processes print them at any time, and in any order. */
async function typeInto(args: readonly string[], dialog: string): Promise<void> {
  const withoutTime = (line: string): string => line.replace(/^ *[\d.]+ s +/, '');
  const cluster = execa(process.execPath, ['grader/bin/run.mjs', ...args], { cwd: clone, reject: false });
  onTestFinished(() => void cluster.kill());
  const output = cluster[Symbol.asyncIterator]();
  for (const exchange of dialog.split(/^> /m).slice(1)) {
    const [typed, ...shown] = exchange.trimEnd().split('\n');
    cluster.stdin.write(`${typed}\n`);
    const printed: string[] = [];
    for (const _ of shown) printed.push((await output.next()).value ?? '');
    expect(printed.map(withoutTime).sort(), typed).toEqual(shown.map(withoutTime).sort());
  }
  cluster.stdin.end();
  expect(await cluster).toMatchObject({ exitCode: 0, stderr: '' });
}

it('the tutorial prints what it shows in a repository with only Lab 4, and leaves nothing to submit', async () => {
  const page = readFileSync(join(clone, 'docs/for-students/tutorial.md'), 'utf8');
  const blocks = [...page.matchAll(/^```(\w*)\n(.*?)^```$/gms)];
  const exitCodes: unknown[] = [];
  for (const [index, [, language, code = '']] of blocks.entries()) {
    if (language === 'ts') save(code);
    if (language !== '') continue;
    const args = code
      .trim()
      .replace(/^npm run (\w+) --/, '$1')
      .split(' ');
    const shown = blocks[index + 1]?.[2] ?? '';
    if (args.includes('--cluster')) {
      await typeInto(args, shown);
      continue;
    }
    const { stdout, stderr, exitCode } = await commandWith({ BROWSER: 'none' }, clone, ...args);
    exitCodes.push(exitCode);
    if (args.includes('--open')) {
      const picture = readFileSync(join(clone, '.lab/lab4-test-loss.html'), 'utf8');
      expect(stderr).toContain('lab4-test-loss.html');
      expect(picture).toContain('node 2 has not reported 42 points');
    } else expect(`${stdout}${stderr}\n`).toBe(shown);
  }
  expect(exitCodes).toEqual([1, 1, 0]);
  expect(existsSync(join(clone, '.lab/cluster-lab4.html'))).toBe(true);
  expect(await git(clone, 'status', '--porcelain', '--', ':!node_modules')).toBe('');
});

it('a practice node gets no score', async () => {
  const folder = scratchFolder();
  writeFile(join(folder, 'practice-node.ts'), '');
  expect(await command(clone, 'lab4', '--check', '--impl', folder)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('runs only with --test or --cluster'),
  });
});

it('the tutorial names the file that its folder lacks', async () => {
  const folder = join(scratchFolder(), 'tutorial');
  writeFile(join(folder, 'node.ts'), '');
  expect(await command(clone, 'lab4', '--cluster', '--impl', folder)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringMatching(/practice-node\.ts is missing\n.* --test --impl /),
  });
});

it('a submission with a file practice-node.ts stays a submission', () => {
  const folder = scratchFolder();
  for (const name of ['practice-node.ts', 'acceptor.ts']) writeFile(join(folder, name), '');
  expect(isPracticeFolder(folder, readLab(4))).toBe(false);
});
