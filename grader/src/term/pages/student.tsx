/** The staff's page about one student: outcome, late days, lost points and decisions. */

import { plainTime } from '../../course/policy/dates.ts';
import type { Grades, LabAssessment } from '../../course/policy/grades/grades.ts';
import { isFailedByDays } from '../../course/policy/grades/lab-grade.ts';
import { extraDayName, tooLateText } from '../../course/policy/grades/late-text.ts';
import { requiredExam } from '../../course/policy/grades/outlook.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { lateSentences } from '../../course/policy/late-wording.ts';
import { Rational } from '../../course/policy/rational.ts';
import { Table } from '../../feedback/viewer/page/data-table.tsx';
import { formatCount, plainText } from '../../plain-text.ts';
import { lostPoints } from '../grade-report/lost-points.ts';
import { Score } from '../grade-report/score.tsx';
import { slipColumns } from '../grade-report/slip-columns.ts';
import { Standing } from '../grade-report/standing.tsx';
import { LabVerdict } from '../grade-report/verdicts.tsx';
import {
  formatPassed,
  listFindings,
  noGradeText,
  type Outcome,
  outcomeOf,
  type StudentEntry,
  type StudentLabEntry,
} from '../gradebook/gradebook.ts';
import { AdjustmentsTable } from './adjustments.tsx';
import { Decisions } from './decisions.tsx';
import { FinalParts } from './final-grade.tsx';
import type { Page } from './frame/page.tsx';
import {
  LocalTime,
  OptionalPolicyLink,
  PolicyLink,
  policyOfLab,
  type View,
  workPath,
} from './frame/site-view.tsx';
import { NeedsAttention } from './needs-attention.tsx';
import { PassMarks } from './pass-marks.tsx';
import { PointsTable } from './points-table.tsx';
import { AwaitedWork } from './status.tsx';

const OUTCOME_TITLES: Readonly<Record<Outcome['outcome'], string>> = {
  passed: 'Passed',
  'not passed': 'Not passed',
  'not final': 'Not final',
};

export function studentPage(view: View, entry: StudentEntry): Page {
  const { student, grades, labs, withoutExemptions } = entry;
  const { course } = view.term.book;
  const { free } = course.slipDays;
  const { adjustments } = view.term.book.recordOf(student.login);
  const ids = labs.map(({ assessment: { lab } }) => lab);
  const rules = lateSentences(course);
  const { outcome, reason, failure } = outcomeOf(view.term.book, entry);
  return {
    title: student.name,
    body: (
      <>
        <h1>{plainText(student.name)}</h1>
        <p class="soft">
          {plainText(
            [student.login, student.studentId, student.email, student.section && `section ${student.section}`]
              .filter(Boolean)
              .join(' · '),
          )}{' '}
          ({student.source})
          {view.isServed && (
            <>
              {' · '}
              <a href={`${view.up}../exam/${encodeURIComponent(student.login)}.html`}>Oral exam</a>
            </>
          )}
        </p>
        <p class={failure === '' ? undefined : 'notice'}>
          <strong>{OUTCOME_TITLES[outcome]}:</strong> {plainText(reason)}.
        </p>
        <Standing book={view.term.book} entry={entry} />
        <AwaitedWork view={view} labs={labs} />
        <NeedsAttention view={view} findings={listFindings(labs)} labs={ids} isAboutOne />
        <h2 id="ledger">{`Labs and ${free === 0 ? 'late' : 'slip'} days`}</h2>
        <section class="scroll" aria-label={free === 0 ? 'Late days' : 'Slip days'}>
          <SlipDays view={view} labs={labs} />
        </section>
        {grades.labs
          .filter(({ line, isOpen }) => !isOpen && isFailedByDays(course, line))
          .map(({ lab, line }) => (
            <p class="notice">
              {labName(lab)} is not passed because of {formatCount(line.ledger.extra, extraDayName(course))}.
            </p>
          ))}
        {rules.length > 0 && (
          <p class="quoted-rules">
            The rules say:{' '}
            {rules.map(({ path, text }) => (
              <>
                <OptionalPolicyLink view={view} path={path}>
                  {text}
                </OptionalPolicyLink>{' '}
              </>
            ))}
          </p>
        )}
        <PointsTable
          title="Lab"
          rows={labs.map((one) => ({
            name: <a href={view.up + workPath(one.work)}>{labName(one.work.lab)}</a>,
            lines: lostPoints(course, one),
            score: one.score,
          }))}
        />
        <h2>Lab grade</h2>
        <GradeCalculation view={view} grades={grades} />
        {withoutExemptions && (
          <p>{`Without exemptions, the lab grade would be ${describeGrade(withoutExemptions)}. An exemption can lower the mean.`}</p>
        )}
        <FinalParts view={view} grades={grades} />
        <Decisions view={view} work={labs.map(({ work }) => work)} login={student.login} />
        {adjustments.length === 0 ? null : (
          <>
            <h2 id="adjustments">Adjustments</h2>
            <AdjustmentsTable view={view} members={[entry]} rows={adjustments} />
          </>
        )}
      </>
    ),
  };
}

/** `72.22 (lab part not passed)`. */
function describeGrade({ grade: { grade }, labPartPassed }: Grades): string {
  return `${grade?.toFixed2() ?? 'none'} (lab part ${formatPassed(labPartPassed)})`;
}

/** At least two decimals. A term of a sum isn't rounded, or the sum could be off. */
function formatExact(points: Rational): string {
  return Rational.parse(points.toFixed2()).equals(points) ? points.toFixed2() : points.toDecimal();
}

function GradeCalculation({ view, grades }: { readonly view: View; readonly grades: Grades }) {
  const { grade } = grades;
  const { mode } = view.term.book.course.slipDays;
  if (grade.mean === undefined || grade.grade === undefined)
    return (
      <p>
        {noGradeText(view.term.book.course)} <PassMarks view={view} />
      </p>
    );
  const parts = grade.labs.filter(({ weight }) => weight !== undefined);
  return (
    <p>
      Lab grade = (
      {parts.map(({ lab, weight, counted }, index) => (
        <>
          {index === 0 ? '' : ' + '}
          <PolicyLink view={view} path={policyOfLab(view, lab, 'weight')}>
            {weight?.toDecimal()}
          </PolicyLink>{' '}
          × {counted && formatExact(counted)}
        </>
      ))}
      ) ÷ ({parts.map(({ weight }) => weight?.toDecimal()).join(' + ')}) = {grade.mean.toFixed2()}
      {mode === 'lab-grade' ? (
        <>
          , minus{' '}
          <PolicyLink view={view} path="slipDays.pointsPerExtraDay">
            {formatExact(grade.slipCost)}
          </PolicyLink>{' '}
          for <a href="#ledger">{formatCount(grade.extraDays, extraDayName(view.term.book.course))}</a>:{' '}
          <strong>{grade.grade.toFixed2()}</strong>
          {grade.slipCost.exceeds(grade.mean) && ' (a grade is never below 0)'}
        </>
      ) : (
        <> (after deductions for {extraDayName(view.term.book.course)}s)</>
      )}
      . <PassMarks view={view} />
      {requiredExam(view.term.book.course, grades) === 'missed' &&
        ' The absence from the oral exam is final.'}
      {grades.labs.some(({ adjustment }) => adjustment.oralNotPassed) ||
      grades.general.some(({ kind }) => kind === 'oral-not-passed')
        ? ' The oral exam was not passed.'
        : ''}{' '}
      Grades are rounded down here, but compared exactly ({String(grade.grade)}).
    </p>
  );
}

/** The due date, submission and slip days of each lab. */
function SlipDays({ view, labs }: { readonly view: View; readonly labs: readonly StudentLabEntry[] }) {
  return (
    <Table
      rows={labs}
      columns={[
        {
          title: 'Lab',
          isHeading: true,
          cell: ({ assessment: { lab }, work }) => (
            <span class="w">
              <a href={view.up + workPath(work)}>
                {labName(lab)}
                {work.owner === work.members[0] ? '' : ` · ${work.owner}`}
              </a>
            </span>
          ),
        },
        { title: 'Due', cell: ({ assessment }) => <DueDate view={view} assessment={assessment} /> },
        { title: 'Submitted', cell: ({ assessment }) => <Submitted view={view} assessment={assessment} /> },
        ...slipColumns(view.term.book.course, labs),
        { title: 'Score', numeric: true, cell: ({ score }) => <Score score={score} /> },
        { title: 'Grade', cell: ({ assessment }) => <LabVerdict assessment={assessment} /> },
        {
          title: 'Released',
          cell: ({ release }) =>
            release === undefined ? <span class="soft">no</span> : <LocalTime view={view} at={release.at} />,
        },
      ]}
    />
  );
}

interface AssessmentProps {
  readonly view: View;
  readonly assessment: LabAssessment;
}

function DueDate({ view, assessment: { lab, dueDates } }: AssessmentProps) {
  const due = plainTime(dueDates.deadline.local);
  if (dueDates.extension === undefined)
    return (
      <PolicyLink view={view} path={policyOfLab(view, lab, 'deadline')}>
        {due}
      </PolicyLink>
    );
  return (
    <>
      {due} <Because {...dueDates.extension} />
    </>
  );
}

/** A decision of staff, with its row in the private folder. */
function Because({ source, reason }: { readonly source: string; readonly reason: string }) {
  return (
    <span class="soft">
      by {source}: {plainText(reason)}
    </span>
  );
}

function Submitted({ view, assessment }: AssessmentProps) {
  const { counted, exemption } = assessment;
  if (exemption !== undefined)
    return (
      <>
        exempt <Because {...exemption} />
      </>
    );
  if (assessment.adjustment.isCarried) return <>carried over</>;
  return (
    <>
      {counted.submission === undefined ? (
        <Missing view={view} assessment={assessment} />
      ) : (
        <LocalTime view={view} at={counted.submission.first.at} />
      )}
      {counted.because === 'resit' ? <span class="soft"> (resit)</span> : null}
      {counted.because === 'best' ? <span class="soft"> (best submission)</span> : null}
      {counted.because === 'chosen' && assessment.choice !== undefined ? (
        <>
          {' '}
          <Because {...assessment.choice} />
        </>
      ) : null}
    </>
  );
}

function Missing({ view, assessment }: AssessmentProps) {
  const { because } = assessment.counted;
  if (because === 'all-too-late')
    return <span class="bad">only {tooLateText(view.term.book.course, assessment.dueDates)}</span>;
  if (because === 'no-time') return <span class="warn">unknown time</span>;
  return <span class="soft">not submitted</span>;
}
