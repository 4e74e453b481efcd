/** The decisions that a step recorded, revoked or restored, and their lines for a page or the terminal. */

import type { Adjustment } from '../../../../course/policy/adjustments.ts';
import { LAB_ID, labName } from '../../../../course/policy/lab-id.ts';
import { formatCount } from '../../../../plain-text.ts';
import { groupBy } from '../../../lookup.ts';
import type { Book } from '../../facts/book/book.ts';
import { decisionText, nounOf } from '../../facts/book/decision-text.ts';
import type { Decision } from '../../facts/book/decisions.ts';

/** Where effects are shown. Only the terminal needs ids and commands. */
export type Medium = 'page' | 'terminal';

export interface RowChange {
  readonly type: 'recorded' | 'revoked' | 'restored';
  /** Never a revocation: that shows in its target. */
  readonly decision: Decision;
}

/** `known` has the ids of the records from before the step. */
export function changedRows(known: ReadonlySet<string>, { decisions }: Book): RowChange[] {
  const changed = decisions.all
    .filter(({ id, key }) => key !== undefined && !known.has(id))
    .map((one) => decisions.originOf(one))
    // Another revocation can still hold what one of them restores.
    .filter(({ record, isTakenBack }) => isTakenBack === (record.state === 'revoked'));
  return [...new Set(changed.map(({ record }) => record))]
    .map((decision): RowChange => {
      if (decision.state === 'revoked') return { type: 'revoked', decision };
      return { type: known.has(decision.id) ? 'restored' : 'recorded', decision };
    })
    .sort((a, b) => Number(b.type === 'revoked') - Number(a.type === 'revoked'));
}

const MAX_LISTED_ADDITIONS = 8;

/** One line for each decision. Many new rows of a table are only counted, unless they are adjustments. */
export function describeRows(changes: readonly RowChange[], timeZone: string, medium: Medium): string[] {
  return [...groupBy(changes, ({ type, decision }) => `${type} ${decision.table}`).values()].flatMap(
    (same) => {
      const [{ type, decision }] = same;
      if (type === 'recorded' && decision.adjustment === undefined && same.length > MAX_LISTED_ADDITIONS)
        return `Recorded ${formatCount(same.length, nounOf(decision))}`;
      return same.map((one) => (medium === 'page' ? forPage : forTerminal)(one, timeZone));
    },
  );
}

const VERBS: Readonly<Record<RowChange['type'], string>> = {
  recorded: 'Recorded',
  revoked: 'Revoked',
  restored: 'Restored',
};

/** A page has buttons, so its readers need no ids. */
function forPage(change: RowChange, timeZone: string): string {
  const { type, decision } = change;
  const who = ownerOf(decision);
  // A row that doesn't count can name any lab.
  const where = decision.lab && ` in ${LAB_ID.test(decision.lab) ? labName(decision.lab) : decision.lab}`;
  return `${VERBS[type]}${who && ` for ${who}`}${where ?? ''}: ${decisionText(decision, timeZone)}${reasonOf(change)}`;
}

function forTerminal(change: RowChange, timeZone: string): string {
  const { type, decision } = change;
  const { id, lab, adjustment } = decision;
  const what = adjustment === undefined ? decisionText(decision, timeZone) : kindAndValue(adjustment);
  const who = ownerOf(decision);
  const verb = type === 'recorded' ? 'Recorded as' : VERBS[type];
  return `${verb} ${id}: ${what}${lab === undefined ? '' : ` in ${lab}`}${who && ` for ${who}`}${reasonOf(change)}`;
}

/** Empty if the text of the decision names its student. */
function ownerOf({ table, cells }: Decision): string {
  return table === 'left.csv' ? '' : (cells.login ?? cells.owner ?? '');
}

/** The texts of an exam are long, and their author has just typed them. */
function reasonOf({ type, decision: { adjustment, cells } }: RowChange): string {
  return !cells.reason || (type === 'recorded' && adjustment !== undefined) ? '' : ` (${cells.reason})`;
}

const WITH_NUMBER: readonly Adjustment['kind'][] = [
  'points',
  'misconduct',
  'late-registration',
  'carried-over',
];

/** As `adjust` takes them. */
function kindAndValue({ kind, value }: Adjustment): string {
  const sign = kind === 'points' && Number(value) > 0 ? '+' : '';
  return WITH_NUMBER.includes(kind) && value !== '' ? `${kind} ${sign}${value}` : kind;
}
