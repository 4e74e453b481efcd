/** The facts behind a case in "Needs attention": the decisions and commits that it is about, and identical code side by side. */

import { labName } from '../../course/policy/lab-id.ts';
import { Table } from '../../feedback/viewer/page/data-table.tsx';
import { plainText } from '../../plain-text.ts';
import {
  adjustmentsOf,
  adjustmentText,
  type Copy,
  identicalCopies,
  type ListedFinding,
} from '../gradebook/gradebook.ts';
import { LocalTime, type View, workPath } from './frame/site-view.tsx';

interface Props {
  readonly view: View;
  readonly finding: ListedFinding;
}

/** The first submissions of identical code. Its comparison has all of them. */
const MAX_COPIES = 4;

/** One line for each fact. */
export function Evidence({ view, finding }: Props) {
  if (finding.category === 'identical')
    return (
      <>
        {finding.labs.map((lab) => (
          <CopyLines view={view} finding={finding} lab={lab} />
        ))}
      </>
    );
  const { remedies = [], cases, text } = finding;
  const decisions = adjustmentsOf(view.term.book, ...cases.map(({ one }) => one.login)).filter(({ id }) =>
    remedies.some((one) => one.type === 'revoke' && one.id === id),
  );
  const commits = remedies
    .filter((one) => one.type === 'submission')
    .filter(({ commit }) => commit !== '' && !text.includes(commit.slice(0, 12)));
  return (
    <>
      {decisions.map((row) => (
        <small class="evidence">
          {plainText(`${row.by} recorded ${adjustmentText(row)} for ${row.login}`)},{' '}
          {/* A typed row may have only a date, or a local time. */}
          {row.at.endsWith('Z') ? <LocalTime view={view} at={row.at} /> : plainText(row.at)}: “
          {plainText(row.reason)}”
        </small>
      ))}
      {commits.map(({ commit, at }) => (
        <small class="evidence">
          <Commit commit={commit} />, time: <LocalTime view={view} at={at} />
        </small>
      ))}
    </>
  );
}

function CopyLines({ view, finding, lab }: Props & { readonly lab: string }) {
  const copies = identicalCopies(view.term.book, lab, finding.owners);
  // The page of an owner whose case is decided has no comparison.
  const work = finding.cases.find(({ one }) => one.work.lab === lab)?.one.work;
  return (
    <>
      {copies.slice(0, MAX_COPIES).map((copy) => (
        <small class="evidence">
          {plainText(copy.owner)}: <Commit commit={copy.graded.grading.commit} />,{' '}
          <LocalTime view={view} at={copy.at} />
        </small>
      ))}
      {work && (
        <small class="evidence">
          <a href={`${view.up}${workPath(work)}#${anchorOf(finding)}`}>
            Compare the code of {labName(lab)}
            {copies.length > MAX_COPIES && `, with ${copies.length - MAX_COPIES} more`}
          </a>
        </small>
      )}
    </>
  );
}

function anchorOf({ owners }: ListedFinding): string {
  return `same-${owners.join('-')}`;
}

function Commit({ commit }: { readonly commit: string | undefined }) {
  if (commit === undefined) return <>upload</>;
  return (
    <>
      commit <code>{plainText(commit.slice(0, 12))}</code>
    </>
  );
}

/** All submissions with the same code, and the files of `owner` beside those of the earliest other one. */
export function IdenticalCode({ view, finding, owner }: Props & { readonly owner: string }) {
  const [lab] = finding.labs;
  const copies = identicalCopies(view.term.book, lab, finding.owners);
  const other = copies.find((one) => one.owner !== owner);
  const sides = copies
    .filter((one) => one.owner === owner || one === other)
    .map((one) => ({ owner: one.owner, files: one.graded.load().grading?.code ?? [] }));
  const paths = [...new Set(sides.flatMap(({ files }) => files.map(({ path }) => path)))];
  const counts = ({ owner: name, graded }: Copy): boolean =>
    view.term.labs
      .find(({ id }) => id === lab)
      ?.owners.some(({ work, counted }) => work.owner === name && counted.includes(graded)) === true;
  return (
    <>
      <h2 id={anchorOf(finding)}>
        The same code
        <small>apart from line ends, trailing spaces and untouched starter code</small>
      </h2>
      <Table
        rows={copies}
        columns={[
          {
            title: 'Submitted by',
            cell: (one) => <a href={view.up + workPath({ lab, owner: one.owner })}>{plainText(one.owner)}</a>,
          },
          { title: 'First submitted', cell: ({ at }) => <LocalTime view={view} at={at} /> },
          { title: 'Submission', cell: ({ graded }) => <Commit commit={graded.grading.commit} /> },
          { title: 'Counts', cell: (one) => (counts(one) ? 'yes' : 'no') },
        ]}
      />
      {paths.length === 0 && <p class="soft">These submissions were stored without their code.</p>}
      {paths.map((path) => (
        <details>
          <summary>{plainText(path)}, side by side</summary>
          <div class="side-by-side">
            {sides.map(({ owner: name, files }) => {
              const text = files.find((file) => file.path === path)?.text;
              return (
                <div>
                  <strong>{plainText(name)}</strong>
                  {text === undefined ? (
                    <p class="soft">The stored submission doesn’t have this file.</p>
                  ) : (
                    <pre>{plainText(text.replace(/\r\n?/g, '\n'))}</pre>
                  )}
                </div>
              );
            })}
          </div>
        </details>
      ))}
    </>
  );
}
