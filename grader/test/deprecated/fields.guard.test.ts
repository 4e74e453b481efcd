import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { formatResult } from '../../src/feedback/formats/index.ts';
import { listFiles } from '../../src/files/list.ts';
import { Result, StoredResult } from '../../src/judging/result/schema.ts';
import { readOriginal } from '../../src/term/gradebook/results/originals.ts';
import { readResultFile } from '../../src/term/gradebook/results/result-file.ts';
import { lostFields, unpack } from '../formats/releases.ts';
import { runCommand } from '../run-command.ts';

const readJson = (...path) => JSON.parse(readFileSync(join(...path), 'utf8'));

const RELEASES = [1, 2, 4, 5, 6, 7, 8, 9, 10];

it('keeps all fields of the results of each release, which can be read again', () => {
  // Later releases carried on the term of earlier ones, so many results are the same.
  const seen = new Set();
  for (const release of RELEASES) {
    const folder = join(unpack(release).term, 'results');
    const files = listFiles(folder).filter((path) => path.endsWith('.json'));
    expect(files).not.toEqual([]);
    for (const path of files) {
      const file = join(folder, path);
      const { digest } = readResultFile(file);
      const original = readOriginal(file, digest);
      if (seen.has(digest)) continue;
      seen.add(digest);
      const where = `${path} of release ${release}`;
      const before = JSON.parse(original.toString());
      const result = StoredResult.parse(before);
      const printed = JSON.parse(formatResult(result, 'json', {}));
      expect(lostFields(before, printed), where).toEqual([]);
      expect(StoredResult.parse(printed), where).toEqual(result);
      expect(Result.safeParse(printed).error, where).toBeUndefined();
    }
  }
});

describe.each(RELEASES)('the JSON of release %i', (release) => {
  it("keeps all sections of a student's export", async () => {
    const { term } = unpack(release);
    writeFileSync(
      join(term, 'classroom.csv'),
      'github_username,points_awarded,points_available\nBob,7,9\nada,1,9\n',
    );
    const person = JSON.parse((await runCommand(term, 'report', 'student', 'bob', '--private', term)).stdout);
    expect(Object.keys(person)).toEqual(
      expect.arrayContaining(readJson(import.meta.dirname, `release-${release}.json`).person.split(' ')),
    );
    expect(person.classroom).toMatchObject([{ login: 'bob', points: '7', of: '9' }]);
  });
});
