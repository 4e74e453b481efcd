/** Notices an outdated screen in CI. The audits in `screen-tests.ts` run all mistakes, and take much longer. */
import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { it } from 'vitest';
import { readMistakes } from '../../../bench/lines/mistakes.ts';
import { reportOf } from '../../../bench/lines/reports.ts';
import { labNumbers, privateFolder, readLab } from '../../../src/course/catalogue.ts';
import { expectTranscript } from './screen-tests.ts';

for (const lab of labNumbers().map((number) => readLab(number))) {
  const folder = join(privateFolder(lab), 'test/transcripts');
  if (!existsSync(folder)) continue;
  it.each(readdirSync(folder))(`a screen of ${lab.manifest.id} matches the transcript %s`, async (file) => {
    const mistake = readMistakes(lab).find(({ name }) => name === basename(file, '.txt'));
    await expectTranscript(await reportOf(lab, mistake), join(folder, file));
  });
}
