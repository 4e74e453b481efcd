/** Words the rows of a decision for pages. These have buttons, so their readers need no ids and no names of tables. */

import type { Adjustment } from '../../../course/policy/adjustments.ts';
import { localTime } from '../../../course/policy/dates.ts';
import { LAB_ID, labName, parseLabId } from '../../../course/policy/lab-id.ts';
import { formatCount } from '../../../plain-text.ts';
import { groupBy } from '../../lookup.ts';
import {
  type AdjustmentChange,
  MAX_LISTED_ADDITIONS,
  type RowChange,
  type TableChange,
} from './row-changes.ts';

/** One line for each row. Many new rows of a table are only counted. */
export function describeRowsPlainly(changes: readonly RowChange[], timeZone: string): string[] {
  const ofTables = changes.filter((one) => 'table' in one);
  const describe = (change: TableChange): string => describeTableChange(change, timeZone);
  const added = ofTables.filter(({ type }) => type === 'added');
  return [
    ...ofTables.filter(({ type }) => type === 'removed').map(describe),
    ...[...groupBy(added, ({ table }) => table)].flatMap(([table, rows]) =>
      rows.length > MAX_LISTED_ADDITIONS
        ? `Recorded ${formatCount(rows.length, nounOf(table))}`
        : rows.map(describe),
    ),
    // A revocation shows in the row that it revokes.
    ...changes
      .filter((one) => 'row' in one)
      .filter(({ row }) => row.kind !== 'revoke')
      .map(describeAdjustmentChange),
  ];
}

const NOUNS: Readonly<Record<string, string>> = {
  'confirmations.csv': 'confirmation',
  'extensions.csv': 'extension',
  'exemptions.csv': 'exemption',
  'choices.csv': 'chosen submission',
  'repositories.csv': 'repository name',
  'submissions.csv': 'submission',
  'adjustments.csv': 'adjustment',
  'groups.csv': 'group membership',
  'marks.csv': 'score',
  'renames.csv': 'name change',
  'left.csv': 'withdrawal',
};

function nounOf(table: string): string {
  return NOUNS[table] ?? `${table} row`;
}

function describeTableChange({ type, table, cells }: TableChange, timeZone: string): string {
  const { login, owner, old, lab, until, submittedat, repository, reason } = cells;
  const who = login ?? owner ?? old;
  const isInstant = submittedat?.endsWith('Z') && !Number.isNaN(Date.parse(submittedat));
  const words = [
    nounOf(table),
    until && `until ${until.replace('T', ' ')}`,
    submittedat && `of ${isInstant ? localTime(submittedat, timeZone) : submittedat}`,
    table === 'repositories.csv' && repository,
    cells.new && `to ${cells.new}`,
  ];
  const verb = type === 'added' ? 'Recorded' : 'Removed';
  return sentence(verb, who, lab && parseLabId(lab), words.filter(Boolean).join(' '), reason);
}

const VERBS: Readonly<Record<AdjustmentChange['type'], string>> = {
  recorded: 'Recorded',
  revoked: 'Revoked',
  restored: 'Restored',
};

function describeAdjustmentChange({ type, row }: AdjustmentChange): string {
  return sentence(
    VERBS[type],
    row.login,
    row.lab,
    adjustmentText(row),
    type === 'recorded' ? '' : row.reason,
  );
}

function sentence(
  verb: string,
  who: string | undefined,
  lab: string | undefined,
  what: string,
  reason = '',
): string {
  // A row that doesn't count can name any lab.
  const where = lab && ` in ${LAB_ID.test(lab) ? labName(lab) : lab}`;
  return `${verb}${who ? ` for ${who}` : ''}${where ?? ''}: ${what}${reason && ` (${reason})`}`;
}

/** What an adjustment decides, such as `+2 points`. */
export function adjustmentText({ kind, value }: Pick<Adjustment, 'kind' | 'value'>): string {
  const number = Number(value);
  const points = `${number} ${Math.abs(number) === 1 ? 'point' : 'points'}`;
  const texts: Readonly<Record<Adjustment['kind'], string>> = {
    points: `${number > 0 ? '+' : ''}${points}`,
    misconduct: value === '' ? 'a misconduct case' : `a score of ${points} for misconduct`,
    'late-registration': `${formatCount(number, 'free day')} for a late registration`,
    'lift-limit': 'no safety limit',
    approved: 'an approval',
    'not-approved': 'an attempt without approval',
    resit: 'a resit',
    'carried-over': `${points} from an earlier term`,
    'oral-passed': 'a passed oral exam',
    'oral-not-passed': 'a failed oral exam',
    'oral-absent': 'an absence from the oral exam',
    note: 'a private note',
    comment: 'a comment for the student',
    marks: 'the ratings of the answers',
    revoke: 'the revocation of an adjustment',
  };
  return texts[kind];
}
