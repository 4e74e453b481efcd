import { commandLine } from '../../course/command-line.ts';
import { needsApproval } from '../../course/policy/approval.ts';
import { labName, labNumber } from '../../course/policy/lab-id.ts';
import { DataTable } from '../../feedback/viewer/page/data-table.tsx';
import { formatCount, plainText } from '../../plain-text.ts';
import {
  approvalSummary,
  formatApproval,
  isDueFor,
  type LabEntry,
  type OwnerEntry,
  type StudentLabEntry,
  whyNotEnough,
} from '../gradebook/gradebook.ts';
import { WorkForm } from './forms/answer-form.tsx';
import { Links, LocalTime, type View, workPath } from './frame/site-view.tsx';

/** The students and groups whose lab lacks only the approval. */
export function WaitingTable({ view, lab }: { readonly view: View; readonly lab: LabEntry }) {
  if (!needsApproval(view.term.book.course, lab.id)) return null;
  const rows = lab.owners
    .map((owner) => ({ owner, waiting: owner.labs.filter(({ assessment }) => assessment.isWaiting) }))
    .filter(({ waiting }) => waiting.length > 0);
  return (
    <>
      <h2 id="waiting">Needs approval</h2>
      {rows.length === 0 ? (
        <p class="soft">No one.</p>
      ) : (
        <DataTable
          id="waiting-table"
          label="Needs approval"
          rows={rows}
          columns={[
            {
              title: lab.work === 'group' ? 'Group' : 'Login',
              fit: 'w',
              cell: ({ owner: { work } }) => (
                <a href={`${view.up}${workPath(work)}#approval`}>{work.owner}</a>
              ),
            },
            {
              title: 'Name',
              cell: ({ waiting }) => waiting.map(({ student }) => <div>{plainText(student.name)}</div>),
            },
            {
              title: 'Attempts left',
              numeric: true,
              cell: ({ waiting }) =>
                waiting.map(({ assessment }) => <div>{assessment.approval?.attemptsLeft}</div>),
              sort: ({ waiting }) =>
                Math.min(...waiting.map(({ assessment }) => assessment.approval?.attemptsLeft ?? 0)),
            },
          ]}
        />
      )}
    </>
  );
}

/** How many students wait in each lab, with links to their names. */
export function WaitingCounts({ view }: { readonly view: View }) {
  const { labs, book } = view.term;
  if (book.course.approval === undefined) return null;
  const links = labs.flatMap(({ id, owners }) => {
    const count = owners.flatMap(({ labs }) => labs).filter(({ assessment }) => assessment.isWaiting).length;
    const text = `${formatCount(count, 'student')} in ${labName(id)}`;
    return count === 0 ? [] : [{ text, href: `${view.up}labs/${id}.html#waiting` }];
  });
  return (
    <>
      <h2>Needs approval</h2>
      {links.length === 0 ? (
        <p class="soft">No one.</p>
      ) : (
        <p>
          <Links links={links} />
        </p>
      )}
    </>
  );
}

/** Each member's attempts, and a form for the next one. */
export function ApprovalCard({ view, owner }: { readonly view: View; readonly owner: OwnerEntry }) {
  const { work, labs: members } = owner;
  if (!needsApproval(view.term.book.course, work.lab)) return null;
  const isOpen = members.some(canAttempt);
  const isEarly = work.members.some((login) => !isDueFor(view.term.book, login, work.lab));
  return (
    <>
      <h2 id="approval">Approval</h2>
      <section class="failure">
        <header class="why">
          {members.map((member) => (
            <Attempts view={view} member={member} />
          ))}
          {isOpen && isEarly && (
            <p>The lab isn’t due yet. For work on GitHub, this command first fetches the latest push:</p>
          )}
          {isOpen && (isEarly || !view.isServed) && (
            <pre>{commandLine('approve', `--student ${work.owner} --lab ${labNumber(work.lab)}`)}</pre>
          )}
        </header>
        {isOpen && view.isServed && <AttemptForm view={view} owner={owner} />}
      </section>
    </>
  );
}

function Attempts({ view, member }: { readonly view: View; readonly member: StudentLabEntry }) {
  const { student, assessment } = member;
  const summary = approvalSummary(assessment);
  const isOpen = canAttempt(member);
  const lacking = isOpen && whyNotEnough(view.term.book.course, assessment);
  const commit = isOpen && assessment.counted.submission?.first.commit;
  const attempts = assessment.approval?.attempts ?? [];
  return (
    <>
      <p>
        <strong>{plainText(student.name)}</strong>:{' '}
        {summary ? formatApproval(summary, assessment.isWaiting) : 'exempt'}
        {commit && <span class="soft"> · commit {plainText(commit.slice(0, 12))}</span>}
        {lacking && <span class="warn"> · can’t be approved: {lacking}</span>}
      </p>
      {attempts.length > 0 && (
        <ul>
          {attempts.map(({ kind, by, at, value, reason }) => (
            <li>
              {kind === 'approved' ? 'Approved' : 'Not approved'} by {plainText(by)},{' '}
              {/* A typed row may have only a date, or a local time. */}
              {at.endsWith('Z') ? <LocalTime view={view} at={at} /> : plainText(at)}
              {value && `, commit ${value.slice(0, 12)}`}: {plainText(reason)}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function canAttempt({ assessment }: StudentLabEntry): boolean {
  return assessment.approval?.state === 'waiting';
}

function AttemptForm({ view, owner: { work, labs } }: { readonly view: View; readonly owner: OwnerEntry }) {
  return (
    <WorkForm view={view} action="approve" work={work}>
      {labs.filter(canAttempt).map(({ student: { login, name }, assessment }) => (
        <>
          <input
            type="hidden"
            name={`commit-${login}`}
            value={assessment.counted.submission?.first.commit ?? ''}
          />
          <label>
            <input type="checkbox" name="member" value={login} checked />
            {plainText(name)}
          </label>
        </>
      ))}
      <label>
        Decision
        <select name="outcome" required>
          <option value="">Choose…</option>
          <option value="approved">approved</option>
          <option value="not-approved">not approved</option>
        </select>
      </label>
      <label class="comment">
        Comment
        <input name="comment" maxLength={500} autocomplete="off" placeholder="Students see this" />
      </label>
      <button type="submit">
        <span class="target">Checked students, {labName(work.lab)}: </span>Record attempt
      </button>
    </WorkForm>
  );
}
