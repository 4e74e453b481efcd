import type { Adjustment } from '../../course/policy/adjustments.ts';
import { deductionOf, type Grades, scoreOf } from '../../course/policy/grades/grades.ts';
import type { Rational } from '../../course/policy/rational.ts';
import { formatJson } from '../../files/json.ts';
import { toUtc } from '../../files/times.ts';
import {
  currentVerdict,
  type Finding,
  forLogin,
  hasPassed,
  type Release,
  type StudentEntry,
  type Term,
} from '../gradebook/gradebook.ts';
import { checkStatistics } from '../pages/statistics/statistics.ts';
import { commandsOf } from '../status/next-step.ts';
import { statusOf } from '../status/status.ts';

/**
 * The report as JSON. Grades are exact fractions in lowest terms, such as `610/9`, and also rounded as on the pages.
 */
export function reportJson(term: Term): string {
  const { book, students, labs } = term;
  const { isFinal, next } = statusOf(term);
  return formatJson({
    schema: 'lab-report/12',
    isFinal,
    next: { kind: next.kind, text: next.text, commands: commandsOf(next), at: next.at && toUtc(next.at + 1) },
    course: book.course,
    releases: book.releases.map(({ scores: _, details: __, ...row }) => row),
    notes: [...book.warnings().map(({ text }) => text), ...book.notes()],
    students: students.map(studentJson),
    labs: labs.map((lab) => ({
      id: lab.id,
      released: lab.release !== undefined,
      checks: checkStatistics(lab),
      owners: lab.owners.map(({ work, counted }) => ({
        owner: work.owner,
        members: work.members,
        counted: counted.map(({ path }) => path),
        submissions: work.submissions.map(({ first, commits, points, trusted }) => ({
          at: first.at,
          timeSource: first.timeSource,
          trusted,
          points,
          files: first.files,
          commits,
        })),
        ungraded: work.ungraded.map(({ commit, source }) => ({ commit, source })),
      })),
    })),
  });
}

export function studentJson({ student, grades, labs, withoutExemptions, isFinal }: StudentEntry): object {
  return {
    ...student,
    ...gradesJson(grades),
    ...(withoutExemptions === undefined ? {} : { withoutExemptions: gradesJson(withoutExemptions) }),
    final: gradeJson(grades.final),
    letter: grades.letter,
    finalPassed: grades.finalPassed,
    isFinal,
    held: grades.held,
    labs: labs.map(({ assessment: one, work, graded, release, findings, isFinal }) => ({
      lab: one.lab,
      isFinal,
      released: release && releaseJson(release, student.login),
      owner: work.owner,
      state: one.line.work.kind,
      because: one.counted.because,
      score: scoreOf(one)?.toString(),
      deducted: deductionOf(one)?.toString(),
      limit: one.limit && {
        points: one.limit.points,
        pointsBefore: one.limit.pointsBefore,
        check: one.limit.check,
        text: one.limit.text,
        liftedBy: one.limit.liftedBy?.id,
      },
      counted: one.line.counted === undefined ? undefined : String(one.line.counted),
      weight: one.line.weight === undefined ? undefined : String(one.line.weight),
      passed: hasPassed(one),
      verdict: currentVerdict(one),
      resit: one.resit?.row.id,
      approval: one.approval && {
        state: one.approval.state,
        attemptsLeft: one.approval.attemptsLeft,
        attempts: one.approval.attempts.map(({ id, kind, value, reason, by, at }) => ({
          id,
          kind,
          commit: value,
          reason,
          by,
          at,
        })),
        ignored: one.approval.ignored.map(({ id }) => id),
      },
      due: one.dueDates.deadline.local,
      extension: one.dueDates.extension?.source,
      exemption: one.exemption?.source,
      choice: one.counted.because === 'chosen' ? one.choice?.source : undefined,
      adjustments: inFileOrder(one.adjustment.rows).map(({ id }) => id),
      daysLate: one.daysLate,
      ledger: one.line.ledger,
      submittedAt: one.counted.submission?.first.at,
      timeSource: one.counted.submission?.first.timeSource,
      commit: one.counted.submission?.first.commit,
      result: graded?.path,
      ...findingTexts(findings),
    })),
  };
}

/** `open` holds the student back, and `flags` doesn't. Similar code has a report of its own. */
export function findingTexts(findings: readonly Finding[]): Record<'open' | 'flags', string[]> {
  const texts = (isBlocking: boolean): string[] =>
    findings
      .filter((one) => one.isBlocking === isBlocking && one.category !== 'similar')
      .map(({ text }) => text);
  return { open: texts(true), flags: texts(false) };
}

/** The verdict is beside the score, so that an unchanged score has the same `as` in every version. */
function releaseJson({ by, at, scores }: Release, login: string): object {
  const score = forLogin(scores, login);
  if (score === undefined) return { by, at };
  const { verdict, ...as } = score;
  return { by, at, as, verdict };
}

function gradesJson({ grade, labPartPassed }: Grades): object {
  return {
    labGrade: gradeJson(grade.grade),
    mean: gradeJson(grade.mean),
    extraDays: grade.extraDays,
    labPartPassed,
  };
}

function gradeJson(grade: Rational | undefined): object | undefined {
  return grade === undefined ? undefined : { exact: String(grade), shown: grade.toFixed2() };
}

const byNumbers = new Intl.Collator('en', { numeric: true });

/** The report lists adjustments as `adjustments.csv` does, although grades follow their times. */
function inFileOrder(rows: readonly Adjustment[]): Adjustment[] {
  return rows.toSorted((a, b) => byNumbers.compare(a.source, b.source));
}
