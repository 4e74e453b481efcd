import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { formatResult } from '../../src/feedback/formats/index.ts';
import { listFiles } from '../../src/files/list.ts';
import { Result, StoredResult } from '../../src/judging/result/schema.ts';
import { readOriginal } from '../../src/term/gradebook/results/originals.ts';
import { readResultFile } from '../../src/term/gradebook/results/result-file.ts';
import { root } from '../documentation/pages.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

const readJson = (...path) => JSON.parse(readFileSync(join(...path), 'utf8'));

function pathsIn(value, path = '', paths = new Set()) {
  if (typeof value === 'object' && value !== null)
    for (const [key, one] of Object.entries(value))
      pathsIn(one, `${path}.${Array.isArray(value) ? '*' : key}`, paths);
  return paths.add(path);
}

function lostFields(before, after) {
  const kept = pathsIn(after);
  return [...pathsIn(before)].filter((path) => !kept.has(path));
}

describe.each([1, 2, 4, 5, 6, 7, 8, 9])('the JSON of release %i', (release) => {
  function unpack() {
    const home = scratchFolder();
    execFileSync('tar', [
      '-xzf',
      join(root, `solutions-private/releases/version-${release}.tar.gz`),
      '-C',
      home,
    ]);
    return join(home, 'term');
  }

  it('keeps all fields of results, which can be read again', () => {
    const folder = join(unpack(), 'results');
    const files = listFiles(folder).filter((path) => path.endsWith('.json'));
    expect(files).not.toEqual([]);
    for (const path of files) {
      const file = join(folder, path);
      const { isComplete, digest } = readResultFile(file);
      const before = isComplete ? readJson(file) : JSON.parse(readOriginal(file, digest).toString());
      const result = StoredResult.parse(before);
      const printed = JSON.parse(formatResult(result, 'json', {}));
      expect(lostFields(before, printed), path).toEqual([]);
      expect(StoredResult.parse(printed)).toEqual(result);
      expect(Result.safeParse(printed).error).toBeUndefined();
    }
  });

  it('keeps all fields of report.json', async () => {
    const term = unpack();
    await runCommand(term, 'report', '--private', term);
    const [before, after] = [readJson(term, '../report.json'), readJson(term, 'report/report.json')];
    // It came from the checkout's course.json, and the term's own file has none.
    delete before.course.$schema;
    // Lab 5 was never collected, so only the archive has final grades.
    await runCommand(term, 'report', '--private', join(term, 'archive/2020'), '--out', join(term, 'old'));
    after.students.push(...readJson(term, 'old/report.json').students);
    expect(lostFields(before, after)).toEqual([]);
    for (const [i, { firstWrongSteps }] of before.labs.entries())
      if (release === 1) expect(after.labs[i].firstWrongSteps).toEqual(firstWrongSteps);
  });

  it("keeps all sections of a student's export", async () => {
    const term = unpack();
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
