import { localTime } from '../../course/policy/dates.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { hasCommit } from '../../course/policy/limit.ts';
import { plainText } from '../../plain-text.ts';
import {
  ACTIONS,
  type Book,
  basisFor,
  basisOfStep,
  type Decision,
  decisionText,
  formatVersion,
  groupExtension,
  idOfRow,
  instantOf,
  isCounting,
  memberName,
  nounOf,
  type OwnerWork,
  rowName,
  type Step,
  versionName,
} from '../gradebook/gradebook.ts';
import { RemedyForm } from './forms/remedy-form.tsx';
import type { View } from './frame/site-view.tsx';

interface DecisionsProps {
  readonly view: View;
  /** One lab of a student or group, or all labs of `login`. */
  readonly work: readonly OwnerWork[];
  readonly login?: string;
}

/** What staff have decided besides adjustments, and the forms for more. */
export function Decisions({ view, work, login }: DecisionsProps) {
  const { decisions } = view.term.book;
  const all =
    login === undefined
      ? work.flatMap(({ lab, members }) => decisions.of(...members).filter((one) => one.lab === lab))
      : decisions.of(login);
  const listed = all.filter(isListed);
  if (listed.length === 0 && !view.isServed) return null;
  const labOf = ({ lab }: Decision): string => (lab === undefined ? 'All labs' : labName(lab));
  return (
    <>
      <h2 id="decisions">Decisions</h2>
      <DecisionList view={view} decisions={listed} titleOf={login === undefined ? nameIn : labOf} />
      {view.isServed &&
        work.map((one) => (
          <EntryForms
            view={view}
            work={one}
            name={login === undefined ? one.owner : memberName(one, login)}
          />
        ))}
      {view.isServed && login !== undefined && <StandingExtension view={view} login={login} />}
    </>
  );
}

/** The decisions that are on no student's page, such as that a student has left. */
export function TermDecisions({ view }: { readonly view: View }) {
  const listed = view.term.book.decisions.all.filter(
    (one) => isListed(one) && one.lab === undefined && one.logins.length === 0 && one.partOf === undefined,
  );
  if (listed.length === 0) return null;
  return (
    <details id="decisions">
      <summary>Decisions about students who left, and about files</summary>
      <DecisionList view={view} decisions={listed} titleOf={() => 'Term'} />
    </details>
  );
}

/** A revocation shows in its target, and a row that `collect` wrote is no decision. */
function isListed({ adjustment, revokes, table, isTyped }: Decision): boolean {
  return adjustment === undefined && revokes === undefined && !(isTyped && table === 'submissions.csv');
}

function nameIn({ cells, logins }: Decision): string {
  return cells.owner ?? logins.join(', ');
}

interface ListProps {
  readonly view: View;
  readonly decisions: readonly Decision[];
  readonly titleOf: (decision: Decision) => string;
}

function DecisionList({ view, decisions, titleOf }: ListProps) {
  if (decisions.length === 0) return null;
  const { book } = view.term;
  return (
    <ul class="todo">
      {decisions.map((one) => (
        <li>
          <span class="who">{plainText(titleOf(one))}</span>
          <span class={isCounting(one) ? undefined : 'soft'}>
            {plainText(sentenceOf(book, one))} <br />
            <small class="soft" title={one.source}>
              id {one.id}
            </small>
          </span>
          <TakeBack view={view} decision={one} />
          {one.table === 'extensions.csv' && isCounting(one) && <GroupExtension view={view} decision={one} />}
        </li>
      ))}
    </ul>
  );
}

/** When a decision was made. A date without a time stays as it was typed. */
export function timeText(at: string, timeZone: string): string {
  const instant = instantOf(at, timeZone);
  return instant === undefined ? at : localTime(instant, timeZone);
}

function sentenceOf(book: Book, one: Decision): string {
  const { timeZone } = book.course;
  const signed = ({ by, at }: Decision): string => [by, timeText(at, timeZone)].filter(Boolean).join(', ');
  const work = book.workOf(one.logins[0] ?? '').find(({ lab }) => lab === one.lab);
  const chosen =
    one.table === 'choices.csv' &&
    work?.submissions.find((other) => hasCommit(other, one.cells.commit ?? ''));
  const text = work && chosen ? `choice of ${versionName(book, work, chosen)}` : decisionText(one, timeZone);
  const revocation = book.decisions.revocationOf(one);
  return [
    text.charAt(0).toUpperCase() + text.slice(1),
    one.cells.reason && `: ${one.cells.reason}`,
    signed(one) && ` (${signed(one)})`,
    revocation && `. No longer in force${signed(revocation) && ` (${signed(revocation)})`}.`,
    one.state === 'overruled' && '. Another row counts instead.',
  ]
    .filter(Boolean)
    .join('');
}

/** The button that takes a decision back, or that restores it. One that was replaced returns when its replacement is taken back. */
export function TakeBack({ view, decision }: { readonly view: View; readonly decision: Decision }) {
  const { book } = view.term;
  const revocation = book.decisions.revocationOf(decision);
  const whole = revocation && book.decisions.withId(revocation.partOf);
  if (!view.isServed || (whole && whole.revokes === undefined)) return null;
  const step = {
    type: 'revoke',
    lab: '',
    name: decision.logins[0] ?? '',
    values: { id: (revocation ?? decision).id },
  } as const;
  const label = `${revocation ? 'Restore' : 'Take back'} the ${nounOf(decision)}`;
  return <RemedyForm view={view} offer={{ ...step, label, basis: basisFor(book, step, { logins: [] }) }} />;
}

function GroupExtension({ view, decision }: { readonly view: View; readonly decision: Decision }) {
  const { book } = view.term;
  const [login] = decision.logins;
  const row = book.extensions.find(({ source }) => source === decision.source);
  if (login === undefined || row?.lab === undefined) return null;
  const group = groupExtension(book, {
    type: 'extension',
    lab: row.lab,
    name: `@${login}`,
    values: { until: row.until, days: row.days?.toString() },
  });
  if (group === undefined) return null;
  return (
    <div class="commands">
      <span class="warn">{plainText(group.text)}</span> <RemedyForm view={view} offer={group.offer} />
    </div>
  );
}

function StandingExtension({ view, login }: { readonly view: View; readonly login: string }) {
  const label = 'Grant more days from today on';
  return (
    <details class="enter">
      <summary>All labs: enter a standing extension for {plainText(login)}</summary>
      <RemedyForm view={view} offer={{ type: 'extension', lab: '', name: `@${login}`, values: {}, label }} />
    </details>
  );
}

function EntryForms({
  view,
  work,
  name,
}: {
  readonly view: View;
  readonly work: OwnerWork;
  readonly name: string;
}) {
  const { book } = view.term;
  const { lab, submissions, pushes } = work;
  const form = (type: Step['type'], commit?: readonly (readonly [string, string])[]) =>
    commit?.length !== 0 && (
      <RemedyForm
        view={view}
        offer={{
          type,
          lab,
          name,
          values: {},
          label: ACTIONS[type].label,
          basis: basisOfStep(book, work, { type, lab, name, values: {} }),
        }}
        options={commit ? { commit } : {}}
        isDetailed
      />
    );
  const dated = submissions.filter(({ at }) => at !== undefined).toReversed();
  return (
    <details class="enter">
      <summary>
        {labName(lab)}: enter an extension, exemption, resit, choice, time or repository for {plainText(name)}
      </summary>
      {form('extension')}
      {form('exemption')}
      {form('resit')}
      {form(
        'choose',
        dated.map((one) => [one.first.commit, formatVersion(book, work, one)]),
      )}
      {form('time', [
        ...new Map(
          pushes.toReversed().map((row) => [idOfRow(row), `${rowName(book, row)} (${row.repository})`]),
        ),
      ])}
      {form('submission')}
      {form('repository')}
    </details>
  );
}
