import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { changeFolder } from '../../src/term/gradebook/tables/change.ts';
import { readResults } from '../read-results.ts';
import { folderWith, ROSTER, resultFiles } from './folders.ts';
import { course2020 } from './records.ts';

const TERM = {
  'roster.csv': ROSTER,
  'course.json': JSON.stringify(course2020),
  ...resultFiles({ points: 70 }, { commit: 'b'.repeat(40) }, { owner: 'bob', points: 10 }),
};

const filesOf = (folder: string) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .sort()
    .filter((name) => statSync(join(folder, name)).isFile())
    .map((name) => [name, readFileSync(join(folder, name), 'base64')]);

function resultsOf(folder: string) {
  const errors = [];
  return [readResults(folder, ['lab3'], errors).map(({ digest, load }) => [digest, load()]), errors];
}

it.each(Array.from({ length: 20 }, (_, index) => index + 1))(
  'a migration that is killed at moment %i loses and doubles nothing',
  { tags: ['unix'] },
  async (moment) => {
    const [killed, undisturbed] = [folderWith(TERM), folderWith(TERM)];
    const before = resultsOf(killed);
    const { signal, stderr } = await execa(
      process.execPath,
      [
        '--require',
        './kill-while-writing.cjs',
        '../../bin/run.mjs',
        'report',
        'upgrade',
        '--private',
        killed,
      ],
      { cwd: import.meta.dirname, env: { KILL_IN: killed, KILL_AT: String(moment) }, reject: false },
    );
    expect(signal, stderr).toBe('SIGKILL');
    expect(resultsOf(killed)).toEqual(before);

    for (const folder of [killed, undisturbed]) changeFolder(folder, () => {});
    expect(resultsOf(killed)).toEqual(before);
    expect(filesOf(killed)).toEqual(filesOf(undisturbed));
  },
);
