/** How often `--check` shows a line near a student's mistake. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Lab, labNumbers, readLab } from '../src/course/catalogue.ts';
import { UsageError } from '../src/usage-error.ts';
import { NONE_SELECTED, readHeldOutMistakes, readMistakes, selectedBy } from './lines/mistakes.ts';
import { type Fault, measureMarks } from './lines/reports.ts';

const SETS: Readonly<Record<string, (lab: Lab) => readonly Fault[]>> = {
  'Mistakes that reports are fitted to': (lab) =>
    readMistakes(lab).filter(({ reported }) => reported === undefined),
  'Mistakes from public repositories': (lab) =>
    readMistakes(lab).filter(({ reported }) => reported !== undefined),
  'Held-out mistakes in untidy solutions': (lab) =>
    readHeldOutMistakes(lab).filter(({ kind }) => kind !== 'removal'),
  'Removals in untidy solutions': (lab) => readHeldOutMistakes(lab).filter(({ kind }) => kind === 'removal'),
  'Mistakes that nothing was tuned for': (lab) => readHeldOutMistakes(lab, 'unseen.json'),
};

export async function benchLines(labs: readonly number[] = labNumbers(), only = ''): Promise<number> {
  const selection = Object.entries(SETS)
    .flatMap(([title, read]) =>
      labs.map(readLab).map((lab) => ({ title, lab, mistakes: read(lab).filter(selectedBy(only)) })),
    )
    .filter(({ mistakes }) => mistakes.length > 0);
  if (selection.length === 0) throw new UsageError(NONE_SELECTED);
  const screens = mkdtempSync(join(tmpdir(), 'lab-screens-'));
  console.log(`The screens are saved in ${screens}`);
  for (const { title, lab, mistakes } of selection) {
    console.log(`${title}:`);
    await measureMarks(lab, mistakes, ({ name, text }) =>
      writeFileSync(join(screens, `${lab.manifest.id}-${name}.txt`), `${text}\n`),
    );
  }
  return 0;
}
