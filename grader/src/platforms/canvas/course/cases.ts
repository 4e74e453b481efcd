/** Rules that compare what Canvas last said with our records. */

import { plainTime } from '../../../course/policy/dates.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { formatCount } from '../../../plain-text.ts';
import {
  type Book,
  type CanvasRemark,
  type Found,
  isBehindCanvas,
  isConfirmed,
  oncePerBook,
  oncePerLab,
  pointsOf,
  type Remedy,
  readCanvasCourse,
  type StudentLab,
  shownScore,
  sourcesOf,
} from '../../../term/gradebook/gradebook.ts';
import { groupBy } from '../../../term/lookup.ts';
import { type PlatformValue, scored } from '../../feedback/platform-value.ts';
import { LAB_GRADE } from '../columns.ts';
import { gradeOf } from '../numbers.ts';

const allRemarks = oncePerBook(({ folder }) => readCanvasCourse(folder)?.remarks ?? []);

const remarksIn = oncePerLab((book, lab) => {
  const own = allRemarks(book).filter((one) => one.lab === lab);
  return {
    byLogin: new Map(own.map((one) => [book.enrollment.byLogin.get(one.login)?.login, one])),
    byDate: groupBy(own, ({ due = '' }) => due),
  };
});

/** Only Canvas can say that a student submitted nothing, so one whom it doesn't show is held back. */
export function missingFromCanvas(one: StudentLab, book: Book): Found[] {
  const { lab, members, pushes } = one.work;
  if (!sourcesOf(book, lab).includes('canvas') || !isBehindCanvas(book, one)) return [];
  const isAbsent = members.some((login) => remarksIn(book, lab).byLogin.get(login)?.isAbsent);
  const text = isAbsent
    ? "Canvas doesn't show their work: they aren't in the course or the assignment, or the token sees only some sections"
    : 'their work was not fetched from Canvas; the next run tries again';
  const label = isAbsent
    ? `They submitted nothing${pushes.length === 0 ? '' : ' newer'}`
    : 'Go on without it';
  return [
    {
      kind: 'not-in-canvas',
      subject: isAbsent ? 'absent' : `unfetched ${pushes.length}`,
      text,
      remedies: [{ type: 'confirm', label }],
    },
  ];
}

/** The text names only the date, so all students who have it are one case. Only a later date can change a score. */
export function otherDueDates({ login, work: { lab }, assessment }: StudentLab, book: Book): Found[] {
  const { byLogin, byDate } = remarksIn(book, lab);
  const until = byLogin.get(login)?.due;
  const { usual, deadline } = assessment.dueDates;
  const ends = [deadline.local, ...assessment.resits.map((one) => one.until)];
  if (until === undefined || (usual.local <= until && ends.some((end) => until <= end))) return [];
  const isLater = until > usual.local;
  const kind = isLater ? 'missing-extension' : 'earlier-date';
  const isShared = (byDate.get(until)?.length ?? 0) > 1;
  const label = `Extend until ${plainTime(until)}${isShared ? ' for all of them' : ''}`;
  const extend: Remedy = isShared
    ? { type: 'canvas-date', until, label }
    : { type: 'extension', until, reason: 'The due date in Canvas', label };
  const keep: Remedy = {
    type: isShared ? 'confirm-all' : 'confirm',
    finding: `${kind} ${until}`,
    label: 'Keep our deadline',
  };
  return [
    {
      kind,
      subject: until,
      text: `Canvas has the due date ${plainTime(until)}, which is ${isLater ? 'later' : 'earlier'} than our deadline`,
      remedies: isLater ? [extend, keep] : [keep],
      needsChoice: true,
      category: isLater ? undefined : 'chore',
    },
  ];
}

type Grade = NonNullable<CanvasRemark['grade']>;

/** A case about the lab grade is listed under the last lab. */
function labOfCase({ course }: Book, column: string): string {
  return column === LAB_GRADE ? (course.labs.at(-1)?.id ?? column) : column;
}

/** With its time, so that a yes to one change doesn't cover the next. */
function subjectOf(column: string, { value, at }: Grade): string {
  return `${column} ${value || 'none'} ${at}`.trim();
}

/** Whether staff have said that our grade replaces this one. */
export function mayReplace(book: Book, login: string, column: string, grade: Grade): boolean {
  return isConfirmed(book, login, labOfCase(book, column), `canvas-grade ${subjectOf(column, grade)}`);
}

/** A grade that staff gave or changed in Canvas, or an excuse there. */
export function otherGrades(one: StudentLab, book: Book): Found[] {
  const {
    login,
    work: { lab },
  } = one;
  return [lab, ...(labOfCase(book, LAB_GRADE) === lab ? [LAB_GRADE] : [])].flatMap((column): Found | [] => {
    const grade = remarksIn(book, column).byLogin.get(login)?.grade;
    if (grade === undefined) return [];
    const isOfLab = column === lab;
    const ours = isOfLab ? valuesOfLab(one, book) : [scored(one.grades.grade.grade)];
    if (ours.some((value) => isSame(value, grade))) return [];
    const what =
      { EX: 'excused them', '': 'cleared the grade' }[grade.value] ??
      `entered ${grade.value} of ${grade.of} points`;
    return {
      kind: 'canvas-grade',
      subject: subjectOf(column, grade),
      text: `someone has ${what} in Canvas${isOfLab ? '' : ', in the column of the lab grade'}`,
      remedies: [
        ...(isOfLab ? takingOver(one, book, grade) : []),
        { type: 'confirm', label: 'Replace it with our grade' },
      ],
      category: isOfLab ? undefined : 'chore',
    };
  });
}

/** Both sides have two decimals, so 25 of 30 in Canvas is our 83.33. */
function isSame(ours: PlatformValue, grade: Grade): boolean {
  if (gradeOf(ours, Rational.parse(grade.of)) === grade.value) return true;
  return ours.kind === 'score' && grade.value !== '' && pointsAbove(ours.percent, grade) === 0;
}

/** How many of our 100 points the grade has more. */
function pointsAbove(ours: Rational, { value, of }: Grade): number {
  return Number(((100 * Number(value)) / Number(of) - Number(ours.toFixed2())).toFixed(2));
}

/** The released score, and the one that the next release would have. */
function valuesOfLab({ login, release, assessment }: StudentLab, book: Book): PlatformValue[] {
  const { released, current } = shownScore(release, login, assessment);
  return [released ?? current, current].map((score) => {
    if (score.exempt) return { kind: 'exempt' };
    const points = pointsOf(score);
    return scored(
      points && isPassFail(book, assessment.lab) ? Rational.of(assessment.passed ? 100 : 0) : points,
    );
  });
}

function isPassFail({ course }: Book, lab: string): boolean {
  return course.labs.some(({ id, grading }) => id === lab && grading === 'pass-fail');
}

/** The decision that gives our records Canvas's grade, if there is one. */
function takingOver({ login, release, assessment }: StudentLab, book: Book, grade: Grade): Remedy[] {
  const { value } = grade;
  if (value === 'EX') return [{ type: 'exemption' }];
  const ours = pointsOf(shownScore(release, login, assessment).current);
  if (value === '' || assessment.exemption || isPassFail(book, assessment.lab)) return [];
  const difference = pointsAbove(ours ?? Rational.ZERO, grade);
  const label = `${difference < 0 ? 'Deduct' : 'Add'} ${formatCount(Math.abs(difference), 'point')} here too`;
  return [{ type: 'points', points: String(difference), request: 'none', label }];
}
