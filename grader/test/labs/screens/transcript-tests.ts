/** Notices an outdated screen in CI. The audits in `screen-tests.ts` run all mistakes, and take much longer. */
import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { it } from 'vitest';
import { readMistakes } from '../../../bench/lines/mistakes.ts';
import { reportOf } from '../../../bench/lines/reports.ts';
import { labNumbers, privateFolder, readLab } from '../../../src/course/catalogue.ts';
import { expectTranscript } from './screen-tests.ts';

/** The files `transcripts-N.guard.test.ts` take the transcripts in turns. */
export function testTranscripts(testFile: string): void {
  const parts = readdirSync(import.meta.dirname).filter((name) => name.startsWith('transcripts-'));
  const all = labNumbers().flatMap((number) => {
    const lab = readLab(number);
    const folder = join(privateFolder(lab), 'test/transcripts');
    return existsSync(folder) ? readdirSync(folder).map((file) => ({ lab, folder, file })) : [];
  });
  for (const { lab, folder, file } of all.filter((_, i) => parts[i % parts.length] === basename(testFile)))
    it(`a screen of ${lab.manifest.id} matches the transcript ${file}`, async () => {
      const mistake = readMistakes(lab).find(({ name }) => name === basename(file, '.txt'));
      await expectTranscript(await reportOf(lab, mistake), join(folder, file));
    });
}
