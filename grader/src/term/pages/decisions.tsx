import { localTime, plainTime } from '../../course/policy/dates.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { plainText } from '../../plain-text.ts';
import { memberName } from '../gradebook/actions/adjust.ts';
import { formatVersion, idOfRow, rowName, versionName } from '../gradebook/attention/version-text.ts';
import type { Book, OwnerWork } from '../gradebook/book/book.ts';
import type { Step, Values } from '../gradebook/remedies/action.ts';
import { ACTIONS } from '../gradebook/remedies/actions.ts';
import { groupExtension } from '../gradebook/remedies/favors.ts';
import type { Offer } from '../gradebook/remedies/offers.ts';
import { basisOfStep } from '../gradebook/remedies/seen-facts.ts';
import { sameName } from '../names.ts';
import { RemedyForm } from './forms/remedy-form.tsx';
import type { View } from './frame/site-view.tsx';

/** A row that staff have entered, and the step that removes it. */
interface Decision extends Omit<Offer, 'logins'> {
  readonly text: string;
}

const NAMES = {
  extension: 'extension',
  exemption: 'exemption',
  choose: 'choice',
  repository: 'assignment of the repository',
  confirm: 'confirmation',
} as const;

function decisionsAbout(book: Book, work: OwnerWork, logins: readonly string[]): Decision[] {
  const { lab, owner } = work;
  const of = <T extends { readonly lab: string; readonly login: string }>(rows: readonly T[]): T[] =>
    rows.filter((row) => row.lab === lab && logins.includes(row.login));
  const isOwn = (row: { readonly lab: string; readonly owner: string }): boolean =>
    row.lab === lab && [owner, ...logins].some((name) => sameName(name, row.owner));
  const { rows } = work.historyOf(logins);
  const signed = (text: string, source: string): string => {
    const line = rows.find((row) => row.source === source)?.added;
    return line === undefined ? text : `${text} (${line.by}, ${localTime(line.at, book.course.timeZone)})`;
  };
  const decision = (type: keyof typeof NAMES, name: string, text: string, values: Values = {}): Decision => {
    const step = { type, lab, name, values: { ...values, remove: 'yes' } };
    return { ...step, text, label: `Remove the ${NAMES[type]}`, basis: basisOfStep(work, step) };
  };
  const chosenName = (commit: string): string => {
    const chosen = work.submissions.find(({ commits }) => commits.some((one) => one.startsWith(commit)));
    return chosen === undefined ? commit : versionName(book, work, chosen);
  };
  return [
    ...of(book.extensions).map(({ login, until, reason, source }) =>
      decision(
        'extension',
        memberName(work, login),
        signed(`Extension until ${plainTime(until)}: ${reason}`, source),
        {
          until,
        },
      ),
    ),
    ...of(book.exemptions).map(({ login, reason, source }) =>
      decision('exemption', memberName(work, login), signed(`Exempt: ${reason}`, source)),
    ),
    ...book.choices
      .filter(isOwn)
      .map((row) =>
        decision('choose', row.owner, signed(`Chose ${chosenName(row.commit)}: ${row.reason}`, row.source)),
      ),
    ...book.assigned
      .filter(isOwn)
      .map((row) => decision('repository', row.owner, signed(`The repository is ${row.name}`, row.source))),
    ...of(book.confirmations).map(({ login, anomaly, by, reason }) =>
      decision(
        'confirm',
        memberName(work, login),
        `${by} settled ${anomaly.replace(/\b([0-9a-f]{12})[0-9a-f]+/g, '$1')}: ${reason}`,
        { finding: anomaly },
      ),
    ),
  ];
}

interface DecisionsProps {
  readonly view: View;
  /** One lab of a student or group, or all labs of `login`. */
  readonly work: readonly OwnerWork[];
  readonly login?: string;
}

/** What staff have entered besides adjustments, and the forms for more. */
export function Decisions({ view, work, login }: DecisionsProps) {
  const decisions = work.flatMap((one) =>
    decisionsAbout(view.term.book, one, login === undefined ? one.members : [login]),
  );
  if (decisions.length === 0 && !view.isServed) return null;
  return (
    <>
      <h2 id="decisions">Decisions</h2>
      {decisions.length > 0 && (
        <ul class="todo">
          {decisions.map(({ text, ...step }) => (
            <li>
              <span class="who">{login === undefined ? plainText(step.name) : labName(step.lab)}</span>
              <span>{plainText(text)}</span>
              {view.isServed && <RemedyForm view={view} offer={step} />}
              <GroupExtension view={view} decision={step} />
            </li>
          ))}
        </ul>
      )}
      {view.isServed &&
        work.map((one) => (
          <EntryForms
            view={view}
            work={one}
            name={login === undefined ? one.owner : memberName(one, login)}
          />
        ))}
    </>
  );
}

function GroupExtension({ view, decision }: { readonly view: View; readonly decision: Step }) {
  const group = groupExtension(view.term.book, { ...decision, values: { until: decision.values.until } });
  if (group === undefined) return null;
  return (
    <div class="commands">
      <span class="warn">{plainText(group.text)}</span> <RemedyForm view={view} offer={group.offer} />
    </div>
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
          basis: basisOfStep(work, { type, lab, name, values: {} }),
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
