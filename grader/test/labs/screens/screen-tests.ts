/**
 * Runs `--check` once on each of a lab's mistakes. The private `test/shown-lines.txt` says which reports show the faulty line, and `test/transcripts/`
 * has some whole screens, so that a review sees what has changed.
 */
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { readMistakes } from '../../../bench/lines/mistakes.ts';
import { countMarks, type MarkedReport, reportOf } from '../../../bench/lines/reports.ts';
import { privateFolder, readLab } from '../../../src/course/catalogue.ts';
import { expectGenerated, withoutHandoutLines } from '../../generate/advice.ts';
import { HANG_MS } from '../guard-lab.ts';
import { judgePictures } from './drawn-pages.ts';
import { reportFaults } from './report-faults.ts';

export function testScreens(number: number): void {
  const lab = readLab(number);
  const folder = join(privateFolder(lab), 'test/transcripts');
  const reports: MarkedReport[] = [];
  const pictures = new Map<string, string[][]>();

  beforeAll(async () => {
    for (const mistake of readMistakes(lab)) {
      const inspect = (cwd: string): void => {
        pictures.set(mistake.name, judgePictures(join(cwd, '.lab')));
      };
      if (mistake.reported === undefined) reports.push(await reportOf(lab, mistake, inspect));
    }
  }, HANG_MS);

  it('the pictures are true to their whole runs', () => {
    expect([...pictures.values()].flat()).not.toHaveLength(0);
    expect([...pictures].filter(([, faults]) => faults.flat().length > 0)).toEqual([]);
  });

  it('the reports mark the right lines', () => {
    expect(reportFaults(countMarks(reports))).toEqual([]);
  });

  it('the reports show the faulty lines of the same mistakes as before', async () => {
    const rows = reports.map(({ name, isShown }) => `${name}: ${isShown ? 'shown' : 'not shown'}\n`);
    await expectGenerated(join(privateFolder(lab), 'test/shown-lines.txt'), rows.join(''));
  });

  it.each(readdirSync(folder))('a report matches the transcript %s', async (file) => {
    const report = reports.find(({ name }) => name === basename(file, '.txt'));
    if (report === undefined) throw new Error(`mistakes.json has no mistake for ${file} without "reported"`);
    await expectTranscript(report, join(folder, file));
  });
}

export async function expectTranscript(report: MarkedReport, path: string): Promise<void> {
  // The first line ends with the time that the checks took, and is padded to fit it.
  const timeless = report.text.replace(/ +(\d+ of \d+ points), .*/, '  $1');
  // The check ran in a scratch folder, so the path to the handout depends on the checkout.
  const portable = timeless.replace(/(Hints: ).*\/(?=labs\/lab)/, '$1');
  await expectGenerated(path, `${withoutHandoutLines(portable)}\n`);
}
