/** The report's tables for spreadsheets: grades, labs, checks and adjustments. */

import { givenFinal } from '../../course/policy/grades/grades.ts';
import { escapeFormula, FOR_EXCEL, formatCsv } from '../../files/csv.ts';
import { plainText } from '../../plain-text.ts';
import {
  ADJUSTMENT_COLUMNS,
  describeLimit,
  formatMark,
  hasPassed,
  outcomeOf,
  partField,
  partNames,
  pointsOf,
  type ReleasedScore,
  type StudentEntry,
  type Term,
} from '../gradebook/gradebook.ts';
import { checkStatistics } from '../pages/statistics/statistics.ts';
import { findingTexts } from './json.ts';

/** The CSV files of the report, by name. */
export function csvFiles(term: Term): ReadonlyMap<string, string> {
  return new Map([
    ['grades.csv', gradesCsv(term)],
    ['labs.csv', labsCsv(term)],
    ['checks.csv', checksCsv(term)],
    ['adjustments.csv', adjustmentsCsv(term)],
  ]);
}

/** The cells of a row, by column. */
type Columns<T> = Readonly<Record<string, (row: T) => string | number | boolean | undefined>>;

function csv<T>(rows: readonly T[], columns: Columns<T>): string {
  const cells = rows.map((row) =>
    Object.values(columns).map((cell) => escapeFormula(plainText(String(cell(row) ?? '')))),
  );
  return formatCsv([Object.keys(columns), ...cells], FOR_EXCEL);
}

function gradesCsv({ students, book }: Term): string {
  const { course, marks } = book;
  const labOf = ({ labs }: StudentEntry, id: string) => labs.find(({ assessment }) => assessment.lab === id);
  const labColumns = course.labs.flatMap(({ id }): [string, Columns<StudentEntry>[string]][] => [
    [id, (entry) => formatScore(labOf(entry, id)?.score.current)],
    [`${id}DaysLate`, (entry) => labOf(entry, id)?.assessment.daysLate],
  ]);
  const releasedColumns = course.labs.map(({ id }): [string, Columns<StudentEntry>[string]] => [
    `${id}Released`,
    (entry) => formatScore(labOf(entry, id)?.score.released),
  ]);
  const byLogin = new Map(marks.map((row) => [row.login, row]));
  const before: Columns<StudentEntry> = {
    login: ({ student }) => student.login,
    name: ({ student }) => student.name,
    studentId: ({ student }) => student.studentId,
    outcome: (entry) => outcomeOf(book, entry).outcome,
    reason: (entry) => outcomeOf(book, entry).reason,
    finalGrade: ({ grades }) => givenFinal(grades)?.toFixed2(),
    ...(course.letters && { letter: ({ grades }: StudentEntry) => grades.letter }),
    email: ({ student }) => student.email,
    section: ({ student }) => student.section,
    ...Object.fromEntries(labColumns),
    extraDays: ({ grades }) => grades.grade.extraDays,
    meanOfLabs: ({ grades }) => grades.grade.mean?.toFixed2(),
    labGrade: ({ grades }) => grades.grade.grade?.toFixed2(),
    labPart: ({ grades }) => passedCell(grades.labPartPassed),
  };
  const after: Columns<StudentEntry> = {
    all: ({ grades }) => passedCell(grades.finalPassed),
    labGradeWithoutExemptions: ({ withoutExemptions }) => withoutExemptions?.grade.grade?.toFixed2(),
    labPartWithoutExemptions: ({ withoutExemptions }) =>
      withoutExemptions && passedCell(withoutExemptions.labPartPassed),
    held: ({ grades }) => (grades.held ? 'held' : ''),
    ...Object.fromEntries(releasedColumns),
  };
  const partColumns = partNames(course).map((name): [string, Columns<StudentEntry>[string]] => [
    escapeFormula(partField(name, Object.keys({ ...before, ...after }))),
    ({ student }) => formatMark(byLogin.get(student.login), name),
  ]);
  return csv(students, { ...before, ...Object.fromEntries(partColumns), ...after });
}

/** Programs read these values, so they don't follow the wording of the pages. */
function passedCell(passed: boolean | undefined): string {
  if (passed === undefined) return 'open';
  return passed ? 'passed' : 'not passed';
}

function formatScore(score: ReleasedScore | undefined): string | undefined {
  return score?.exempt ? 'EX' : score && pointsOf(score)?.toFixed2();
}

function labsCsv({ students, book }: Term): string {
  const rows = students
    .flatMap(({ labs }) => labs)
    .map((lab) => ({ ...lab, first: lab.assessment.counted.submission?.first }));
  const approvalColumns: Columns<(typeof rows)[number]> = {
    approval: ({ assessment }) => assessment.approval?.state,
    attemptsLeft: ({ assessment }) => assessment.approval?.attemptsLeft,
  };
  return csv(rows, {
    login: ({ login }) => login,
    lab: ({ assessment }) => assessment.lab,
    owner: ({ work }) => work.owner,
    state: ({ assessment }) => assessment.line.work.kind,
    points: ({ first }) => first?.points,
    score: ({ score }) => formatScore(score.current),
    submittedAt: ({ first }) => first?.at,
    timeSource: ({ first }) => first?.timeSource,
    commit: ({ first }) => first?.commit,
    due: ({ assessment }) => assessment.dueDates.deadline.local,
    daysLate: ({ assessment }) => assessment.daysLate,
    charged: ({ assessment }) => assessment.line.ledger.days,
    free: ({ assessment }) => assessment.line.ledger.free,
    extra: ({ assessment }) => assessment.line.ledger.extra,
    passed: ({ assessment }) => passedCell(hasPassed(assessment)),
    result: ({ graded }) => graded?.path,
    open: ({ findings }) => findingTexts(findings).open.join('; '),
    flags: ({ findings }) => findingTexts(findings).flags.join('; '),
    deducted: ({ score }) => score.current.deducted,
    released: ({ score }) => formatScore(score.released),
    status: ({ score }) => score.status,
    pointsBeforeLimit: ({ first }) => first?.limit?.pointsBefore ?? first?.points,
    limit: ({ assessment }) => describeLimit(assessment),
    ...(book.course.approval === undefined ? {} : approvalColumns),
  });
}

function checksCsv({ labs }: Term): string {
  return csv(labs.flatMap(checkStatistics), {
    lab: ({ lab }) => lab,
    check: ({ id }) => id,
    title: ({ title }) => title,
    part: ({ part }) => part,
    hidden: ({ hidden }) => hidden,
    points: ({ points }) => points,
    passed: ({ passed }) => passed,
    failed: ({ failed }) => failed,
    inconclusive: ({ inconclusive }) => inconclusive,
    notRun: ({ notRun }) => notRun,
  });
}

function adjustmentsCsv({ book: { adjustments } }: Term): string {
  return csv(
    adjustments,
    Object.fromEntries(ADJUSTMENT_COLUMNS.map((column) => [column, (row) => row[column]])),
  );
}
