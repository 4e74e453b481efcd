/** `--cluster --load` in Lab 7. A busy machine can add retries and their work, so the tests demand only what it can't change. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { CostReport } from 'harness/runtime';
import { expect, it } from 'vitest';
import { readPages, root } from '../../documentation/pages.ts';
import { blocksIn, isShownAs } from '../../documentation/shown-output.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { copySolution, replaceIn } from '../submissions.ts';

async function measure(...args: string[]) {
  const home = scratchFolder();
  const program = join(root, 'grader', 'bin', 'run.mjs');
  const { stdout, stderr, exitCode } = await execa(
    process.execPath,
    [program, 'lab7', '--cluster', '--load', ...args],
    {
      cwd: home,
      reject: false,
    },
  );
  return { stdout, stderr, exitCode, output: join(home, '.lab', 'load-lab7') };
}

const withoutFigures = (text: string): string => text.replace(/\d+\.\d/g, 'N');

it('shows that a second shard costs syncs, and that conflicts cost aborts', async () => {
  const { stdout, stderr, exitCode, output } = await measure('--solution');
  expect(exitCode, stderr).toBe(0);
  const { workloads } = CostReport.parse(JSON.parse(readFileSync(`${output}.json`, 'utf8')));
  const [oneShard, twoShards, , sameAccounts] = workloads.map(({ counts }) => counts);
  // The coordinator syncs twice, and so does each shard. The syncs of the last commit may come too late to be counted.
  expect(oneShard.syncs).toBeGreaterThan(3.8);
  expect(twoShards.syncs).toBeGreaterThan(5.8);
  expect(twoShards.messages).toBeGreaterThan(5.8);
  expect(sameAccounts.aborts).toBeGreaterThan(0);
  expect(sameAccounts.retries).toBeGreaterThan(0);
  expect(sameAccounts.syncs).toBeGreaterThan(6);
  expect(readFileSync(`${output}.html`, 'utf8')).toMatch(
    /what one transfer costs.*3 clients, same accounts/s,
  );

  const [handout] = readPages('labs/lab7-transactions/README.md');
  const shown = blocksIn(handout.text).find(({ code }) => code.includes('answers/s')).code;
  expect(isShownAs(withoutFigures(shown), withoutFigures(stdout)), stdout).toBe(true);
});

it('stops at the first error of the starter code, and names its line and the next command', async () => {
  const { stderr, exitCode, output } = await measure('--impl', join(root, 'skeletons', 'lab7-transactions'));
  expect(stderr).toMatch(/node \d is down: the constructor threw NotImplemented.*server\.ts:\d+/);
  expect(stderr).toMatch(/Check yours first: .* --check/);
  expect(exitCode).toBe(1);
  expect(existsSync(`${output}.json`)).toBe(false);
});

it('names a transfer that gets no answer', async () => {
  const folder = copySolution(scratchFolder(), 7);
  replaceIn(folder, 'server.ts', 'this.coordinator.begin(request)', 'return');
  const { stderr, exitCode } = await measure('--impl', folder);
  expect(stderr).toMatch(/"1 client, one shard"\.\nNo answer after 30 retries: transfer.*ann.*amy/);
  expect(exitCode).toBe(1);
});
