import { commandLine } from '../../course/command-line.ts';
import { labName, labNumber } from '../../course/policy/lab-id.ts';
import { FULL_POINTS } from '../../course/policy/pass-mark.ts';
import type { TimeSource } from '../../course/policy/submissions.ts';
import { DataTable } from '../../feedback/viewer/page/data-table.tsx';
import { wasJudged } from '../../judging/result/final.ts';
import type { CheckResult } from '../../judging/result/schema.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import { groupFailures, lostBy, skippedChecks } from '../grade-report/failures.ts';
import { Score } from '../grade-report/score.tsx';
import { checkedPoints, formatStep, loss, scoreSteps } from '../grade-report/score-steps.ts';
import { slipColumns } from '../grade-report/slip-columns.ts';
import { studentPath } from '../grade-report/student-path.ts';
import { LabVerdict } from '../grade-report/verdicts.tsx';
import {
  adjustmentsOf,
  hasPassed,
  type LabEntry,
  listFindings,
  type OpenRequest,
  type OwnerEntry,
} from '../gradebook/gradebook.ts';
import { AdjustmentsTable } from './adjustments.tsx';
import { ApprovalCard } from './approval.tsx';
import { Decisions } from './decisions.tsx';
import { IdenticalCode } from './evidence.tsx';
import { FailureCard } from './failure-card.tsx';
import { AnswerForm } from './forms/answer-form.tsx';
import type { Page } from './frame/page.tsx';
import {
  hasOralColumn,
  LocalTime,
  PacketLinks,
  passedSort,
  Released,
  type View,
} from './frame/site-view.tsx';
import { LimitCard, type LimitProps } from './limit.tsx';
import { NeedsAttention, Notes } from './needs-attention.tsx';
import { PointsTable } from './points-table.tsx';

const TIME_SOURCES: Readonly<Record<TimeSource, string>> = {
  canvas: 'Canvas',
  push: 'the push',
  workflow: 'the workflow run',
  staff: 'staff',
  'commit-unverified': 'the commit’s own date (unverified)',
  none: 'none',
};

/** The page about the work of a student or group on one lab. */
export function submissionPage(view: View, lab: LabEntry, owner: OwnerEntry): Page {
  const { work, counted: results, members } = owner;
  const findings = listFindings(owner.labs);
  const requests = findings.flatMap(({ request }) => request ?? []);
  const repository = view.repositoryUrl(work);
  const adjustments = adjustmentsOf(view.term.book, ...work.members).filter(
    (row) => row.lab === undefined || row.lab === lab.id,
  );
  return {
    title: `${work.owner}, lab ${labNumber(lab.id)}`,
    body: (
      <>
        <h1>{plainText(work.owner)}</h1>
        <p class="soft">
          <a href={`${view.up}labs/${lab.id}.html`}>
            {labName(lab.id)} · {lab.title}
          </a>
          {repository === undefined ? null : (
            <>
              {' '}
              · <a href={repository}>repository</a>
            </>
          )}
        </p>
        <MembersTable view={view} owner={owner} />
        <NeedsAttention view={view} findings={findings} labs={[lab.id]} isAboutOne />
        {findings.map(
          (finding) =>
            finding.category === 'identical' && (
              <IdenticalCode view={view} finding={finding} owner={work.owner} />
            ),
        )}
        <Notes findings={findings} />
        <ApprovalCard view={view} owner={owner} />
        {results.map((graded, index) => (
          <ResultView
            view={view}
            owner={owner}
            graded={graded}
            requests={requests}
            name={results.length === 1 ? '' : `Submission ${index + 1} of ${results.length}: `}
          />
        ))}
        <MemberPoints view={view} owner={owner} />
        <Decisions view={view} work={[work]} />
        <h2 id="adjustments">Adjustments</h2>
        {adjustments.length === 0 ? (
          <p class="soft">None.</p>
        ) : (
          <AdjustmentsTable view={view} members={members} rows={adjustments} />
        )}
        {findings.map(
          ({ kind, text }) => kind === 'ignored-points' && <p class="notice">{plainText(text)}</p>,
        )}
        {view.isServed ? (
          <section class="failure">
            <AnswerForm view={view} work={work} requests={requests} />
          </section>
        ) : (
          <pre>
            {commandLine(
              'adjust',
              `--student ${work.owner} --lab ${labNumber(lab.id)} --points +5 --reason "…"`,
            )}
          </pre>
        )}
        <h2>Submissions</h2>
        <SubmissionsTable owner={owner} view={view} />
      </>
    ),
  };
}

function MembersTable({ view, owner }: { readonly view: View; readonly owner: OwnerEntry }) {
  return (
    <DataTable
      id="members"
      label="Members"
      rows={owner.labs}
      columns={[
        {
          title: 'Name',
          fit: 'w',
          cell: ({ student }) => (
            <a href={`${view.up}${studentPath(student.login)}`}>{plainText(student.name)}</a>
          ),
        },
        {
          title: 'Score',
          numeric: true,
          cell: ({ score }) => <Score score={score} />,
        },
        {
          title: 'Grade',
          cell: ({ assessment }) => <LabVerdict assessment={assessment} />,
          sort: ({ assessment }) => passedSort(hasPassed(assessment)),
        },
        ...slipColumns(view.term.book.course, owner.labs),
        { title: 'Released', fit: 'w', cell: ({ release }) => <Released view={view} release={release} /> },
        {
          title: 'Oral exam',
          isOmitted: !hasOralColumn(view, [owner]),
          cell: (one) => <PacketLinks view={view} labs={[one]} />,
        },
      ]}
    />
  );
}

/** Explains each score that isn't simply the points of the checks. */
function MemberPoints({ view, owner }: { readonly view: View; readonly owner: OwnerEntry }) {
  const rows = owner.labs.map(({ student, assessment, score }) => {
    const steps = scoreSteps(view.term.book.course, assessment);
    const lost = FULL_POINTS - checkedPoints(assessment);
    const checks = lost === 0 || steps.length === 0 ? [] : [loss(lost, 'in the checks')];
    return { name: plainText(student.name), lines: [...checks, ...steps].map(formatStep), score };
  });
  return <PointsTable title="Name" rows={rows} />;
}

interface ResultProps extends LimitProps {
  readonly requests: readonly OpenRequest[];
  readonly name: string;
}

/** A result: each cause of lost points, then all checks, and everything that is needed to reproduce it. */
function ResultView({ view, owner, graded, requests, name }: ResultProps) {
  const { result, grading, path, key } = graded;
  const detailed = graded.load();
  const failures = groupFailures(detailed);
  const skipped = skippedChecks(result);
  return (
    <>
      <h2>
        {name}
        {result.pointsBeforeLimit ?? result.points} of {result.of} points
        {(result.pointsBeforeLimit ?? 0) > result.points ? ' before the limit' : ''}
      </h2>
      <LimitCard view={view} owner={owner} graded={graded} />
      {result.problems.length === 0 ? null : (
        <>
          <p class="bad">{wasJudged(result) ? 'Errors that block checks:' : 'Not graded:'}</p>
          {result.problems.map(({ path: file, line, message, frame }) => (
            <>
              <p>
                {line > 0 && <code>{plainText(`${file}:${line}`)}</code>} {plainText(message)}
              </p>
              {frame === undefined ? null : <pre>{plainText(frame)}</pre>}
            </>
          ))}
        </>
      )}
      {failures.map((group) => (
        <FailureCard
          view={view}
          work={owner.work}
          graded={{ ...graded, grading: detailed.grading ?? grading }}
          group={group}
          requests={requests}
        />
      ))}
      <CheckList title="Passed" checks={result.checks.filter(({ verdict }) => verdict === 'pass')} />
      <CheckList title="Not run" checks={skipped} lost={lostBy(skipped, result)} />
      {detailed.grading?.code?.map((file) => (
        <details>
          <summary>{plainText(file.path)}</summary>
          <pre>{plainText(file.text.replace(/\r\n?/g, '\n'))}</pre>
        </details>
      ))}
      <details>
        <summary>How it was graded</summary>
        <p>
          <code>{plainText(path)}</code>: commit <code>{plainText(grading.commit ?? key)}</code>, graded by{' '}
          {result.tool.name} {result.tool.version} on Node {result.tool.node}, checks{' '}
          <code>{grading.hashes.checks.slice(0, 12)}</code>, files{' '}
          <code>{grading.hashes.files.slice(0, 12)}</code>, seeds {grading.seeds.join(', ')}
          {grading.sandbox === 'none' ? ', without the jail' : ''}.
        </p>
      </details>
    </>
  );
}

interface CheckListProps {
  readonly title: string;
  readonly checks: readonly CheckResult[];
  readonly lost?: number;
}

function CheckList({ title, checks, lost = 0 }: CheckListProps) {
  if (checks.length === 0) return null;
  return (
    <details>
      <summary>
        {title}: {formatCount(checks.length, 'check')}
        {lost > 0 && <small class="bad"> −{lost}</small>}
      </summary>
      <ul class="plain">
        {checks.map((check) => (
          <li>{check.title}</li>
        ))}
      </ul>
    </details>
  );
}

/** All submissions of a student or group for one lab. */
function SubmissionsTable({ owner, view }: { readonly owner: OwnerEntry; readonly view: View }) {
  const { work, labs } = owner;
  const hasCommits = work.graded.some(({ grading }) => grading.commit !== undefined);
  const membersWith = (commits: readonly string[]) =>
    labs
      .filter(({ assessment }) => commits.includes(assessment.counted.submission?.first.commit ?? ''))
      .map(({ login }) => login);
  if (work.submissions.length + work.ungraded.length === 0) return <p class="soft">None.</p>;
  return (
    <>
      <DataTable
        id="submissions"
        label={`Submissions of ${work.owner}`}
        rows={work.submissions}
        columns={[
          {
            title: hasCommits ? 'First push of this code' : 'Submitted',
            fit: 'w',
            cell: ({ first }) => <LocalTime view={view} at={first.at} />,
            sort: ({ at }) => at?.epochMilliseconds ?? '',
          },
          { title: 'Time source', cell: ({ first }) => TIME_SOURCES[first.timeSource] },
          {
            title: hasCommits ? 'Commit' : 'Upload',
            fit: 'w',
            cell: ({ first, commits }) => (
              <>
                <code title={plainText(first.commit)}>{plainText(first.commit.slice(0, 12))}</code>
                {commits.length > 1 ? ` and ${commits.length - 1} more` : ''}
              </>
            ),
          },
          { title: 'Points', numeric: true, cell: ({ points }) => points },
          {
            title: 'Counts for',
            cell: ({ commits }) => {
              const logins = membersWith(commits);
              return logins.length > 0 && logins.length === work.members.length ? 'all' : logins.join(', ');
            },
          },
        ]}
      />
      {work.ungraded.length === 0 ? null : (
        <>
          <p class="warn">Not graded yet:</p>
          <ul class="plain">
            {work.ungraded.map(({ source, commit }) => (
              <li>
                {commit.slice(0, 12)} ({source})
              </li>
            ))}
          </ul>
        </>
      )}
    </>
  );
}
