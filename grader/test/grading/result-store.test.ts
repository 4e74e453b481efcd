import { existsSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { migrateResults } from '../../src/term/gradebook/facts/results/migrate.ts';
import { originalsOf, readOriginal } from '../../src/term/gradebook/facts/results/originals.ts';
import { archive } from '../../src/term/gradebook/personal-data/archive.ts';
import { planPurge, purge } from '../../src/term/gradebook/personal-data/purge.ts';
import { merge } from '../../src/term/grading/merge.ts';
import { ResultStore } from '../../src/term/grading/result-store.ts';
import { describeChanges } from '../../src/term/grading/score-changes.ts';
import { folderWith, type Given, ROSTER, resultFiles, resultOf, writeInto } from '../gradebook/folders.ts';
import { course2020 } from '../gradebook/records.ts';
import { readResults } from '../read-results.ts';

const PATH = 'results/lab3/ada/aaaaaaaaaaaa.json';
const at = '2020-01-20T10:00:00Z';
const later = '2020-01-25T10:00:00Z';
const TERM = { 'roster.csv': ROSTER, 'course.json': JSON.stringify(course2020) };
const current = (folder: string) => readResults(folder, ['lab3'], [])[0];

function termWith(...given: Given[]): string {
  const folder = folderWith(TERM);
  for (const one of given) ResultStore.ofTerm(folder).write(resultOf({ at, ...one }));
  return folder;
}

describe('stored results', () => {
  it('have their scores in a plain file, which is enough for grades', () => {
    const folder = termWith({});
    const text = readFileSync(join(folder, PATH), 'utf8');
    expect(JSON.parse(text)).toMatchObject({
      points: 80,
      checks: [{ verdict: 'pass' }, { verdict: 'fail' }],
      grading: { owner: 'ada' },
    });
    expect(text).not.toContain('node 0 starts');
    expect(current(folder).load()).toEqual(resultOf({ at }));

    writeFileSync(originalsOf(join(folder, PATH))[0], 'damaged');
    expect(current(folder).result.points).toBe(80);
    expect(() => current(folder).load()).toThrow(/aaa\.json.*missing or damaged/);
    ResultStore.ofTerm(folder).write(resultOf({ at }));
    expect(current(folder).load()).toEqual(resultOf({ at }));
  });

  it('can be found by their digest after any later writes', () => {
    const writes = fc.array(fc.tuple(fc.nat(3), fc.boolean()), { maxLength: 5 });
    fc.assert(
      fc.property(writes, (all) => {
        const folder = termWith();
        const digests = all.map(([points, isOut]) => {
          (isOut ? ResultStore.at(join(folder, 'results')) : ResultStore.ofTerm(folder)).write(
            resultOf({ points }),
          );
          return current(folder).digest;
        });
        const found = digests.map(
          (digest) => JSON.parse(String(readOriginal(join(folder, PATH), digest))).points,
        );
        expect(found).toEqual(all.map(([points]) => points));
      }),
      { seed: 1, numRuns: 15 },
    );
  });

  it.each([
    { provisional: true },
    { unofficial: ['hidden checks are not in this checkout'] },
    { problems: [{ kind: 'submission', path: '', line: 0, column: 0, message: 'empty' }] },
  ])('replace a result with %j, but not the reverse', (more) => {
    expect(current(termWith({}, { points: 0, more })).result.points).toBe(80);
    expect(current(termWith({ points: 0, more }, {})).result.points).toBe(80);
  });

  it('stay if a plain folder lost a file, unless it was submitted again', () => {
    const lost = { folder: 'f', points: 0, more: { submission: { folder: 'x', files: [], outside: [] } } };
    expect(current(termWith({ folder: 'f' }, lost)).result.points).toBe(80);
    expect(current(termWith({ folder: 'f' }, { ...lost, at: later })).result.points).toBe(0);
  });

  it('are not replaced if a newer release wrote them', () => {
    const folder = folderWith({ [PATH]: '{"schema":"lab-scores/99"}' });
    expect(() => ResultStore.ofTerm(folder).write(resultOf({}))).toThrow(/update the tool/);
  });

  it('keep their bytes and their date in a migration, which skips damaged files', () => {
    const files = resultFiles({});
    const folder = folderWith({ ...files, 'results/lab3/bob/x.json': '{' });
    const path = join(folder, PATH);
    utimesSync(path, 1000, 1000);
    expect([migrateResults(folder), migrateResults(folder)]).toEqual([1, 0]);
    expect(String(readOriginal(path, current(folder).digest))).toBe(files[PATH]);
    expect(statSync(path).mtimeMs).toBe(1_000_000);
  });

  it('are merged with their digests and earlier results, or not at all', () => {
    vi.spyOn(console, 'log').mockImplementation(() => {});
    const [from, to, other] = [termWith({ points: 10 }, {}, { owner: 'bob' }), termWith(), termWith()];
    merge([join(from, 'results')], { private: to });
    expect(current(to).digest).toBe(current(from).digest);
    expect(originalsOf(join(to, PATH))).toHaveLength(2);
    rmSync(originalsOf(join(from, PATH.replace('ada', 'bob')))[0]);
    expect(() => merge([join(from, 'results')], { private: other })).toThrow(/missing or damaged/);
    expect(current(other)).toBeUndefined();
  });

  it('are complete in an archive, and never change there', () => {
    const folder = termWith({ points: 10 }, {});
    const { folder: copy } = archive(folder, '{}', join(folder, 'archive', '2020'));
    expect(current(copy).load()).toEqual(resultOf({ at }));
    expect(originalsOf(join(copy, PATH))).toHaveLength(2);
    expect(() => ResultStore.at(join(copy, 'results')).write(resultOf({}))).toThrow(/is an archive/);
    expect(() => archive(folder, '{}', join(copy, 'inner'))).toThrow(/is an archive/);
  });

  it('are purged with their originals, also those without a result file', () => {
    const folder = termWith(
      { points: 10 },
      {},
      { commit: 'b'.repeat(40) },
      { owner: 'bob', folder: 'f' },
      { owner: 'bob', folder: 'f', at: later },
    );
    rmSync(join(folder, 'results/lab3/ada/bbbbbbbbbbbb.json'));
    purge(folder, planPurge(folder, '2020-01-22', course2020));
    expect(existsSync(join(folder, 'results/lab3/ada'))).toBe(false);
    expect(readdirSync(join(folder, 'results/lab3/bob'))).toHaveLength(2);
    expect(current(folder).load().grading.submittedAt).toBe(later);

    writeInto(folder, { 'released-course.json': '{}' });
    purge(folder, planPurge(folder, '2021-01-01', course2020));
    expect(readdirSync(folder).filter((name) => !name.startsWith('.'))).toEqual(['course.json']);
  });
});

describe('grading again', () => {
  function regrade(storeOf: (folder: string) => ResultStore): ResultStore {
    // Bob's later submission counts.
    const bobs = { owner: 'bob', commit: 'b'.repeat(40), at: later };
    const store = storeOf(termWith({}, { owner: 'bob' }, bobs));
    for (const one of [{ points: 60 }, { owner: 'bob', points: 5 }, bobs])
      store.write(resultOf({ at, ...one }));
    return store;
  }

  it.each([
    ['in the private folder', ResultStore.ofTerm],
    ['with --out', (folder) => ResultStore.at(folderWith({}), folder)],
  ])('%s lists changed scores, and the students who no longer pass', (_, storeOf) => {
    expect(describeChanges(regrade(storeOf))).toEqual([
      expect.stringMatching(/lab3 ada .*80 to 60/),
      expect.stringMatching(/lab3 bob .*80 to 5/),
      expect.stringMatching(/passed to failed: lab3 ada$/),
    ]);
  });

  it('prints no names, commits or points with pseudonyms', () => {
    const lines = describeChanges(regrade(ResultStore.ofTerm), () => 's-x');
    expect(lines).toHaveLength(3);
    expect(lines.join()).not.toMatch(/ada|bob|aaa|80|60/);
  });
});

it('refuses a folder of results in the course', () => {
  expect(() => ResultStore.at(join(import.meta.dirname, 'results'))).toThrow(/inside the repository/);
});
