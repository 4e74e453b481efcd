/** Private folders with two students, three labs, any rules, results from the real scoring, and decisions of each kind. */
import fc from 'fast-check';
import { Temporal } from 'temporal-polyfill';
import { atLeast, passMarkOf } from '../../../src/course/policy/pass-mark.ts';
import { policiesOf } from '../../course/policy/policies.ts';
import { resultFiles } from '../../gradebook/folders.ts';
import { oslo } from '../../gradebook/records.ts';
import { broken, dangerous, type Row, STUCK, scored, UNSAFE, UNWRITTEN } from '../../judging/scored-lab.ts';
import { groups, roster } from '../../remedies/cases.ts';
import { failed } from '../../reports/results.ts';

const oneOf = fc.constantFrom;
export const LOGINS = ['ada', 'bob'];
const DEADLINES = { lab3: '2020-02-06T23:59', lab4: '2020-02-13T23:59', lab5: '2020-02-20T23:59' };
export const LABS = Object.keys(DEADLINES);
/** After the last day and the resits. */
export const END = oslo('2020-06-01T12:00');

export const THROWN = broken(undefined, {
  kind: 'thrown',
  place: { path: 'a.ts', line: 1, column: 1, fn: 'f' },
});
const BONUS = { id: 'bonus', title: 'Bonus', points: 0, of: 5, bonus: true };

/** What `resultFiles` needs for a result with these outcomes. */
export function judged(rows: readonly Row[], hasBonus = false, mark = atLeast(50)) {
  const { points, pointsBeforeLimit, safetyLimit, limit, deductions, parts, checks } = scored(rows, mark);
  return {
    points,
    more: {
      ...{ pointsBeforeLimit, safetyLimit, limit, deductions, ...mark },
      parts: hasBonus ? [...parts, BONUS] : parts,
      checks: hasBonus ? [...checks, failed(9, 5, { part: 'bonus', failure: THROWN })] : checks,
    },
  };
}

const CHECKS = [
  { points: 55 },
  { points: 10, isBasic: true },
  { points: 8, hidden: true },
  { points: 7 },
  { points: 4, part: 'extra', isBasic: true },
  { points: 7, part: 'extra' },
  { points: 9, part: 'extra', hidden: true },
];
const outcome = fc.oneof(
  { weight: 5, arbitrary: fc.constant({}) },
  { weight: 2, arbitrary: oneOf({ failure: THROWN }, { failure: broken('3.1') }) },
  {
    weight: 1,
    arbitrary: oneOf(
      ...[UNSAFE, STUCK, UNWRITTEN].map((failure) => ({ failure })),
      { failure: { ...UNSAFE, guarantee: { ...UNSAFE.guarantee, part: 'extra' } } },
      { wrongSteps: [dangerous('3.2')] },
      { verdict: 'inconclusive', cause: 'search', reason: 'no time' },
      { verdict: 'not-run' },
    ),
  },
);
const result = fc
  .tuple(oneOf(false, false, true), ...CHECKS.map(() => outcome))
  .map(([hasBonus, ...outcomes]) => [CHECKS.map((check, i) => ({ ...check, ...outcomes[i] })), hasBonus]);

const work = fc.record({
  first: fc.option(result, { freq: 8 }),
  daysLate: oneOf(0, 0, 1, 2, 4),
  resit: fc.option(result, { freq: 2 }),
});

/** Each is `kind,value`. COMMIT stands for the first submission. */
const decision = oneOf(
  ...['2.5', '-7.5', '0.125', '40', '-100'].map((value) => `points,${value}`),
  ...['misconduct,', 'misconduct,0', 'misconduct,80', 'carried-over,70', 'lift-limit,COMMIT'],
  ...['late-registration,1', 'late-registration,3', 'exempt'],
  ...['resit,2020-05-20T23:59 cap 70', 'resit,2020-05-20T23:59 cap 55', 'resit,2020-05-20T23:59'],
  ...['approved,COMMIT', 'not-approved,', 'oral-passed,COMMIT', 'oral-not-passed,', 'oral-absent,final'],
);

const gradings = oneOf(
  ['points', 'points', 'points'],
  ['pass-fail', 'points', 'points'],
  ['practice', 'points', 'points'],
);
const base = {
  ...{ title: 'Course', timeZone: 'Europe/Oslo', year: 2020, lastDay: '2020-02-27T23:59', safetyLimit: true },
  labs: LABS.map((id, i) => ({
    ...{ id, title: id, hours: [1, 2], work: 'group' },
    ...{ deadline: DEADLINES[id], weight: [1, 0.5, 3][i] },
  })),
};
const each = (names: readonly string[], arbitrary) =>
  fc.record(Object.fromEntries(names.map((name) => [name, arbitrary])));

const choicesOf = (ownWork, ownDecision) =>
  fc.record({
    course: policiesOf(base, gradings),
    isGrouped: fc.boolean(),
    work: each(LOGINS, each(LABS, ownWork)),
    decisions: each(LOGINS, each(LABS, fc.array(ownDecision, { maxLength: 3 }))),
    marks: each(LOGINS, oneOf('', '30', '77.5', '77.5', '95', 'absent')),
  });

/** Few students pass by chance, so some terms have only good work and small decisions. */
const choices = fc.oneof(
  { weight: 2, arbitrary: choicesOf(work, decision) },
  {
    weight: 1,
    arbitrary: choicesOf(
      fc.record({ first: fc.constant([CHECKS]), daysLate: oneOf(0, 0, 1) }),
      oneOf('points,-7.5', 'points,0.125', 'late-registration,1'),
    ).map((one) => ({ ...one, course: { ...one.course, approval: undefined } })),
  },
);

/** `ownerOf` gives the name under which a student submits. */
export const anyTerm = fc.noBias(choices).map(({ course, isGrouped, work, decisions, marks }) => {
  const ownerOf = (login: string) => (isGrouped ? 'north' : login);
  const commitOf = (login: string, lab: string, attempt: number) =>
    `${isGrouped ? 0 : LOGINS.indexOf(login)}${lab.slice(3)}${attempt}`.padEnd(40, 'c');
  const results = (isGrouped ? ['ada'] : LOGINS).flatMap((login) =>
    LABS.flatMap((lab) => {
      const { first, daysLate, resit } = work[login][lab];
      const due = Temporal.PlainDateTime.from(DEADLINES[lab]).add({ days: daysLate }).subtract({ hours: 1 });
      const isOpened = decisions[login][lab].some((one) => one.startsWith('resit'));
      return [
        [first, due.toString()],
        [isOpened && resit, '2020-05-10T12:00'],
      ].flatMap(([outcomes, at], attempt) =>
        outcomes
          ? {
              lab,
              owner: ownerOf(login),
              commit: commitOf(login, lab, attempt),
              at: oslo(at),
              ...judged(outcomes[0], outcomes[1], passMarkOf(course, lab)),
            }
          : [],
      );
    }),
  );
  const decided = LOGINS.flatMap((login) =>
    LABS.flatMap((lab) => [...new Set(decisions[login][lab])].map((text) => ({ login, lab, text }))),
  );
  const parts = Object.keys(course.finalGrade ?? {}).filter((name) => name !== 'labs');
  const table = (header: string, rows: string[]) => [header, ...rows].join('\n');
  const files = {
    'course.json': JSON.stringify(course),
    ...roster(...LOGINS.map((login, i) => `${login},${i + 1},${login},,`)),
    ...(isGrouped && groups(...LABS.flatMap((lab) => LOGINS.map((login) => `${lab},north,${login}`)))),
    ...resultFiles(...results),
    'exemptions.csv': table(
      'lab,login,reason',
      decided.filter(({ text }) => text === 'exempt').map(({ login, lab }) => `${lab},${login},ill`),
    ),
    'adjustments.csv': table(
      'id,login,lab,kind,value,reason,by,at',
      decided
        .filter(({ text }) => text !== 'exempt')
        .map(
          ({ login, lab, text }, i) =>
            `a${i + 1},${login},${lab},${text.replace('COMMIT', commitOf(login, lab, 0))},why,ta,2020-03-01`,
        ),
    ),
    ...(parts.length > 0 && {
      'marks.csv': table(
        `login,${parts}`,
        LOGINS.map((login) => `${login},${parts.map((name) => (name === 'exam' ? marks[login] : 81))}`),
      ),
    }),
  };
  return { files, ownerOf };
});
