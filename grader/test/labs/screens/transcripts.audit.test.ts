/** Each file in a lab's private `transcripts/` is the screen of the mistake with its name. `npx vitest run screens/transcripts -u` rewrites them. */
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readMistakes } from '../../../bench/lines/mistakes.ts';
import { reportOf } from '../../../src/authoring/audit/lines.ts';
import { privateFolder, readLab } from '../../../src/course/catalogue.ts';

describe.each([3, 4, 5, 6])('the transcripts of Lab %i', (number) => {
  const lab = readLab(number);
  const folder = join(privateFolder(lab), 'transcripts');
  const mistakes = readMistakes(lab).filter(({ reported }) => reported === undefined);

  it.each(readdirSync(folder))('are up to date: %s', async (file) => {
    const mistake = mistakes.find(({ name }) => name === basename(file, '.txt'));
    if (mistake === undefined) throw new Error(`mistakes.json has no mistake for ${file} without "reported"`);
    const { text } = await reportOf(lab, mistake);
    // The first line ends with the time that the checks took, and is padded to fit it.
    const timeless = text.replace(/ +(\d+ of \d+ points), .*/, '  $1');
    await expect(`${timeless}\n`).toMatchFileSnapshot(join(folder, file));
  });
});
