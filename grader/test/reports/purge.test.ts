import { existsSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { archive } from '../../src/term/gradebook/personal-data/archive.ts';
import { planPurge, purge } from '../../src/term/gradebook/personal-data/purge.ts';
import { folderWith, ROSTER, resultFiles } from '../gradebook/folders.ts';
import { course2020 } from '../gradebook/records.ts';

const SUBMISSIONS = 'lab,owner,repository,commit,submittedAt,timeSource,sequence\n';
const ADJUSTMENTS = 'id,login,lab,kind,value,reason,by,at\n';
const MARKING = 'packet,name,outcome,points,reason,by,at\n';
const A = 'a'.repeat(40);
const B = 'b'.repeat(40);
const C = 'c'.repeat(40);

const read = (folder: string) => readBook(folder, course2020);
const plan = (folder: string, before: string) => planPurge(folder, before, course2020);
const purgeBefore = (folder: string, before: string) => purge(folder, plan(folder, before));
const textOf = (folder: string, file: string) => readFileSync(join(folder, file), 'utf8');

/** A term in which Ada submitted lab 1 in January and Bob in June. */
const TERM = {
  'roster.csv': ROSTER,
  'groups.csv': 'lab,group,login\n',
  'releases.jsonl': '{"lab":"lab1","by":"ta","at":"2020-05-01T10:00:00Z","reveal":false}\n',
  'submissions.csv': `${SUBMISSIONS}lab1,ada,repositories/ada.git,${A},2020-01-20T10:00:00Z,push,0
lab1,bob,repositories/bob.git,${B},2020-06-20T10:00:00Z,push,0
`,
  'repositories/ada.git/HEAD': 'x',
  'repositories/bob.git/HEAD': 'x',
  'notes.txt': 'mine',
  ...resultFiles(
    { lab: 'lab1', at: '2020-01-20T10:00:00Z' },
    { lab: 'lab1', owner: 'bob', commit: B, at: '2020-06-20T10:00:00Z' },
  ),
};

describe('archive', () => {
  it('copies the files of a term with their checksums, and overwrites nothing', () => {
    const folder = folderWith(TERM);
    const to = join(folderWith({}), 'term');
    expect(archive(folder, '{}', to).files).toBe(12);
    const files = textOf(to, 'SHA256SUMS')
      .trim()
      .split('\n')
      .map((line) => line.split('  ')[1]);
    expect(files).toEqual([
      'groups.csv',
      'releases.jsonl',
      'results/lab1/ada/aaaaaaaaaaaa.json',
      expect.stringMatching(/ada.*\.gz$/),
      'results/lab1/bob/bbbbbbbbbbbb.json',
      expect.stringMatching(/bob.*\.gz$/),
      'roster-history.jsonl',
      'roster.csv',
      'submissions.csv',
      'waivers.jsonl',
      'format.json',
      'course.json',
    ]);
    expect(termOf(read(to)).students).toHaveLength(3);
    expect(() => archive(folder, '{}', to)).toThrow(/already exists/);
  });
});

it.each(['2020-03-01', '2021-01-01'])("purges cron's log with the data before %s", (before) => {
  const folder = folderWith({ ...TERM, 'deadline.log': 'ada: 80 points' });
  expect(plan(folder, '2019-01-01').paths).toEqual([]);
  purgeBefore(folder, before);
  expect(existsSync(join(folder, 'deadline.log'))).toBe(false);
  expect(textOf(folder, '.gitignore')).toContain('/deadline.log');
});

describe('purge during a term', () => {
  it('deletes old results, submissions and clones as planned', () => {
    const folder = folderWith({ ...TERM, 'report/report.json': '{}' });
    const planned = plan(folder, '2020-03-01');
    expect(planned.paths).toEqual(['report', 'repositories/ada.git', 'results/lab1/ada/aaaaaaaaaaaa.json']);
    expect([...planned.rewritten.keys()]).toEqual(['submissions.csv']);
    expect(planned.rewritten.get('submissions.csv')?.rows).toBe(1);
    expect(existsSync(join(folder, 'repositories/ada.git'))).toBe(true);

    purge(folder, planned);
    expect(existsSync(join(folder, 'repositories/ada.git'))).toBe(false);
    expect(textOf(folder, 'submissions.csv')).not.toContain('ada');
    // Empty folders go too: their names are logins.
    expect(readdirSync(join(folder, 'results/lab1'))).toEqual(['bob']);
    const { work } = read(folder);
    expect(work.filter(({ graded }) => graded.length > 0).map(({ owner }) => owner)).toEqual(['bob']);
  });

  describe('keeps a clone', () => {
    /** The clones that a purge deletes if newer submissions are in these repositories. */
    function deletedClones(...repositories: string[]) {
      const rows = [
        `lab1,ada,./repositories/ada.git/,${A},2020-01-20T10:00:00Z,push,0`,
        `lab1,ada,repositories/ada.git,${B},2020-01-21T10:00:00Z,push,0`,
        ...repositories.map((path, i) => `lab${i + 2},ada,${path},${C},2020-06-20T10:00:00Z,push,0`),
      ];
      const csv = `${SUBMISSIONS}${rows.join('\n')}\n`;
      const folder = folderWith({ ...TERM, 'submissions.csv': csv, 'repositories/ada.gitx/HEAD': 'x' });
      symlinkSync('repositories', join(folder, 'link'));
      return plan(folder, '2020-03-01').paths.filter((path) => !path.startsWith('results'));
    }

    it.each([
      'repositories/ada.git',
      'repositories//x/../ada.git/.',
      'repositories',
      'repositories/ada.git/HEAD',
      'link/ada.git',
    ])('that a newer submission names as %s', (path) => {
      expect(deletedClones('gone', path)).toEqual([]);
    });

    it('only if it is the same folder', () => {
      const others = ['gone', 'repositories/ada', 'repositories/ada.gitx', 'repositories/bob.git'];
      expect(deletedClones(...others)).toEqual(['repositories/ada.git']);
    });
  });

  it('deletes an adjustment and the rows that revoke it together, once all are old', () => {
    const adjustments = `${ADJUSTMENTS}a1,ada,lab1,points,1,r,ta,2020-01-10
a2,ada,,revoke,a1,"r
with a line",ta,2020-06-01T08:00:00Z
a3,ada,lab1,points,2,r,ta,2020-01-11
a4,ada,,revoke,a3,r,ta,2020-01-12
a5,ada,,revoke,a4,r,ta,2020-01-13
a6,ada,lab1,points,3,r,ta,2020-01-14T09:30
`;
    const folder = folderWith({ ...TERM, 'adjustments.csv': adjustments });
    purgeBefore(folder, '2020-03-01');
    expect(read(folder).adjustments.map(({ id }) => id)).toEqual(['a1', 'a2']);
    expect(plan(folder, '2020-06-02').rewritten.get('adjustments.csv')?.text).toBe(ADJUSTMENTS);
  });

  it('deletes choices of deleted commits', () => {
    const choices = `lab,owner,commit,reason\nlab1,ada,${A.slice(0, 7)},r\n1,bob,${B},r\n`;
    const folder = folderWith({ ...TERM, 'choices.csv': choices });
    purgeBefore(folder, '2020-03-01');
    expect(read(folder).choices.map(({ owner }) => owner)).toEqual(['bob']);
  });

  it('deletes oral exams and similarity reports of old submissions', () => {
    const folder = folderWith({
      ...TERM,
      'oral/lab1/ada-ada.json': '{}',
      'oral/lab2/ada-ada.json': '{}',
      'oral/marking.csv': `${MARKING}lab1/ada/ada,Ada,passed,,,ta,
lab1/bob/bob,Bob,passed,,,ta,
lab2/ada/ada,Ada,passed,,,ta,2020-02-01
lab2/bob/bob,Bob,passed,,,ta,2020-05-01
lab2/Cleo/Cleo,Cleo,,,,,
`,
      'similarity/lab1/report.json': '{}',
      'similarity/lab2/report.json': '{}',
    });
    purgeBefore(folder, '2020-03-01');
    expect(readdirSync(join(folder, 'oral'))).toEqual(['lab2', 'marking.csv']);
    expect(readdirSync(join(folder, 'similarity'))).toEqual(['lab2']);
    expect(textOf(folder, 'oral/marking.csv')).toBe(`${MARKING}lab1/bob/bob,Bob,passed,,,ta,
lab2/bob/bob,Bob,passed,,,ta,2020-05-01
lab2/Cleo/Cleo,Cleo,,,,,
`);
  });

  it('is rejected if the remaining files would be invalid', () => {
    const folder = folderWith({ ...TERM, 'marks.csv': 'login,project,exam\nada,1,2\nada,3,4\n' });
    expect(() => plan(folder, '2020-03-01')).toThrow(/test-\w+ .*\n.*marks\.csv, row 3/);
  });

  it('leaves a folder that can be read', () => {
    const day = fc.integer({ min: 1, max: 9 }).map((month) => `2020-0${month}-15`);
    const time = fc.oneof(
      day,
      day.map((date) => `${date}T10:00:00Z`),
      day.map((date) => `${date}T00:10:00+02:00`),
    );
    const adjustments = fc.array(fc.record({ at: time, revokes: fc.option(fc.nat(9)) }), { maxLength: 8 });
    const submissions = fc
      .uniqueArray(fc.record({ digit: fc.constantFrom(...'0123456789abcdef'), date: day }), {
        minLength: 1,
        maxLength: 4,
        selector: ({ digit }) => digit,
      })
      .map((all) => all.map(({ digit, date }) => ({ commit: digit.repeat(40), at: `${date}T10:00:00Z` })));
    const limit = fc.integer({ min: 1, max: 10 }).map((month) => `2020-${String(month).padStart(2, '0')}-01`);
    fc.assert(
      fc.property(adjustments, submissions, fc.boolean(), limit, (rows, submitted, isChosen, before) => {
        const lines = rows.map(({ at, revokes }, i) =>
          revokes === null || i === 0
            ? `${i},ada,lab3,points,1,r,ta,${at}\n`
            : `${i},ada,,revoke,${revokes % i},r,ta,${at}\n`,
        );
        const choices = `lab,owner,commit,reason\nlab3,ada,${submitted[0]?.commit},r\n`;
        const folder = folderWith({
          'roster.csv': ROSTER,
          'adjustments.csv': `${ADJUSTMENTS}${lines.join('')}`,
          ...(isChosen ? { 'choices.csv': choices } : {}),
          ...resultFiles(...submitted),
        });
        purgeBefore(folder, before);

        const isKept = ({ at }: { readonly at: string }) => at.slice(0, 10) >= before;
        const isTermKept = [...rows, ...submitted].some(isKept);
        expect(existsSync(join(folder, 'roster.csv'))).toBe(isTermKept);
        if (!isTermKept) return;
        const left = read(folder).work.flatMap(({ graded }) => graded.map(({ key }) => key));
        const kept = submitted.filter(isKept).map(({ commit }) => commit.slice(0, 12));
        expect(left).toEqual(kept.sort());
      }),
      { numRuns: 60 },
    );
  });
});

describe('purge of a whole term', () => {
  it('deletes everything about people, including submissions without a time', () => {
    const folder = folderWith({
      ...TERM,
      'submissions.csv': `${TERM['submissions.csv']}lab2,bob,repositories/cleo.git,${C},,none,0\n`,
      'repositories/cleo.git/HEAD': 'x',
      'oral/marking.csv': 'packet\n',
      'similarity/lab1/report.json': '{}',
    });
    expect(plan(folder, '2020-03-01').paths).not.toContain('repositories/cleo.git');
    purgeBefore(folder, '2021-01-01');
    expect(readdirSync(folder)).toEqual(['.gitattributes', '.gitignore', 'notes.txt', 'repositories']);
    expect(readdirSync(join(folder, 'repositories'))).toEqual([]);
  });

  it('deletes collected clones that no submission names', () => {
    const clone = 'repositories/lab3/cleo.git';
    const folder = folderWith({ ...TERM, [`${clone}/HEAD`]: 'x', 'repositories/lab3/notes.txt': 'mine' });
    expect(plan(folder, '2020-03-01').paths).not.toContain(clone);
    purgeBefore(folder, '2021-01-01');
    expect(readdirSync(join(folder, 'repositories/lab3'))).toEqual(['notes.txt']);
  });

  it.each(['2000-01-01', '2999-01-01'])('deletes nothing before the term has begun: %s', (before) => {
    const folder = folderWith({
      'roster.csv': ROSTER,
      'groups.csv': 'lab,group,login\nlab3,g1,ada\n',
      'marks.csv': 'login,project,exam\n',
      'submissions.csv': `${SUBMISSIONS}lab1,ada,repositories/ada.git,${A},,none,0\n`,
    });
    expect(plan(folder, before)).toEqual({ paths: [], rewritten: new Map() });
  });

  it('deletes nothing if one step fails', () => {
    const folder = folderWith(TERM);
    expect(plan(folder, '2021-01-01').paths).toEqual([
      'groups.csv',
      'releases.jsonl',
      'repositories/ada.git',
      'repositories/bob.git',
      'results',
      'roster.csv',
      'submissions.csv',
    ]);
    const failing = {
      paths: ['repositories/ada.git'],
      rewritten: new Map([['repositories', { text: '', rows: 1 }]]),
    };
    expect(() => purge(folder, failing)).toThrow(/repositories is a folder/);
    expect(readdirSync(join(folder, 'repositories'))).toEqual(['ada.git', 'bob.git']);
  });
});

it.each(['last year', '2021-02-30'])('purge rejects the date "%s"', (date) => {
  expect(() => plan(folderWith(TERM), date)).toThrow(date);
});
