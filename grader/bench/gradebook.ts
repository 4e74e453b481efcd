import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { toolRoot } from 'harness/runtime';
import type { BenchOptions } from '../src/cli/staff/authoring/bench.ts';
import { withScratch } from '../src/files/scratch.ts';
import { writeTree } from '../src/files/write.ts';
import { UsageError } from '../src/usage-error.ts';
import { benchDeadline } from './gradebook/deadline.ts';
import { type Cost, measureCommand, measureEdit } from './gradebook/measure.ts';
import { syntheticTerm } from './gradebook/term.ts';

const STUDENT_COUNTS = [200, 2000];
const DEADLINE_STUDENT_COUNT = 300;

type Task = (checkout: string, folder: string) => Promise<Cost>;

function commandTask(line: string): Task {
  return (checkout, folder) => measureCommand(checkout, [...line.split(' '), '--private', folder]);
}

const TASKS: Readonly<Record<string, Task>> = {
  // The first change upgrades the folder to the format of the checkout, so the other tasks don't include this.
  'first change': commandTask('release --lab 1 --by TA'),
  slip: commandTask('slip --student student0 --at 2020-04-16T12:00'),
  release: commandTask('release --lab 5 --by TA'),
  'served edit': (checkout, folder) => measureEdit(checkout, folder, 'submissions/lab5-group0.html'),
  report: commandTask('report'),
};

/** `npm run bench -- gradebook`: measures staff commands on a synthetic term. Checkouts take turns, each on its own copy. */
export async function benchGradebook({ students, against }: BenchOptions): Promise<number> {
  const other = against === undefined ? undefined : resolve(against);
  if (other !== undefined) {
    if (!existsSync(join(other, 'grader/bin/run.mjs')))
      throw new UsageError(`--against requires a checkout of this project, not ${other}.`);
    // The first command of a checkout builds it.
    await measureCommand(other, ['slip', '--help']);
  }
  for (const count of students === undefined ? STUDENT_COUNTS : [students])
    await withScratch('bench', (scratch) => measureTerm(scratch, count, other));
  await withScratch('bench', (scratch) => benchDeadline(scratch, students ?? DEADLINE_STUDENT_COUNT));
  return 0;
}

async function measureTerm(scratch: string, studentCount: number, other: string | undefined): Promise<void> {
  const [ownFolder, otherFolder] = [join(scratch, 'own'), join(scratch, 'other')];
  let [fileCount, size] = [0, 0];
  for (const [path, text] of syntheticTerm(studentCount)) {
    fileCount++;
    size += text.length;
    for (const folder of other === undefined ? [ownFolder] : [ownFolder, otherFolder])
      writeTree(folder, [[path, text]]);
  }
  console.log(`\n${studentCount} students, ${fileCount} files, ${Math.round(size / 2 ** 20)} MB`);
  printRow('', ['wall time', 'CPU time', 'peak memory']);
  for (const [name, measure] of Object.entries(TASKS)) {
    const own = await measure(toolRoot(), ownFolder);
    printRow(name, formatCost(own));
    if (other === undefined) continue;
    const others = await measure(other, otherFolder);
    printRow('  other checkout', formatCost(others));
    const keys = ['wallSeconds', 'cpuSeconds', 'peakMegabytes'] as const;
    printRow(
      '  ratio',
      keys.map((key) => (own[key] / others[key]).toFixed(3)),
    );
  }
}

function formatCost({ wallSeconds, cpuSeconds, peakMegabytes }: Cost): string[] {
  return [`${wallSeconds.toFixed(2)} s`, `${cpuSeconds.toFixed(2)} s`, `${Math.round(peakMegabytes)} MB`];
}

function printRow(name: string, cells: readonly string[]): void {
  console.log(name.padEnd(16) + cells.map((cell) => cell.padStart(13)).join(''));
}
