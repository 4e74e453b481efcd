/** The lists "Needs attention" and "Waiting" on the staff's pages, with the buttons of each finding. */

import { commandLine } from '../../course/command-line.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import {
  type Category,
  isNote,
  type ListedFinding,
  listedAs,
  needsAttention,
  needsGitHub,
  type Offer,
  offersOf,
  previewOf,
  traitsOf,
} from '../gradebook/gradebook.ts';
import { Evidence } from './evidence.tsx';
import { RemedyForm } from './forms/remedy-form.tsx';
import { Links, type View, workPath } from './frame/site-view.tsx';

const TAGS: Readonly<Record<Category, readonly [string, string]>> = {
  regrade: ['warn', 'regrade request'],
  blocker: ['bad', 'held back'],
  anomaly: ['warn', 'check'],
  failure: ['bad', 'fails'],
  chore: ['warn', 'to do'],
  changed: ['warn', 'changed after release'],
  similar: ['bad', 'similar code'],
  identical: ['bad', 'identical code'],
  note: ['soft', 'note'],
};

interface ListProps {
  readonly view: View;
  readonly findings: readonly ListedFinding[];
  /** The labs that the page is about. */
  readonly labs: readonly string[];
  /** Problems of the private folder, which are listed first. */
  readonly warnings?: readonly string[];
  /** Whether the page is about one student or group. */
  readonly isAboutOne?: boolean;
}

/** Findings shown on pages about all students, and on pages about one student or group. */
const MAX_SHOWN = 8;
const MAX_SHOWN_OF_ONE = 3;
const MAX_LINKS = 3;
/** More buttons of one finding are folded. */
const MAX_OFFERS = 5;
/** A long list has previews only at its start. The page of each submission has the others. */
const MAX_PREVIEWED = 40;

/** The cases for a person. The findings that end by themselves are folded below them. */
export function NeedsAttention(props: ListProps) {
  const waiting = props.findings.filter(({ waitsFor }) => waitsFor !== undefined);
  return (
    <>
      <Cases {...props} />
      {waiting.length > 0 && (
        <>
          <h2>Held back for now</h2>
          <details open={props.isAboutOne === true}>
            <summary>{waiting.length} with nothing to decide</summary>
            <FindingList {...props} findings={waiting} />
          </details>
        </>
      )}
    </>
  );
}

/** Those after the first ones are folded. */
function Cases(props: ListProps) {
  const { view, isAboutOne } = props;
  const findings = props.findings.filter(needsAttention);
  if (isAboutOne && findings.length === 0) return null;
  const warnings = isAboutOne ? [] : view.term.book.warnings().map(({ text }) => text);
  const max = isAboutOne ? MAX_SHOWN_OF_ONE : MAX_SHOWN;
  const held = new Set(
    findings.flatMap(({ isBlocking, cases }) => (isBlocking ? cases.map(({ one }) => one.login) : [])),
  );
  const rest = findings.slice(max);
  return (
    <>
      <h2>
        Needs attention
        {held.size === 0 ? null : (
          <small>
            {formatCount(held.size, 'student is', 'students are')} held back until this is settled
          </small>
        )}
      </h2>
      {findings.length + warnings.length === 0 ? <p class="soft">Nothing.</p> : null}
      <FindingList {...props} findings={findings.slice(0, max)} warnings={warnings} />
      {rest.length === 0 ? null : (
        <details>
          <summary>{rest.length} more</summary>
          <FindingList {...props} findings={rest} />
        </details>
      )}
      {findings.length > 0 && !view.isServed && !isAboutOne && (
        <p class="soft">
          To settle these with buttons: <code>{commandLine('report', '--serve')}</code>
        </p>
      )}
    </>
  );
}

/** What staff should know about a submission, but can't settle. */
export function Notes({ findings }: Pick<ListProps, 'findings'>) {
  const notes = findings.filter(isNote);
  if (notes.length === 0) return null;
  return (
    <>
      <h2>Notes</h2>
      <ul class="plain">
        {notes.map(({ text, check }) => (
          <li>
            {plainText(text)}
            {check !== undefined && (
              <>
                {' '}
                · <a href={`#${check}`}>see the run</a>
              </>
            )}
          </li>
        ))}
      </ul>
    </>
  );
}

interface RemediesProps extends Pick<ListProps, 'view' | 'isAboutOne'> {
  readonly finding: ListedFinding;
  readonly hasPreviews: boolean;
}

/** The buttons of a finding, and the commands of what has no button. */
function Remedies({ view, finding, isAboutOne, hasPreviews }: RemediesProps) {
  const offers = offersOf(view.term.book, finding);
  const buttons = offers.filter((offer) => view.isServed && !needsGitHub(offer));
  const commands = offers.filter((offer) => !view.isServed || needsGitHub(offer));
  const form = (offer: Offer, index: number) => (
    <RemedyForm
      view={view}
      offer={offer}
      preview={
        hasPreviews && index < MAX_OFFERS
          ? previewOf(view.term.book, offer, finding.labs.includes(offer.lab) ? offer.lab : finding.labs[0])
          : undefined
      }
      isDetailed={isAboutOne && offer.type === 'confirm'}
    />
  );
  const isLong = buttons.length > MAX_OFFERS;
  const folded = buttons.filter(({ name, type }) => (isLong ? name !== '' : type === 'misconduct'));
  return (
    <>
      <div class="remedies">
        {buttons.filter((offer) => !folded.includes(offer)).map(form)}
        {folded.length > 0 && (
          <details>
            <summary>{isLong ? 'Settle them one by one' : 'Record misconduct'}</summary>
            {folded.map(form)}
          </details>
        )}
      </div>
      {commands.length > 0 && (
        <div class="commands">
          {commands.map((offer) => (
            <RemedyForm view={view} offer={offer} />
          ))}
        </div>
      )}
    </>
  );
}

function FindingList({ view, findings, labs, isAboutOne = false, warnings = [] }: ListProps) {
  if (findings.length + warnings.length === 0) return null;
  return (
    <ul class="todo">
      {warnings.map((text) => (
        <li>
          <span class="who">Private folder</span>
          <span>{plainText(text)}</span>
          <span class="tag warn">ignored</span>
        </li>
      ))}
      {findings.map((finding, index) => {
        const tag = (
          <span class={`tag ${TAGS[listedAs(finding)][0]}`}>
            {TAGS[listedAs(finding)][1]}
            {labs.length > 1 && ` · ${describeLabs(finding.labs, labs)}`}
          </span>
        );
        return (
          <li data-kind={view.isServed ? finding.kind : undefined}>
            <span class={view.isServed ? 'who about' : 'who'}>
              <Links
                links={finding.owners.map((owner) => ({
                  text: owner,
                  // A submission of an earlier year has only the page that compares it.
                  href: owner.includes('/')
                    ? comparisonHref(view, finding)
                    : view.up + workPath({ lab: finding.labs[0], owner }),
                }))}
                max={MAX_LINKS}
              />
              <SomeMembers finding={finding} />
              {view.isServed && tag}
            </span>
            <span>
              <Description view={view} finding={finding} />
              <Evidence view={view} finding={finding} />
            </span>
            {!view.isServed && tag}
            {(view.isServed || isAboutOne) && (
              <Remedies
                view={view}
                finding={finding}
                isAboutOne={isAboutOne}
                hasPreviews={index < MAX_PREVIEWED}
              />
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** Names the students, if the case isn't about all members of a group. */
function SomeMembers({ finding: { cases, category } }: { readonly finding: ListedFinding }) {
  const logins = new Set(cases.map(({ one }) => one.login));
  const isForAll = cases.every(({ one }) => one.work.members.every((login) => logins.has(login)));
  // The page of one student has only her side of copied code.
  if (isForAll || category === 'identical' || category === 'similar') return null;
  return <small class="evidence">only {plainText([...logins].join(', '))}</small>;
}

function comparisonHref(view: View, { labs: [lab], pair }: ListedFinding): string {
  return `${view.up}${view.privateFolder}similarity/${lab}/${pair?.page ?? 'index.html'}`;
}

/** `lab 4`, `labs 1, 2 and 4`, or `all labs`. */
function describeLabs(labs: readonly string[], all: readonly string[]): string {
  if (labs.length === all.length) return 'all labs';
  const numbers = labs.map(labNumber);
  const last = numbers.pop();
  return numbers.length === 0 ? `lab ${last}` : `labs ${numbers.join(', ')} and ${last}`;
}

function Description({ view, finding }: { readonly view: View; readonly finding: ListedFinding }) {
  const { category, text, request, pair, labs, owners } = finding;
  const [lab] = labs;
  const page = view.up + workPath({ lab, owner: owners[0] ?? '' });
  if (request !== undefined) {
    const { by, reason, result, check } = request;
    const target = result === undefined ? '' : `#${result.id}`;
    return (
      <>
        {plainText(by)} asks for a regrade of <a href={page + target}>{plainText(result?.title ?? check)}</a>:
        “{plainText(reason)}” (#{request.issue}
        {request.reopenedAfter?.length ? ', reopened after its answer' : ''})
      </>
    );
  }
  if (pair !== undefined)
    return (
      <>
        {plainText(text)} · <a href={comparisonHref(view, finding)}>compare</a>
      </>
    );
  if (category === 'identical')
    return <>{['Submitted the same code', ...(finding.partners ?? [])].join('; ')}</>;
  if (finding.check !== undefined)
    return (
      <>
        {plainText(text)} · <a href={`${page}#${finding.check}`}>see the run</a>
      </>
    );
  if (traitsOf(finding.kind).startsWithName) return <>{plainText(text)}</>;
  return <>{plainText(text.slice(0, 1).toUpperCase() + text.slice(1))}</>;
}
