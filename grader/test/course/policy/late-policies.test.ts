import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { Temporal } from 'temporal-polyfill';
import { describe, expect, it } from 'vitest';
import { slipText } from '../../../src/cli/staff/term/slip.ts';
import { type DatedCourse, readDatedCourse } from '../../../src/course/policy/course.ts';
import { formatDeadline } from '../../../src/feedback/terminal/score-text.ts';
import { latenessNow } from '../../../src/judging/score/lateness-now.ts';
import { termOf } from '../../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { rowsThatCount } from '../../../src/term/gradebook/facts/book/pending.ts';
import { studentLab } from '../../../src/term/gradebook/grades/student-lab.ts';
import { writeTermReport } from '../../../src/term/report/report.ts';
import {
  type FileContents,
  folderWith,
  type Given,
  ROSTER,
  resultFiles,
  writeInto,
} from '../../gradebook/folders.ts';
import { daysAfter, POLICY_2020 } from '../../gradebook/records.ts';

const courseWith = (slipDays: object, counts = 'last') =>
  readDatedCourse(JSON.stringify({ ...JSON.parse(POLICY_2020), slipDays, counts }), 'course.json');
const PERCENT = { free: 0, percentPerExtraDay: 10, maxLateDays: 3 };
const POINTS = { free: 2, pointsPerExtraDay: 5, mode: 'lab-grade' };
const best = courseWith(PERCENT, 'best');
const capped = courseWith(PERCENT);
const strict = courseWith({ ...POINTS, passFail: 'fail' });
const instant = (lab: number, day: number) => Temporal.Instant.from(daysAfter(`lab${lab}`, day));

type Pushed = readonly [lab: number, day: number, points: number, more?: Given];
const push = (...pushed: Pushed) => pushed;

/** Grades Ada's pushes as `deadline` would, or those in `only`. Their commits are a, b, c and so on. */
function afterDeadline(
  course: DatedCourse,
  pushes: readonly Pushed[],
  files: FileContents = {},
  only?: string,
) {
  const all = pushes.map(([n, day, points, more], index) => ({
    lab: `lab${n}`,
    commit: 'abcdef'.charAt(index).repeat(40),
    at: daysAfter(`lab${n}`, day),
    points,
    ...more,
  }));
  const rows = all.map(
    ({ lab, commit, at }, index) => `${lab},ada,r,${commit},${at},push,${index},${commit}`,
  );
  const folder = folderWith({
    'roster.csv': ROSTER,
    'submissions.csv': `lab,owner,repository,commit,submittedAt,timeSource,sequence,codeHash\n${rows.join('\n')}`,
    ...files,
  });
  const sources = rowsThatCount(folder, course);
  const graded = all.filter(
    ({ commit }, index) =>
      only?.includes(commit.charAt(0)) ?? sources.has(`submissions.csv, row ${index + 2}`),
  );
  writeInto(folder, resultFiles(...graded));
  const book = readBook(folder, course);
  const labs = termOf(book).students[0]?.labs ?? [];
  const own = labs.find(({ assessment }) => assessment.lab === all.at(-1)?.lab);
  return {
    book,
    labs,
    graded: graded.map(({ commit }) => commit[0]).join(''),
    counts: own?.graded?.key[0],
    blockers: own?.blockers.map(({ text }) => text).join('\n'),
    flags: own?.findings
      .filter(({ isBlocking }) => !isBlocking)
      .map(({ text }) => text)
      .join('\n'),
    slip: (lab: number, day: number) => slipText(book, 'ada', instant(lab, day)).join('\n'),
  };
}

const choose = (lab: number, commit: string) => ({
  'choices.csv': `lab,owner,commit,reason\nlab${lab},ada,${commit.repeat(40)},asked\n`,
});
const lostOn = (day: number) => {
  const findings = [{ kind: 'lost-push', name: 'f'.repeat(40), pushedAt: daysAfter('lab3', day) }];
  const searches = [{ lab: 'lab3', owner: 'ada', authors: [], names: '', findings }];
  return { 'collected.json': JSON.stringify({ accounts: [], searches }) };
};

describe('where the best submission counts', () => {
  const pushes = [push(3, -2, 95), push(3, -1, 70), push(3, 1, 100)];

  it('grades every accepted push', () => {
    expect(afterDeadline(best, [...pushes, push(3, 4, 100)])).toMatchObject({
      graded: 'abc',
      counts: 'a',
      blockers: '',
    });
  });

  it('holds a student back while one is ungraded, unless staff chose', () => {
    expect(afterDeadline(best, pushes, {}, 'bc').blockers).toMatch(/not graded yet.*row 2/);
    expect(afterDeadline(best, pushes, choose(3, 'b'))).toMatchObject({
      graded: 'bc',
      blockers: expect.stringMatching(/^the version chosen .* but commit c{12}.*$/),
    });
    expect(afterDeadline(best, pushes, choose(3, 'c'))).toMatchObject({ graded: 'c', blockers: '' });
  });

  it.each<Given>([
    { more: { provisional: true } },
    { grading: { hashes: { files: 'x', checks: 'd'.repeat(64), tool: 't'.repeat(64) } } },
  ])('holds a student back for a doubtful result only if it could win: %j', (doubt) => {
    const against = (points: number) =>
      afterDeadline(best, [push(3, 0, points), push(3, 1, 10, doubt)]).blockers;
    expect(against(89)).toMatch(/b{12} of .* may be the best/);
    expect(against(90)).toBe('');
  });

  it('does not compare the best with the last punctual push', () => {
    expect(afterDeadline(best, pushes, {}, 'ac').flags).toBe('');
  });

  it('holds a student back for a lost push that was accepted', () => {
    expect(afterDeadline(best, pushes, lostOn(0)).blockers).toMatch(/force push/);
    expect(afterDeadline(best, pushes, lostOn(4)).blockers).toBe('');
  });
});

describe('a maximum of late days', () => {
  const pushes = [push(3, 2, 70), push(3, 3, 85), push(3, 4, 100)];

  it('holds a student back whose last day costs more than it gains', () => {
    expect(afterDeadline(capped, [push(3, 2, 90), push(3, 3, 95), push(3, 4, 100)]).blockers).toMatch(
      /gives a worse grade.* 95 points.* 90 points/,
    );
  });

  it('leaves the last accepted push, and reports later ones', () => {
    expect(afterDeadline(capped, pushes)).toMatchObject({
      counts: 'b',
      blockers: '',
      flags: '1 submission more than 3 days late ignored',
    });
  });

  it('moves with forgiven days', () => {
    const term = afterDeadline(capped, pushes, {
      'adjustments.csv':
        'id,login,lab,kind,value,reason,by,at\na1,ada,lab3,late-registration,1,new,ta,2020-02-01T00:00:00Z\n',
    });
    expect(term).toMatchObject({ counts: 'c', blockers: '', flags: '' });
    expect(term.slip(3, 4)).toContain('| Mon 24 February 23:59 | 30% of your score in Lab 3 |');
  });

  it('is the reason why nothing counts', () => {
    expect(afterDeadline(capped, [push(3, 4, 100)]).slip(3, 5)).toContain(
      'submitted only more than 3 days late',
    );
  });

  it('holds a student back if the last accepted push is lost', () => {
    expect(afterDeadline(capped, [push(3, 0, 70), push(3, 4, 90)], lostOn(1)).blockers).toMatch(/force push/);
    expect(afterDeadline(capped, pushes, lostOn(1)).blockers).toBe('');
  });
});

describe('a late push that fails a lab', () => {
  const pushes = [push(1, 1, 100), push(2, 0, 10), push(2, 1, 90), push(2, 2, 100)];

  it('needs attention if an earlier one passed, until staff choose', () => {
    expect(afterDeadline(strict, pushes).blockers).toMatch(/d{12} of .* fails the lab.*c{12} of .* passes/);
    expect(afterDeadline(strict, pushes, {}, 'abd').blockers).toMatch(/c{12} .* not graded/);
    expect(afterDeadline(strict, pushes, choose(2, 'c')).blockers).toBe('');
    expect(afterDeadline(strict, pushes.slice(1))).toMatchObject({ graded: 'abc', blockers: '' });
  });

  it('is explained and predicted by slip', () => {
    expect(afterDeadline(strict, pushes).slip(5, 0)).toMatch(/Lab 2 .*Not passed because of the extra days/);
    const text = afterDeadline(strict, [push(1, 0, 100), push(2, 2, 100)]).slip(1, 1);
    // Even one late day takes a slip day from Lab 2, which then fails.
    expect(text).toMatch(/^Lab 1: .*\n {2}The submission has enough points. No late work could replace it/m);
  });
});

it('releases after `deadline` what grading every push would give', () => {
  const pushes = fc.array(
    fc.tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: -1, max: 4 }), fc.constantFrom(50, 80, 100)),
    { minLength: 4, maxLength: 6 },
  );
  fc.assert(
    fc.property(
      fc.constantFrom(best, capped, strict, courseWith(POINTS, 'best')),
      pushes,
      (course, drawn) => {
        const { book } = afterDeadline(course, drawn);
        for (const { assessment } of afterDeadline(course, drawn, {}, 'abcdef').labs) {
          const { work, counted, passed } = assessment.line;
          expect(studentLab(book, 'ada', assessment.lab).assessment.line).toMatchObject({
            work,
            counted,
            passed,
          });
        }
      },
    ),
    { seed: 1, numRuns: 30 },
  );
});

describe('the cost of late days', () => {
  it("is explained on a student's page of the report", () => {
    const { book } = afterDeadline(best, [push(3, 0, 10), push(3, 3, 80), push(4, 4, 100)]);
    const { folder } = writeTermReport(book, JSON.stringify(best), undefined);
    const page = readFileSync(join(folder, 'students/ada.html'), 'utf8');
    expect(page).toContain('Lab 3 is not passed because of 3 late days.');
    expect(page).toContain('only more than 3 days late');
    expect(page).toContain('each late day costs 10%');
    expect(page).not.toMatch(/free|slip day|days left|line undefined/i);
  });

  it('is listed without free days in a course that has none', () => {
    const text = afterDeadline(best, [push(3, 1, 50)]).slip(3, 2);
    expect(text).toContain('| Sat 22 February 23:59 | 20% of your score in Lab 3 | 76 |');
    expect(text).not.toMatch(/free|extra|slip|24 February/);
  });

  it.each([
    [3, 3, /each late day costs 10% .*score after this deduction decides.*best submission/, best],
    [3, 4, /closed on 2020-02-23 23:59/, best],
    [1, 1, /In this lab, late days cost nothing\./, best],
    [1, 1, /the term's 2 slip days.*even one extra day, you don't pass this lab/, strict],
    [3, 1, /Each extra day costs 5 points of your lab grade\.$/, strict],
  ])('is in the notice of lab %i on day %i: %s', (lab, day, text, course) => {
    expect(formatDeadline(latenessNow(course, `lab${lab}`, instant(lab, day)))).toMatch(text);
  });
});
