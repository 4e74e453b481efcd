import { join } from 'node:path';
import fc from 'fast-check';
import { Temporal } from 'temporal-polyfill';
import { describe, expect, it } from 'vitest';
import { syntheticTerm } from '../../bench/gradebook/term.ts';
import { slipText } from '../../src/cli/staff/term/slip.ts';
import { readTableFile } from '../../src/files/csv.ts';
import { BLOCKING, findingsOf } from '../../src/term/gradebook/cases/holds/rules.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { openAnomalies } from '../../src/term/gradebook/decisions/confirm.ts';
import { openBook, readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { migrateResults } from '../../src/term/gradebook/facts/results/migrate.ts';
import { type ListResults, listResults } from '../../src/term/gradebook/facts/results/results.ts';
import { readPolicy } from '../../src/term/gradebook/facts/rules/policy.ts';
import { instantOf } from '../../src/term/gradebook/facts/tables/submissions.ts';
import { releasedScore } from '../../src/term/gradebook/grades/score.ts';
import { studentLab } from '../../src/term/gradebook/grades/student-lab.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { personJson } from '../../src/term/report/person.ts';
import { reportFiles } from '../../src/term/report/report.ts';
import { type FileContents, folderWith, writeInto } from './folders.ts';

const FILES = Object.fromEntries(syntheticTerm(4));
const NOW = Temporal.Instant.from('2020-05-01T10:00:00Z');
const RELEASE = { lab: 'lab5', by: 'TA', at: NOW.toString(), reveal: true };

/** An open book, and the result folders that it has read. */
function open(more: FileContents = {}) {
  const folder = folderWith({ ...FILES, ...more });
  const { course, text } = readPolicy(folder);
  const opened: string[] = [];
  const results: ListResults = (...args) =>
    listResults(...args).map((one) => ({
      ...one,
      read: (errors) => {
        opened.push(`${one.lab}/${one.owner}`);
        return one.read(errors);
      },
    }));
  return {
    folder,
    text,
    opened,
    book: openBook(folder, course, { results }),
    whole: () => readBook(folder, course),
  };
}

describe('an open book', () => {
  const ofOthers = (opened: string[]) => opened.filter((name) => !/(student[01]|group0)$/.test(name));

  it('reads only a student and the partners for slip days', () => {
    const { book, opened, whole } = open();
    expect(slipText(book, 'student0', NOW)).toEqual(slipText(whole(), 'student0', NOW));
    expect(ofOthers(opened)).toEqual([]);
  });

  it('reads other labs for a release only where late work needs them', () => {
    const { book, opened } = open();
    release(book, RELEASE);
    expect(ofOthers(opened)).toEqual(['lab5/group1']);
  });

  it('reads only the own results for a confirmation', () => {
    const { book, opened } = open();
    openAnomalies(book, 'student0', 'lab5');
    expect(ofOthers(opened)).toEqual([]);
  });

  it('has the scores and blockers of the whole term in each lab', () => {
    const { book, whole } = open({
      'adjustments.csv': `id,login,lab,kind,value,reason,by,at
a1,student0,lab1,misconduct,,copied,TA,2020-04-01
a2,student1,lab5,points,-2.5,style,TA,2020-04-01
`,
      'exemptions.csv': 'lab,login,reason\nlab4,student2,passed\n',
    });
    const { students, labs } = termOf(whole());
    for (const [index, { id }] of labs.entries()) {
      const expected = students.flatMap((entry) => entry.labs[index] ?? []);
      const alone = book.students.map(({ login }) => studentLab(book, login, id));
      const blockersOf = (one) => findingsOf(book, one, BLOCKING).filter(({ isBlocking }) => isBlocking);
      expect(
        alone.map((one) => [releasedScore(one.assessment), blockersOf(one), one.graded?.digest]),
      ).toEqual(
        expected.map(({ assessment, blockers, graded }) => [
          releasedScore(assessment),
          blockers,
          graded?.digest,
        ]),
      );
    }
  });

  it.each([
    ['results/lab5/group0/damaged.json', '{'],
    ['choices.csv', 'lab,owner,commit,reason\nlab5,group0,1234567,asked\n'],
    ['submissions.csv', `${FILES['submissions.csv']}lab55,group0,r,1234567,,none,0\n`],
  ])('computes no grade from an invalid %s', (file, content) => {
    const { book } = open({ [file]: content });
    expect(() => slipText(book, 'student0', NOW)).toThrow(file);
    expect(() => release(book, RELEASE)).toThrow(file);
  });

  it('shows the same report after a migration, with counterexamples and code', () => {
    const { book, folder, text, whole } = open();
    const before = [...reportFiles(termOf(whole()), text)];
    migrateResults(folder);
    expect([...reportFiles(termOf(book), text)]).toEqual(before);
    expect(before.join()).toContain('receives ping(11)');
    expect(before.join()).toContain('this.send(peer');
  });
});

it("exports the traces of a student's migrated results", () => {
  const { folder, whole } = open();
  migrateResults(folder);
  for (const lab of ['lab3', 'lab4', 'lab5']) release(whole(), { ...RELEASE, lab });
  expect(personJson(whole(), 'student0')).toContain('"clock"');
});

it('reports the errors of a table each time, and notices a change of one byte', () => {
  const folder = folderWith({});
  for (const value of ['1', '1', '2']) {
    const errors: string[] = [];
    writeInto(folder, { 'table.csv': `a\n${value}\ntoo,long\n` });
    expect(readTableFile(join(folder, 'table.csv'), errors).rows[0]?.cell('a')).toBe(value);
    expect(errors).toHaveLength(1);
  }
});

it('reads a time in UTC like the same time with an offset, also if it is invalid', () => {
  const digits = (...values: number[]) =>
    fc.constantFrom(...values).map((value) => String(value).padStart(2, '0'));
  const fields = fc.tuple(
    digits(2020, 2021, 2100),
    digits(2, 4, 12, 13),
    digits(0, 1, 29, 31),
    digits(0, 23, 24),
    digits(0, 59, 60),
    fc.constantFrom('', '.50'),
  );
  fc.assert(
    fc.property(fields, ([year, month, day, hour, second, fraction]) => {
      const time = `${year}-${month}-${day}T${hour}:59:${second}${fraction}`;
      expect(instantOf(`${time}Z`)).toBe(instantOf(`${time}+00:00`));
    }),
    { seed: 1, numRuns: 300 },
  );
});
