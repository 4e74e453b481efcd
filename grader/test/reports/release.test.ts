import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { adjust } from '../../src/term/gradebook/decisions/adjust.ts';
import { RELEASE } from '../../src/term/gradebook/decisions/remedies/decisions.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { ledgerText } from '../../src/term/gradebook/grades/ledger-text.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { siteOf } from '../../src/term/pages/site.ts';
import { folderWith, type Given, ROSTER, resultFiles, resultOf, writeInto } from '../gradebook/folders.ts';
import { course2020, oslo, POLICY_2020 } from '../gradebook/records.ts';

const at = oslo('2020-02-20T12:00');
const ADJUSTMENTS = 'id,login,lab,kind,value,reason,by,at\n';
const SUBMISSIONS = 'lab,owner,repository,commit,submittedAt,timeSource,sequence\n';

const read = (folder: string) => readBook(folder, course2020);
const releaseOf = (lab: string, reveal = false) => ({ lab, by: 'ta', at: '2020-05-01T10:00:00Z', reveal });
const releaseLab3 = (folder: string, reveal = false) =>
  release(read(folder), releaseOf('lab3', reveal)).release;
/** Why a student was held back. */
const reasonFor = (folder: string, login: string) =>
  release(read(folder), releaseOf('lab3'))
    .heldBack.find((one) => one.login === login)
    ?.reasons.join();
/** Ada's lab 3. */
const adasLab3 = (folder: string) => termOf(read(folder)).students[0]?.labs[2];
const flagsOf = (folder: string) => adasLab3(folder)?.findings.map(({ text }) => text);

/** A private folder with one submission of lab 3 by Ada. */
const folderOf = (given: Given, files: Record<string, string> = {}) =>
  folderWith({ 'roster.csv': ROSTER, ...resultFiles(given), ...files });

describe('release', () => {
  it('records who released which scores', () => {
    const folder = folderOf({ at });
    releaseLab3(folder);
    releaseLab3(folder, true);
    const lines = readFileSync(join(folder, 'releases.jsonl'), 'utf8').trim().split('\n');
    const scores = {
      ada: { points: '80', verdict: 'passed' },
      bob: { verdict: 'too-few-points' },
      cleo: { verdict: 'too-few-points' },
    };
    const results = { ada: adasLab3(folder)?.graded?.digest };
    const details = { bob: { submitted: 'no', reasons: [] }, cleo: { submitted: 'no', reasons: [] } };
    expect(lines.map((line) => JSON.parse(line))).toEqual([
      { ...releaseOf('lab3'), held: [], scores, results, details, sequence: 1 },
      { ...releaseOf('lab3', true), held: [], scores, results, details, sequence: 2 },
    ]);
    const { labs } = termOf(read(folder));
    expect(labs.map((lab) => lab.release?.by)).toEqual([undefined, undefined, 'ta', undefined, undefined]);
    expect(adasLab3(folder)?.release?.reveal).toBe(true);
  });

  it('has no button during the free slip days, and refuses the form of an old page', () => {
    const folder = folderOf({ at });
    const bookOn = (time: string) => ({ ...read(folder), now: oslo(time) });
    const [early, later] = [bookOn('2020-02-25T23:59'), bookOn('2020-02-26T00:01')];
    const hasButton = (book) =>
      siteOf(termOf(book), POLICY_2020, { isServed: true })
        .get('labs/lab3.html')()
        .includes('value="release"');
    const press = (book) =>
      RELEASE.apply(book, { type: 'release', lab: 'lab3', name: '', values: {} }, { by: 'ta', at: book.now });
    expect([early, later].map(hasButton)).toEqual([false, true]);
    expect(() => press(early)).toThrow("Lab 3 isn't released until Tue 25 February 2020 23:59 has passed");
    expect(existsSync(join(folder, 'releases.jsonl'))).toBe(false);
    expect(press(later)).toBe('released');
  });

  it('flags scores that change afterwards, until the lab is released again', () => {
    const adjustments = `${ADJUSTMENTS}1,ada,lab3,points,-2.5,r,ta,2020-04-01\n`;
    const folder = folderOf({ at: oslo('2020-02-22T12:00') }, { 'adjustments.csv': adjustments });
    releaseLab3(folder);
    expect(flagsOf(folder)).toEqual([]);
    const given = { login: 'ada', lab: 'lab3', reason: 'r', by: 'ta', at: '2020-05-02' } as const;
    adjust(folder, course2020, [{ ...given, kind: 'points', value: '10' }]);
    adjust(folder, course2020, [{ ...given, kind: 'oral-not-passed', value: '' }]);
    expect(flagsOf(folder)).toEqual([expect.stringMatching(/77\.5 points.* 87\.5 points.*oral exam/)]);
    releaseLab3(folder);
    expect(flagsOf(folder)).toEqual([]);
    writeInto(folder, { 'exemptions.csv': 'lab,login,reason\nlab3,ada,r\n' });
    expect(flagsOf(folder)).toEqual([expect.stringContaining('exempt')]);
  });

  it('applies to all students if an old record has no scores', () => {
    const folder = folderOf({ at }, { 'releases.jsonl': `${JSON.stringify(releaseOf('lab3'))}\n` });
    for (const { labs } of termOf(read(folder)).students)
      expect(labs[2]).toMatchObject({ release: { by: 'ta' }, findings: [] });
  });

  it('is shown in the ledger, with the labs that are not released yet', () => {
    const folder = folderOf({ at });
    const ledger = () => {
      const book = read(folder);
      const [ada] = termOf(book).students;
      return ada === undefined ? [] : ledgerText(course2020, ada.grades, book.releases);
    };
    expect(ledger().at(-1)).toContain('labs 1, 2, 3, 4, 5');
    releaseLab3(folder);
    expect(ledger()[4]).toContain('Released by ta, Fri 1 May 2020 12:00');
    expect(ledger().at(-1)).toContain('labs 1, 2, 4, 5');
    const all = course2020.labs.map(({ id }) => `${JSON.stringify(releaseOf(id))}\n`).join('');
    writeInto(folder, { 'releases.jsonl': all });
    expect(ledger().at(-1)).toContain('all labs are released');
  });

  it('is shown on the pages of the lab and of each student whose score was released', () => {
    const adjustments = `${ADJUSTMENTS}1,bob,,misconduct,,r,ta,2020-05-01\n`;
    const folder = folderOf({ at }, { 'adjustments.csv': adjustments });
    const pagesWithRelease = () => {
      const site = siteOf(termOf(read(folder)), POLICY_2020);
      return ['index', 'labs/lab3', 'submissions/lab3-ada', 'submissions/lab3-bob'].filter((page) =>
        site
          .get(`${page}.html`)?.()
          .replace(/<[^>]*>/g, '')
          .replace(/\s+/g, ' ')
          .includes('by ta, Fri 1 May 2020 12:00'),
      );
    };
    expect(pagesWithRelease()).toEqual([]);
    releaseLab3(folder);
    expect(pagesWithRelease()).toEqual(['index', 'labs/lab3', 'submissions/lab3-ada']);
  });

  it.each(['', 'lab1'])('holds back students with an open misconduct case (lab: "%s")', (lab) => {
    const adjustments = `${ADJUSTMENTS}1,ada,${lab},misconduct,,r,ta,2020-05-01\n`;
    const folder = folderOf({ at }, { 'adjustments.csv': adjustments });
    expect(releaseLab3(folder).held).toEqual(['ada']);
    expect(adasLab3(folder)?.release).toBeUndefined();

    // A decision does not close the case. Revoking its row does.
    const given = { login: 'ada', reason: 'r', by: 'ta', at: '2020-05-02' } as const;
    adjust(folder, course2020, [{ ...given, lab: 'lab3', kind: 'misconduct', value: '0' }]);
    expect(releaseLab3(folder).held).toEqual(['ada']);
    expect(adasLab3(folder)?.blockers).toMatchObject([
      { text: expect.stringContaining('adjustments.csv, row 2') },
    ]);
    adjust(folder, course2020, [{ ...given, lab: undefined, kind: 'revoke', value: '1' }]);
    expect(releaseLab3(folder).held).toEqual([]);
    expect(adasLab3(folder)?.release?.scores?.ada).toEqual({ points: '0', verdict: 'too-few-points' });
  });
});

describe('release holds back students', () => {
  const submissionRow = (owner: string, commit: string, timeSource: string) => ({
    'submissions.csv': `${SUBMISSIONS}lab3,${owner},r,${commit.repeat(40)},2020-02-20T10:00:00Z,${timeSource},0\n`,
  });
  const { grading } = resultOf({ at });

  it.each<[string, Given, string, RegExp, Record<string, string>?]>([
    ['a provisional result', { at, more: { provisional: true } }, 'ada', /^the score is not final/],
    ['an unofficial result', { at, more: { unofficial: ['another seed'] } }, 'ada', /another seed/],
    ['a result without hidden checks', { at, more: { scope: 'public' } }, 'ada', /hidden checks/],
    [
      'a submission whose only time is that of the commit',
      { at, more: { grading: grading && { ...grading, timeSource: 'commit-unverified' } } },
      'ada',
      /time.*a{12}/,
      submissionRow('ada', 'a', 'commit-unverified'),
    ],
    [
      'a submission that is not graded yet',
      { at },
      'bob',
      /submissions\.csv, row 2/,
      submissionRow('bob', 'b', 'push'),
    ],
  ])('with %s', (_, given, login, reason, files) => {
    const folder = folderOf(given, files);
    expect(reasonFor(folder, login)).toMatch(reason);
    const { labs } = termOf(read(folder)).students.find(({ student }) => student.login === login) ?? {};
    expect(labs?.[2]?.release).toBeUndefined();
  });

  const cleo = resultOf({ owner: 'Cleo', commit: 'c'.repeat(40), at }).grading;
  it.each<[string, Given['more']]>([
    ['checks', { grading: cleo && { ...cleo, hashes: { ...cleo.hashes, checks: 'd' } } }],
    ['tool', { grading: cleo && { ...cleo, hashes: { ...cleo.hashes, tool: 'd' } } }],
    ['seeds', { grading: cleo && { ...cleo, seeds: [3, 18] } }],
  ])('if one submission was graded with other %s', (what, more = {}) => {
    const results = resultFiles(
      { owner: 'ada', commit: 'a'.repeat(40), at },
      { owner: 'bob', commit: 'b'.repeat(40), at },
      { owner: 'Cleo', commit: 'c'.repeat(40), at, more },
    );
    const folder = folderWith({ 'roster.csv': ROSTER, ...results });
    expect(reasonFor(folder, 'Cleo')).toContain(what);
    expect(releaseLab3(folder).held).toEqual(['cleo']);
  });

  it('not if one submission was graded on another version of Node', () => {
    const more = { tool: { name: 'x', version: '0.1.0', node: 'v22.1.0' } };
    const results = resultFiles(
      { owner: 'ada', commit: 'a'.repeat(40), at },
      { owner: 'Cleo', commit: 'c'.repeat(40), at, more },
    );
    expect(releaseLab3(folderWith({ 'roster.csv': ROSTER, ...results })).held).toEqual([]);
  });

  it('with an unreadable submission, unless staff chose it', () => {
    const unreadable = (commit: string, submittedAt: string): Given => ({
      commit: commit.repeat(40),
      at: submittedAt,
      points: 0,
      files: 'e3b0'.repeat(16),
      more: {
        problems: [{ kind: 'submission', path: '', line: 0, column: 0, message: 'Its head is missing.' }],
      },
    });
    const results = resultFiles(unreadable('c', at), unreadable('d', oslo('2020-02-22T12:00')));
    const folder = folderWith({ 'roster.csv': ROSTER, ...results });
    // Both have no files, but they are two submissions: the later one counts.
    expect(adasLab3(folder)).toMatchObject({
      graded: { grading: { commit: 'd'.repeat(40) } },
      assessment: { daysLate: 2 },
    });
    expect(reasonFor(folder, 'ada')).toContain('Its head is missing');
    writeInto(folder, { 'choices.csv': `lab,owner,commit,reason\nlab3,ada,${'d'.repeat(40)},empty\n` });
    expect(releaseLab3(folder).scores?.ada).toEqual({ points: '0', days: 2, verdict: 'too-few-points' });
  });
});

it('rejects the release of a lab without results, or if every student would be held back', () => {
  expect(() => releaseLab3(folderWith({ 'roster.csv': ROSTER }))).toThrow(/no scores/);
  const folder = folderOf({ at, more: { provisional: true } }, { 'roster.csv': 'login\nada\n' });
  expect(() => releaseLab3(folder)).toThrow(/ada: the score is not final/);
  expect(() => releaseLab3(folderOf({}))).toThrow(/ada: .*a{12}/);
  expect(existsSync(join(folder, 'releases.jsonl'))).toBe(false);
});

it('quotes the rules about late work, unless the course has none', () => {
  const folder = folderOf({ at });
  const quotes = (course) => {
    const term = termOf(readBook(folder, course));
    const page = siteOf(term, POLICY_2020).get('students/ada.html')?.();
    const ledger = ledgerText(course, term.students[0].grades, []).join();
    return [page, ledger].map((text) => text.includes('The rules say'));
  };
  const practice = course2020.labs.map((lab) => ({ ...lab, grading: 'practice' }));
  expect(quotes(course2020)).toEqual([true, true]);
  expect(quotes({ ...course2020, labs: practice })).toEqual([false, false]);
});
