import { parse } from 'csv-parse/sync';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readDatedCourse } from '../../src/course/policy/course.ts';
import { platformValue } from '../../src/platforms/feedback/platform-value.ts';
import { feedbackPages } from '../../src/platforms/github/feedback-pages.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { decide } from '../../src/term/gradebook/decisions/decide.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { needsRelease, release } from '../../src/term/gradebook/release/release.ts';
import { siteOf } from '../../src/term/pages/site.ts';
import { reportJson } from '../../src/term/report/json.ts';
import { serveReport } from '../../src/term/report/serve.ts';
import { csvFiles } from '../../src/term/report/tables.ts';
import { confirm } from '../gradebook/confirm.ts';
import { folderWith, ROSTER, resultFiles, writeInto } from '../gradebook/folders.ts';
import { daysAfter, POLICY_2020 } from '../gradebook/records.ts';
import { runCommand } from '../run-command.ts';

const SIGNED = { by: 'ta', at: '2020-05-01T10:00:00Z' };
const APPROVAL = { approval: { attempts: 2, retriesPerTerm: 1, labs: ['lab1', 'lab3'] } };
const courseWith = (rules) =>
  readDatedCourse(JSON.stringify({ ...JSON.parse(POLICY_2020), ...rules }), 'course.json');
const typed = (...rows) => ({
  'adjustments.csv': `id,login,lab,kind,value,reason,by,at\n${rows.map((row, i) => `t${i + 1},${row},,typed,ta,2020-01-23\n`).join('')}`,
});
const pushed = (lab, owner, letter, points, days = 0) =>
  resultFiles({ lab, owner, commit: letter.repeat(40), points, at: daysAfter(lab, days) });

/** Ada has 95 points in lab 1, and Bob 40. Together they have 80 in lab 3. Cleo is exempt from lab 1. */
function setUp(files = {}, rules: object = APPROVAL) {
  const course = courseWith(rules);
  const folder = folderWith({
    'course.json': JSON.stringify(course),
    'roster.csv': ROSTER,
    'groups.csv': 'lab,group,login\nlab3,g1,ada\nlab3,g1,bob\n',
    'exemptions.csv': 'lab,login,reason\nlab1,cleo,did it\n',
    ...pushed('lab1', 'ada', 'a', 95),
    ...pushed('lab1', 'bob', 'b', 40),
    ...pushed('lab3', 'g1', 'c', 80),
    ...files,
  });
  return {
    folder,
    read: (other = course) => termOf(readBook(folder, other)),
    give: (name, lab, kind, value = '') =>
      decide(folder, course, { ...SIGNED, name, lab, kind, value, reason: 'See <b>' }),
    releaseLab: (lab) => release(readBook(folder, course), { ...SIGNED, lab, reveal: false }),
  };
}
const pageOf = (term, lab, owner, path = `${lab}.md`) => feedbackPages(term, [lab], owner, '').get(path);
function adasValue(term, lab) {
  const value = platformValue(term.book.course, term.students[0], lab, []);
  return value.kind === 'score' ? value.percent.toNumber() : value.kind;
}

describe('an attempt', () => {
  it('is recorded once by the served form, for the selected members', async () => {
    const { folder, read } = setUp();
    const server = await serveReport({ folder, by: 'Tia' });
    onTestFinished(server.close);
    const open = (path, init = {}) => fetch(new URL(`report/${path}`, server.address), init);
    const textOf = async (path) => (await open(path)).text();
    expect(await textOf('index.html')).toContain('2 students in Lab 3');
    expect(await textOf('labs/lab3.html')).toContain('lab3-g1.html#approval');
    for (const [chosen, status] of [
      ['outcome=approved', 400],
      ['member=ada', 400],
      ['member=Cleo&outcome=approved', 400],
      ['member=ada&member=bob&outcome=not-approved', 200],
      ['member=bob&outcome=not-approved', 200],
      ['member=ada&member=bob&outcome=approved', 400],
      ['member=ada&outcome=approved', 200],
    ]) {
      const form =
        /name="action" value="approve".*?<\/form>/s.exec(await textOf('submissions/lab3-g1.html'))?.[0] ?? '';
      const body = new URLSearchParams(`${chosen}&comment=Timers`);
      for (const [, name = '', value = ''] of form.matchAll(/"hidden" name="(.*?)" value="(.*?)"/g))
        body.set(name, value);
      for (const _ of [1, 2]) expect((await open('approve', { method: 'POST', body })).status).toBe(status);
    }
    const { book, students } = read();
    expect(book.adjustments).toMatchObject(
      ['ada', 'bob', 'bob', 'ada'].map((login) => ({
        login,
        by: 'Tia',
        reason: 'Timers',
        value: 'c'.repeat(40),
      })),
    );
    expect(students.map(({ labs }) => labs[2].score.current.verdict)).toEqual([
      'passed',
      'not-approved',
      'too-few-points',
    ]);
    expect(await textOf('labs/lab3.html')).not.toContain('#approval');
  });

  it('is recorded by the command, which skips approved members', async () => {
    const { folder } = setUp(typed('ada,lab3,approved'));
    const run = (...more) =>
      runCommand(
        process.cwd(),
        ...'approve --student g1 --lab 3 --by ta --private'.split(' '),
        folder,
        ...more,
      );
    expect(await run('--reject')).toMatchObject({
      stderr: '',
      stdout: expect.stringMatching(/bob, lab3: .* → .*1 attempt left.*\nSkipped ada/),
    });
    expect((await run()).stdout).toContain('→ 80 points, approved');
    expect(await run()).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('already approved') });
  });

  it('is refused with the commands that fetch missing work', () => {
    expect(() => setUp().give('Cleo', 'lab3', 'approved')).toThrow(/collect.*batch --lab 3 --student Cleo/);
  });

  const FAILED = 'ada,lab1,not-approved';
  it.each([
    ['needs no approval', 'ada', 'lab2', []],
    ['exempt', 'Cleo', 'lab1', []],
    ['the score is 40', 'bob', 'lab1', []],
    ['no graded submission', 'Cleo', 'lab3', []],
    ['already approved', 'ada', 'lab1', ['ada,lab1,approved']],
    ['approval.attempts', 'ada', 'lab1', [FAILED, FAILED]],
    ['approval.retriesPerTerm', 'ada', 'lab3', [FAILED, FAILED, 'ada,lab3,not-approved']],
  ])('is refused, and reported if it was typed: %s', (reason, login, lab, rows) => {
    const { folder, give, read } = setUp(typed(...rows));
    expect(() => give(login, lab, 'approved')).toThrow(reason);
    expect(read().book.adjustments).toHaveLength(rows.length);
    writeInto(folder, typed(...rows, `${login},${lab},approved`));
    const findings = read().students.flatMap(({ labs }) => labs.flatMap((one) => one.findings));
    expect(findings.filter(({ category }) => ['anomaly', 'chore'].includes(category))).toMatchObject([
      {
        text: expect.stringContaining(reason),
        isBlocking: !['needs no approval', 'exempt'].includes(reason),
      },
    ]);
  });

  it('is refused for an unknown or failing commit', () => {
    const { give } = setUp(pushed('lab1', 'bob', 'd', 90, 1));
    expect(() => give('bob', 'lab1', 'approved', 'eeeeeee')).toThrow('not a graded submission');
    expect(() => give('bob', 'lab1', 'approved', 'bbbbbbb')).toThrow('scores 40');
  });

  it.each([true, false])('needs attention when other code counts (typed: %s)', (isTyped) => {
    const { folder, give, read, releaseLab } = setUp(isTyped ? typed('ada,lab1,approved') : {});
    if (!isTyped) give('ada', 'lab1', 'approved');
    expect(releaseLab('lab1').findings).toEqual([]);
    for (const [days, letter] of ['d', 'e'].entries()) {
      writeInto(folder, pushed('lab1', 'ada', letter, 99, days + 1));
      expect(releaseLab('lab1').heldBack[0].reasons[0]).toMatch(new RegExp(`${letter}{12} of .* counts`));
      confirm(read().book, ['ada'], { ...SIGNED, lab: 'lab1', reason: 'Seen' });
      expect(releaseLab('lab1').findings).toEqual([]);
    }
  });
});

describe('a released verdict', () => {
  it('is neither passed nor failed while approval is waiting', () => {
    const { give, read, releaseLab } = setUp();
    give('ada', 'lab1', 'not-approved');
    for (const lab of ['lab1', 'lab3']) releaseLab(lab);
    const term = read();
    expect([adasValue(term, 'lab1'), adasValue(term, 'lab3')]).toEqual(['none', 80]);
    expect(JSON.parse(reportJson(term)).students[0].labs[0]).not.toHaveProperty('passed');
    expect(parse(csvFiles(term).get('labs.csv') ?? '', { columns: true })[0]).toMatchObject({
      passed: 'open',
      approval: 'waiting',
      attemptsLeft: '1',
    });
    for (const page of [
      pageOf(term, 'lab1', 'ada'),
      pageOf(term, 'lab1', 'ada', 'scores.md'),
      siteOf(term, POLICY_2020).get('submissions/lab1-ada.html')?.(),
    ]) {
      expect(page).toMatch(/needs approval.*1 (attempt )?left/s);
      expect(page).not.toMatch(/passed|See <b>/);
    }
  });

  it.each([
    ['approved', 100, ': passed'],
    ['not-approved', 0, ': not passed'],
  ])('changes to %s only with the next release', (kind, value, text) => {
    const { give, read, releaseLab } = setUp(typed('ada,lab1,not-approved'));
    releaseLab('lab1');
    give('ada', 'lab1', kind);
    expect([needsRelease(read(), 'lab1'), adasValue(read(), 'lab1')]).toEqual([true, 'none']);
    expect(pageOf(read(), 'lab1', 'ada')).not.toContain(text);
    releaseLab('lab1');
    expect(adasValue(read(), 'lab1')).toBe(value);
    expect(pageOf(read(), 'lab1', 'ada')).toContain(text);
  });

  it('of one member is not shown to the group', () => {
    const { give, read, releaseLab } = setUp();
    give('ada', 'lab3', 'approved');
    releaseLab('lab3');
    expect(pageOf(read(), 'lab3', 'g1')).not.toMatch(/passed|approv/i);
  });

  it('stays when the mark changes', () => {
    const { read, releaseLab } = setUp({}, {});
    releaseLab('lab1');
    const term = read(courseWith({ passAbove: 96 }));
    expect(term.students[0].labs[0].findings[0].text).toContain('95 points, passed to 95 points, not passed');
    expect(adasValue(term, 'lab1')).toBe(100);
  });

  it('depends on the slip days of earlier labs', () => {
    const { read, releaseLab } = setUp(
      { ...pushed('lab1', 'ada', 'a', 95, 3), ...pushed('lab2', 'ada', 'd', 95, 3) },
      { slipDays: { ...JSON.parse(POLICY_2020).slipDays, passFail: 'fail' } },
    );
    expect(releaseLab('lab2').release.scores.ada.verdict).toBe('out-of-days');
    expect(adasValue(read(), 'lab2')).toBe(0);
    expect(pageOf(read(), 'lab2', 'ada')).toContain('not passed (too many late days)');
  });

  it('follows from the points in a release of an earlier version', () => {
    const old = { ...SIGNED, lab: 'lab1', reveal: false, scores: { ada: { points: '95' } } };
    const { read } = setUp({ 'releases.jsonl': JSON.stringify(old) }, {});
    const seen = (term) => [term.students[0].labs[0].score.status, adasValue(term, 'lab1')];
    expect(seen(read())).toEqual(['released', 100]);
    expect(seen(read(courseWith(APPROVAL)))).toEqual(['changed', 100]);
  });
});
