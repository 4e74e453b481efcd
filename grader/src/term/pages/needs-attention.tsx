import { plainText } from '../../plain-text.ts';
import { HOW_TO_CONFIRM } from '../gradebook/confirm.ts';
import type { Issue } from './issues.ts';
import { Links, type View, workPath } from './site-view.tsx';

const TAGS: Readonly<Record<Issue['kind'], readonly [string, string]>> = {
  regrade: ['warn', 'regrade request'],
  blocker: ['bad', 'not released'],
  anomaly: ['warn', 'check'],
  limit: ['warn', 'no effect'],
  changed: ['warn', 'changed after release'],
  similar: ['bad', 'similar code'],
  identical: ['bad', 'identical code'],
  note: ['soft', 'note'],
  late: ['soft', 'late'],
};

interface IssuesProps {
  readonly view: View;
  readonly issues: readonly Issue[];
  /** The labs that the page is about. */
  readonly labs: readonly string[];
  /** Problems of the private folder, which are listed first. */
  readonly warnings?: readonly string[];
  /** Whether the page is about one student or group. */
  readonly isAboutOne?: boolean;
}

/** Issues shown on pages about all students, and on pages about one student or group. */
const MAX_SHOWN = 8;
const MAX_SHOWN_OF_ONE = 3;
const MAX_LINKS = 3;

/** The issues as a list. Those after the first ones are folded. */
export function NeedsAttention(props: IssuesProps) {
  const { view, issues, isAboutOne } = props;
  const warnings = isAboutOne ? [] : view.term.book.warnings();
  const max = isAboutOne ? MAX_SHOWN_OF_ONE : MAX_SHOWN;
  const held = new Set(
    issues.flatMap(({ kind, works }) => (kind === 'blocker' ? works.map(({ owner }) => owner) : [])),
  );
  const rest = issues.slice(max);
  return (
    <>
      <h2>
        Needs attention
        {held.size === 0 ? null : <small>{held.size} can’t be released until this is settled</small>}
      </h2>
      {issues.length + warnings.length === 0 ? <p class="soft">Nothing.</p> : null}
      <IssueList {...props} issues={issues.slice(0, max)} warnings={warnings} />
      {rest.length === 0 ? null : (
        <details>
          <summary>{rest.length} more</summary>
          <IssueList {...props} issues={rest} />
        </details>
      )}
      {issues.some(({ isAnomaly }) => isAnomaly) ? <p class="soft">{HOW_TO_CONFIRM}</p> : null}
    </>
  );
}

function IssueList({ view, issues, labs, warnings = [] }: IssuesProps) {
  if (issues.length + warnings.length === 0) return null;
  return (
    <ul class="todo">
      {warnings.map((text) => (
        <li>
          <span class="who">Private folder</span>
          <span>{plainText(text)}</span>
          <span class="tag warn">ignored</span>
        </li>
      ))}
      {issues.map((issue) => (
        <li>
          <span class="who">
            <Links
              links={issue.works.map((work) => ({
                text: work.owner,
                href: view.up + workPath(work),
              }))}
              max={MAX_LINKS}
            />
          </span>
          <span>
            <Description view={view} issue={issue} />
          </span>
          <span class={`tag ${TAGS[issue.kind][0]}`}>
            {TAGS[issue.kind][1]}
            {labs.length > 1 && ` · ${describeLabs(issue.labs, labs)}`}
          </span>
        </li>
      ))}
    </ul>
  );
}

/** `lab 4`, `labs 1, 2 and 4`, or `all labs`. */
function describeLabs(labs: readonly string[], all: readonly string[]): string {
  if (labs.length === all.length) return 'all labs';
  const numbers = labs.map((lab) => lab.slice(3));
  const last = numbers.pop();
  return numbers.length === 0 ? `lab ${last}` : `labs ${numbers.join(', ')} and ${last}`;
}

function Description({ view, issue }: { readonly view: View; readonly issue: Issue }) {
  const { kind, text, request, pair, works } = issue;
  const [work] = works;
  if (request !== undefined && work !== undefined) {
    const { by, reason, result, check } = request;
    const target = result === undefined ? '' : `#${result.id}`;
    return (
      <>
        {plainText(by)} asks for a regrade of{' '}
        <a href={view.up + workPath(work) + target}>{plainText(result?.title ?? check)}</a>: “
        {plainText(reason)}” (#{request.issue})
      </>
    );
  }
  if (pair !== undefined)
    return (
      <>
        {Math.floor(pair.similarity * 100)}% of the code is the same, without starter code ·{' '}
        <a href={`${view.up}${view.privateFolder}similarity/${work?.lab}/${pair.page ?? 'index.html'}`}>
          compare
        </a>
      </>
    );
  if (kind === 'identical') return <>Submitted the same code</>;
  if (issue.check !== undefined && work !== undefined)
    return (
      <>
        {plainText(text)} · <a href={`${view.up}${workPath(work)}#${issue.check}`}>see the run</a>
      </>
    );
  // These can start with a login or the name of a file.
  if (issue.isAnomaly) return <>{plainText(text)}</>;
  return <>{plainText(text.slice(0, 1).toUpperCase() + text.slice(1))}</>;
}
