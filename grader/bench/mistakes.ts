/** How much more processor time `--check` takes for a student's mistake than for the reference solution. */

import type { SourceFile } from 'harness/runtime';
import { mutated, readReference } from '../src/authoring/lab/mutants.ts';
import { type Lab, labNumbers, readLab } from '../src/course/catalogue.ts';
import { UsageError } from '../src/usage-error.ts';
import { NONE_SELECTED, readAllMistakes, selectedBy } from './lines/mistakes.ts';
import { baseOf, checkAfresh } from './lines/reports.ts';
import { measure, median } from './measure.ts';

/** A value for `--check`, and one for `--check --json`. */
type Forms = readonly [plain: number, json: number];

export interface Ratios {
  readonly name: string;
  readonly ratios: Forms;
}

/** The reference runs again after so many mistakes, so that both see the same load. */
const TURN = 5;

export async function benchMistakes(labs: readonly number[] = labNumbers(), only = ''): Promise<number> {
  const rows: Ratios[] = [];
  for (const lab of labs.map(readLab)) {
    const reference = { name: 'the reference', files: readReference(lab) };
    let base: Forms = [Number.NaN, Number.NaN];
    for (const [i, mistake] of readAllMistakes(lab).filter(selectedBy(only)).entries()) {
      // The first run may have to build the lab.
      if (i === 0) await checkAfresh(lab, reference, []);
      if (i % TURN === 0) base = await secondsOf(lab, reference);
      const name = `${lab.manifest.id}/${mistake.name}`;
      const [plain, json] = await secondsOf(lab, { name, files: mutated(baseOf(lab, mistake), mistake) });
      const row: Ratios = { name, ratios: [plain / base[0], json / base[1]] };
      console.error(formatRow(row));
      rows.push(row);
    }
  }
  if (rows.length === 0) throw new UsageError(NONE_SELECTED);
  console.log(formatRatios(rows));
  return 0;
}

async function secondsOf(
  lab: Lab,
  code: { readonly name: string; readonly files: readonly SourceFile[] },
): Promise<Forms> {
  const plain = await measure(() => checkAfresh(lab, code, []));
  const json = await measure(() => checkAfresh(lab, code, ['--json']));
  return [plain.cpuSeconds, json.cpuSeconds];
}

/** The mistake with the slowest form comes first. */
export function formatRatios(rows: readonly Ratios[]): string {
  const summary = (name: string, of: (values: readonly number[]) => number): Ratios => ({
    name,
    ratios: [of(rows.map(({ ratios }) => ratios[0])), of(rows.map(({ ratios }) => ratios[1]))],
  });
  return [
    '\nProcessor time, divided by that of the reference solution:',
    '--check   --json',
    ...rows.toSorted((a, b) => Math.max(...b.ratios) - Math.max(...a.ratios)).map(formatRow),
    '',
    formatRow(summary('median', median)),
    formatRow(summary('worst', (values) => Math.max(...values))),
  ].join('\n');
}

function formatRow({ name, ratios }: Ratios): string {
  return [...ratios.map((ratio) => ratio.toFixed(2).padStart(7)), name].join('  ');
}
