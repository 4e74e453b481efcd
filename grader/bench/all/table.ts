/** `npm run bench -- all`: times everything that users wait for. */
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import type { BenchOptions } from '../../src/cli/staff/authoring/bench.ts';
import { withScratch } from '../../src/files/scratch.ts';
import { UsageError } from '../../src/usage-error.ts';
import { otherCheckout, run } from '../program.ts';
import { BROWSER_ROWS } from './browser-rows.ts';
import { CANVAS_ROWS } from './canvas-rows.ts';
import { formatLines, formatTable, type Line } from './format.ts';
import type { Measured, Row, Turn } from './row.ts';
import { STAFF_ROWS } from './staff-rows.ts';
import { STUDENT_ROWS } from './student-rows.ts';

const QUICK_TURNS = 3;
/** A row gets only one turn if a run takes longer than this with its setup. */
const QUICK_MS = 2500;

interface Subject {
  readonly checkout: string;
  readonly shared: Turn['shared'];
}

export async function benchAll({ against, only, students = 100 }: BenchOptions): Promise<number> {
  const rows = selectRows([...STUDENT_ROWS, ...STAFF_ROWS, ...CANVAS_ROWS, ...BROWSER_ROWS], only);
  const checkouts = [toolRoot(), ...(against === undefined ? [] : [otherCheckout(against)])];
  // A checkout builds itself and its labs when they are first used.
  for (const checkout of checkouts) await withScratch('bench', (folder) => run(checkout, ['learn', folder]));
  const lines: Line[] = [];
  const failed: string[] = [];
  await withScratch('bench', async (scratch) => {
    const subjects = checkouts.map((checkout, i) => ({ checkout, shared: sharedIn(join(scratch, `${i}`)) }));
    for (const [index, row] of rows.entries()) {
      console.error(`${index + 1}/${rows.length}  ${row.name}`);
      const usual = row.grows === undefined ? 1 : { students, steps: 800, code: 1 }[row.grows];
      try {
        const line = await measureRow(row, row.grows ? [usual, 10 * usual] : [usual], subjects);
        lines.push(line);
        console.error(formatLines([line]));
      } catch (error) {
        failed.push(row.name);
        console.error(error instanceof UsageError ? error.message : error);
      }
    }
  });
  console.log(formatTable(lines));
  if (failed.length > 0) throw new UsageError(`These rows failed, and have no time:\n${failed.join('\n')}`);
  return 0;
}

function selectRows(rows: readonly Row[], only = ''): readonly Row[] {
  const texts = only.split(',');
  const unknown = texts.find((text) => !rows.some(({ name }) => name.includes(text)));
  if (unknown !== undefined)
    throw new UsageError(`--only ${unknown} matches no row:\n${rows.map(({ name }) => name).join('\n')}`);
  return rows.filter(({ name }) => texts.some((text) => name.includes(text)));
}

function sharedIn(root: string): Turn['shared'] {
  const folders = new Map<string, Promise<string>>();
  return (name, fill) => {
    const path = join(root, name.replaceAll(' ', '-'));
    const folder = folders.get(name) ?? fill(path).then(() => path);
    folders.set(name, folder);
    return folder;
  };
}

/** The checkouts take turns, so that load affects them alike. */
async function measureRow(row: Row, sizes: readonly number[], subjects: readonly Subject[]): Promise<Line> {
  const runs = subjects.map(() => sizes.map((): Measured[] => []));
  for (const [column, size] of sizes.entries()) {
    let isQuick = true;
    for (let turn = 0; turn < QUICK_TURNS && isQuick; turn++) {
      for (const [index, subject] of subjects.entries()) {
        const begun = performance.now();
        const cost = await withScratch('bench', (scratch) => row.measure({ ...subject, size, scratch }));
        if (cost !== undefined) runs[index]?.[column]?.push(cost);
        isQuick &&= performance.now() - begun < QUICK_MS;
      }
    }
  }
  const [own = [], other] = runs;
  return { row, sizes, own, other };
}
