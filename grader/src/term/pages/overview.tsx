import { freeDaysLeft, givenFinal, givenScore } from '../../course/policy/grades/grades.ts';
import { labName, labNumber } from '../../course/policy/lab-id.ts';
import { passMarkOf } from '../../course/policy/pass-mark.ts';
import { DataTable } from '../../feedback/viewer/page/data-table.tsx';
import { formatCount, plainText } from '../../plain-text.ts';
import { LimitMark, StillReleased } from '../grade-report/score.tsx';
import { extraDaysTitle } from '../grade-report/slip-columns.ts';
import { studentPath } from '../grade-report/student-path.ts';
import { formatFinal, Passed } from '../grade-report/verdicts.tsx';
import {
  labsOf,
  listFindings,
  needsAttention,
  outcomeOf,
  type StudentEntry,
  type StudentLabEntry,
} from '../gradebook/gradebook.ts';
import { lastChances } from '../status/at-risk.ts';
import { readRuns } from '../status/staff/runs.ts';
import { WaitingCounts } from './approval.tsx';
import { TermDecisions } from './decisions.tsx';
import { LastRun } from './frame/last-run.tsx';
import type { Page } from './frame/page.tsx';
import { LocalTime, passedSort, searchTexts, type View, workPath } from './frame/site-view.tsx';
import { ScoreHistogram } from './lab.tsx';
import { CausesTable, ExaminersTable } from './lecture.tsx';
import { NeedsAttention } from './needs-attention.tsx';
import { PointsHistogram } from './pass-marks.tsx';
import { STUDENT_FILTERS, studentsIn } from './statistics/owner-filters.ts';
import { Histogram } from './statistics/plots.tsx';
import { labStatistics, mean, median } from './statistics/statistics.ts';
import { StatusTable, WhatIsNext } from './status.tsx';

export function overviewPage(view: View): Page {
  const { term } = view;
  const { course } = term.book;
  const notes = term.book.notes();
  const { students, labs } = term;
  const ids = labs.map(({ id }) => id);
  const scores = students.flatMap(({ grades }) => grades.grade.grade ?? []);
  const passed = students.filter(({ grades }) => grades.labPartPassed === true).length;
  const daysLeft = students.map(({ grades }) =>
    grades.grade.extraDays > 0 ? 'extra' : String(freeDaysLeft(course, grades)),
  );
  const daysLeftBins = [
    'extra',
    ...Array.from({ length: course.slipDays.free + 1 }, (_, days) => String(days)),
  ].map((label) => ({ label, count: daysLeft.filter((days) => days === label).length }));
  return {
    title: 'Overview',
    body: (
      <>
        <h1>Overview</h1>
        <p class="soft">
          {formatCount(students.length, 'student')} · {passed} passed the labs
          {course.oralExamRequired ? ' and the oral exam' : ''} · mean lab grade{' '}
          {mean(scores)?.toFixed2() ?? '–'}, median {median(scores)?.toFixed2() ?? '–'}
        </p>
        <LastRun failure={readRuns(term.book.folder).failure} />
        <StatusTable view={view} />
        <WhatIsNext view={view} />
        {lastChances(term).map(({ lines }) => (
          <p class="warn">{lines}</p>
        ))}
        <NeedsAttention view={view} findings={listFindings(labsOf(students, ids))} labs={ids} />
        {notes.length === 0 ? null : (
          <details>
            <summary>Warnings about the private folder: {notes.length}</summary>
            <ul class="plain">
              {notes.map((note) => (
                <li>{plainText(note)}</li>
              ))}
            </ul>
          </details>
        )}
        <WaitingCounts view={view} />
        <ExaminersTable view={view} />
        <h2>Students</h2>
        <StudentsTable view={view} />
        <TermDecisions view={view} />
        <h2>Labs</h2>
        <LabsTable view={view} />
        <CausesTable view={view} labs={labs} />
        <h2>{course.slipDays.free === 0 ? 'Grades' : 'Grades and slip days'}</h2>
        <div class="plots">
          <PointsHistogram caption="Lab grades" scores={scores} mark={passMarkOf(course)} />
          {course.slipDays.free === 0 ? null : (
            <Histogram
              caption="Free slip days left"
              unit="days left, or “extra” if more were used"
              what="students"
              bins={daysLeftBins}
            />
          )}
          {labs
            .filter((lab) => lab.owners.some(({ counted }) => counted.length > 0))
            .map((lab) => (
              <ScoreHistogram term={term} lab={lab} />
            ))}
        </div>
      </>
    ),
  };
}

function LabsTable({ view }: { readonly view: View }) {
  const { term } = view;
  const rows = term.labs.map((lab) => ({
    ...lab,
    ...labStatistics(term, lab.id),
    students: studentsIn(lab),
  }));
  return (
    <DataTable
      id="labs"
      label="Labs"
      rows={rows}
      columns={[
        {
          title: 'Lab',
          cell: ({ id, title }) => (
            <a href={`labs/${id}.html`}>
              {labNumber(id)} · {title}
            </a>
          ),
        },
        ...STUDENT_FILTERS.map(({ title, holds }) => ({
          title,
          numeric: true,
          isOmitted: !rows.some(({ students }) => students.some(holds)),
          cell: ({ students }: (typeof rows)[number]) => students.filter(holds).length,
        })),
        { title: 'Mean', numeric: true, cell: ({ scores }) => mean(scores)?.toFixed2() ?? '' },
        { title: 'Median', numeric: true, cell: ({ scores }) => median(scores)?.toFixed2() ?? '' },
        {
          title: 'Released',
          cell: ({ release }) =>
            release === undefined ? (
              <span class="soft">not released</span>
            ) : (
              <>
                by {plainText(release.by)}, <LocalTime view={view} at={release.at} />
              </>
            ),
        },
      ]}
    />
  );
}

function StudentsTable({ view }: { readonly view: View }) {
  const { students, book } = view.term;
  const outcomes = new Map(students.map((entry) => [entry, outcomeOf(book, entry)]));
  const daysLate = ({ grades }: StudentEntry) => grades.labs.reduce((sum, lab) => sum + lab.daysLate, 0);
  return (
    <DataTable
      id="students"
      label="Students"
      rows={students}
      search={searchTexts}
      filters={[
        { title: 'Passed', holds: (entry) => outcomes.get(entry)?.outcome === 'passed' },
        // A student who fails so far is in both of these.
        { title: 'Not passed', holds: ({ grades }) => grades.finalPassed === false },
        { title: 'Not final', holds: (entry) => outcomes.get(entry)?.outcome === 'not final' },
        { title: 'Lab part passed', holds: ({ grades }) => grades.labPartPassed === true },
        {
          title: 'Held back',
          holds: ({ labs }) => labs.some(({ blockers }) => blockers.some(needsAttention)),
        },
        {
          title: 'Held back for now',
          holds: ({ labs }) => labs.some(({ blockers }) => !blockers.every(needsAttention)),
        },
        {
          title: extraDaysTitle(book.course),
          holds: ({ grades }) => grades.grade.extraDays > 0,
        },
      ]}
      columns={[
        {
          title: 'Name',
          cell: ({ student }) => <a href={studentPath(student.login)}>{plainText(student.name)}</a>,
          sort: ({ student }) => plainText(student.name),
        },
        { title: 'Student id', cell: ({ student }) => plainText(student.studentId) },
        ...book.course.labs.map(({ id }) => ({
          title: labName(id),
          numeric: true,
          cell: (entry: StudentEntry) => <LabCell entry={entry} lab={id} />,
          sort: (entry: StudentEntry) => {
            const lab = entry.labs.find(({ assessment }) => assessment.lab === id);
            return lab === undefined ? '' : (givenScore(lab.assessment)?.toNumber() ?? '');
          },
        })),
        { title: 'Days late', numeric: true, cell: daysLate },
        {
          title: 'Lab grade',
          numeric: true,
          cell: ({ grades }) => grades.grade.grade?.toFixed2() ?? 'none',
          sort: ({ grades }) => grades.grade.grade?.toNumber() ?? '',
        },
        {
          title: 'Lab part',
          fit: 'w',
          cell: ({ grades }) => <Passed passed={grades.labPartPassed} />,
          sort: ({ grades }) => passedSort(grades.labPartPassed),
        },
        {
          title: 'Final grade',
          numeric: true,
          isOmitted: book.marks.length === 0 && book.course.letters === undefined,
          cell: ({ grades }) =>
            formatFinal(grades) || (grades.finalPassed === false && <Passed passed={false} />),
          sort: ({ grades }) => givenFinal(grades)?.toNumber() ?? '',
        },
        {
          title: 'Why not passed',
          isOmitted: students.every(({ grades }) => grades.finalPassed !== false),
          cell: (entry) => plainText(outcomes.get(entry)?.failure ?? ''),
        },
      ]}
    />
  );
}

function LabCell({ entry, lab }: { readonly entry: StudentEntry; readonly lab: string }) {
  const one = entry.labs.find(({ assessment }) => assessment.lab === lab);
  if (one === undefined) return null;
  return (
    <>
      <CurrentScore one={one} />
      {one.assessment.isWaiting && <small class="warn"> needs approval</small>}
      <LimitMark score={one.score} />
      <StillReleased score={one.score} />
    </>
  );
}

function CurrentScore({ one: { assessment, work } }: { readonly one: StudentLabEntry }) {
  if (assessment.line.work.kind === 'exempt') return <span class="soft">exempt</span>;
  const score = givenScore(assessment);
  if (score === undefined) return <span class="soft">–</span>;
  return (
    <a href={workPath(work)} class={assessment.passed || assessment.isOpen ? 'quiet' : 'quiet bad'}>
      {score.isWhole() ? String(score) : score.toFixed2()}
    </a>
  );
}
