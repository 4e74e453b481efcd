import { plainTime } from '../../course/policy/dates.ts';
import { givenScore, scoreOf } from '../../course/policy/grades/grades.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { passMarkOf } from '../../course/policy/pass-mark.ts';
import { formatTimes } from '../../course/policy/sections.ts';
import { DataTable } from '../../feedback/viewer/page/data-table.tsx';
import { formatCount, plainText } from '../../plain-text.ts';
import { groupFailures } from '../grade-report/failures.ts';
import { LimitMark, StillReleased } from '../grade-report/score.tsx';
import { studentPath } from '../grade-report/student-path.ts';
import {
  hasPassed,
  type LabEntry,
  labsOf,
  listFindings,
  type OwnerEntry,
  type Term,
} from '../gradebook/gradebook.ts';
import { WaitingTable } from './approval.tsx';
import { ReleaseForm } from './forms/release-form.tsx';
import type { Page } from './frame/page.tsx';
import {
  hasOralColumn,
  Links,
  PacketLinks,
  PolicyLink,
  policyOfLab,
  Released,
  searchTexts,
  type View,
  workPath,
} from './frame/site-view.tsx';
import { CausesTable } from './lecture.tsx';
import { NeedsAttention } from './needs-attention.tsx';
import { PointsHistogram } from './pass-marks.tsx';
import { CheckTitle } from './result-view.tsx';
import { daysLateOf, hasSubmitted, OWNER_FILTERS, studentsIn } from './statistics/owner-filters.ts';
import { Histogram } from './statistics/plots.tsx';
import { hardestChecks, labStatistics, mean, median } from './statistics/statistics.ts';

export function labPage(view: View, lab: LabEntry): Page {
  const { term } = view;
  const statistics = labStatistics(term, lab.id);
  const number = labNumber(lab.id);
  const students = studentsIn(lab);
  const submitted = students.filter(hasSubmitted).length;
  return {
    title: `Lab ${number}`,
    body: (
      <>
        <div class="top">
          <div>
            <h1>
              Lab {number} · {lab.title}
            </h1>
            <p class="soft">
              Due{' '}
              <PolicyLink view={view} path={policyOfLab(view, lab.id, 'deadline')}>
                {plainText(formatTimes(lab.deadline, plainTime))}
              </PolicyLink>{' '}
              · {submitted} of {formatCount(students.length, 'student')} submitted ·{' '}
              <Released view={view} release={lab.release} />
            </p>
          </div>
          <ReleaseForm view={view} lab={lab} />
        </div>
        <NeedsAttention
          view={view}
          findings={listFindings(labsOf(term.students, [lab.id]))}
          labs={[lab.id]}
        />
        <WaitingTable view={view} lab={lab} />
        <h2>{lab.work === 'group' ? 'Groups' : 'Students'}</h2>
        <OwnersTable view={view} lab={lab} />
        <CausesTable view={view} labs={[lab]} />
        <h2>Checks</h2>
        <ChecksTable lab={lab} />
        <h2>
          Points and days late
          <small>
            mean {mean(statistics.scores)?.toFixed2() ?? '–'}, median{' '}
            {median(statistics.scores)?.toFixed2() ?? '–'}, among students with a submission that counts
          </small>
        </h2>
        <div class="plots">
          <ScoreHistogram term={term} lab={lab} />
          <Histogram caption="Days late" unit="days late" what="students" bins={statistics.late} />
        </div>
      </>
    ),
  };
}

export function ScoreHistogram({ term, lab }: { readonly term: Term; readonly lab: Pick<LabEntry, 'id'> }) {
  const { scores } = labStatistics(term, lab.id);
  return (
    <PointsHistogram
      caption={`Points in lab ${labNumber(lab.id)}`}
      scores={scores}
      mark={passMarkOf(term.book.course, lab.id)}
    />
  );
}

function OwnersTable({ view, lab }: { readonly view: View; readonly lab: LabEntry }) {
  const isGroup = lab.work === 'group';
  /** Adjustments can give members different points. */
  const distinctScores = (owner: OwnerEntry) => [
    ...new Map(
      owner.labs.map((one) => [
        `${one.score.current.points} ${one.score.current.exempt} ${hasPassed(one.assessment) === false} ${one.score.status === 'changed' && one.score.released?.points}`,
        one,
      ]),
    ).values(),
  ];
  return (
    <DataTable
      id="owners"
      label={isGroup ? 'Groups' : 'Students'}
      rows={lab.owners}
      search={({ members }) => members.flatMap((entry) => searchTexts(entry, lab.id))}
      filters={OWNER_FILTERS}
      columns={[
        {
          title: isGroup ? 'Group' : 'Login',
          fit: 'w',
          cell: ({ work }) => <a href={`${view.up}${workPath(work)}`}>{work.owner}</a>,
        },
        {
          title: isGroup ? 'Members' : 'Name',
          cell: ({ members }) => (
            <Links
              links={members.map(({ student }) => ({
                text: student.name,
                href: `${view.up}${studentPath(student.login)}`,
              }))}
            />
          ),
        },
        {
          title: 'Points',
          fit: 'w',
          cell: (owner) =>
            distinctScores(owner).map(({ score, assessment }) => {
              const points = givenScore(assessment)?.toNumber();
              return (
                <div>
                  {points === undefined ? (
                    <span class="soft">
                      {score.current.exempt ? 'exempt' : hasSubmitted(owner) ? 'no score' : 'no submission'}
                    </span>
                  ) : (
                    <>
                      <span class="meter" style={`--part:${points}`} />
                      <span class={hasPassed(assessment) === false ? 'bad' : undefined}>{points}</span>
                    </>
                  )}
                  <LimitMark score={score} />
                  <StillReleased score={score} />
                </div>
              );
            }),
          sort: (owner) =>
            owner.labs.flatMap(({ assessment }) => scoreOf(assessment)?.toNumber() ?? [])[0] ?? '',
        },
        {
          title: 'Worst failure',
          fit: 'wide',
          cell: ({ work, counted: [graded] }) => {
            const [worst] = graded === undefined ? [] : groupFailures(graded.result);
            if (worst === undefined || worst.isWarning) return null;
            const [check] = worst.checks;
            return (
              <a href={`${view.up}${workPath(work)}#${worst.anchor}`}>
                {check.title} −{worst.lost}
              </a>
            );
          },
        },
        { title: 'Days late', numeric: true, cell: daysLateOf },
        {
          title: 'Oral exam',
          fit: 'w',
          isOmitted: !hasOralColumn(view, lab.owners),
          cell: ({ labs }) => <PacketLinks view={view} labs={labs} />,
        },
      ]}
    />
  );
}

/** The checks of a lab, hardest first. */
function ChecksTable({ lab }: { readonly lab: LabEntry }) {
  const rows = hardestChecks(lab);
  if (rows.length === 0) return <p class="soft">Nothing is graded yet.</p>;
  return (
    <DataTable
      id="checks"
      label="Checks"
      rows={rows}
      columns={[
        { title: 'Check', cell: (check) => <CheckTitle check={check} /> },
        { title: 'Points', numeric: true, cell: ({ points }) => points },
        {
          title: 'Passed by',
          fit: 'w',
          cell: ({ passed, of }) => (
            <>
              <span class="meter" style={`--part:${(passed * 100) / of}`} />
              {/* Rounded down, so that only all of them are 100%. */}
              {Math.floor((passed * 100) / of)}%
            </>
          ),
          sort: ({ passed, of }) => passed / of,
        },
        { title: 'Failed', numeric: true, cell: ({ failed }) => failed },
        { title: 'Inconclusive', numeric: true, cell: ({ inconclusive }) => inconclusive },
        { title: 'Not run', numeric: true, cell: ({ notRun }) => notRun },
      ]}
    />
  );
}
