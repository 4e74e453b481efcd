/** What a decision says, in the words of a person. Pages, commands and findings all use these. */

import type { Adjustment } from '../../../../course/policy/adjustments.ts';
import { dayCount, localTime, plainTime } from '../../../../course/policy/dates.ts';
import { formatDate } from '../../../../course/rules/rules.ts';
import { parseDateOrTime, parseLocalTime } from '../../../../files/times.ts';
import { formatCount } from '../../../../plain-text.ts';
import { FILE_EDITS, rowInEdit } from '../records/decided-tables.ts';
import type { Cells } from '../records/records.ts';
import { ADJUSTMENTS } from '../tables/adjustment-rows.ts';
import { instantOf } from '../tables/submissions.ts';
import type { Decision } from './decisions.ts';

const NOUNS: Readonly<Record<string, string>> = {
  'confirmations.csv': 'confirmation',
  'extensions.csv': 'extension',
  'exemptions.csv': 'exemption',
  'choices.csv': 'choice',
  'repositories.csv': 'repository name',
  'submissions.csv': 'submission',
  'renames.csv': 'name change',
  'left.csv': 'withdrawal',
  [ADJUSTMENTS]: 'adjustment',
  [FILE_EDITS]: 'change',
};

export function nounOf({ table }: Pick<Decision, 'table'>): string {
  return NOUNS[table] ?? 'decision';
}

/** Such as `extension until 2027-03-20 23:59`, without the student, the lab and the reason. */
export function decisionText(decision: Decision, timeZone: string): string {
  if (decision.adjustment !== undefined) return adjustmentText(decision.adjustment);
  return `${nounOf(decision)} ${detailsOf(decision, timeZone)}`.trim();
}

function detailsOf({ table, cells }: Decision, timeZone: string): string {
  const { anomaly = '', commit = '', repository = '', submittedat = '', file, movedto } = cells;
  switch (table) {
    case 'confirmations.csv':
      return `of “${anomaly.replace(/ .*/, '').replaceAll('-', ' ')}”`;
    case 'extensions.csv':
      return extensionText(cells, timeZone);
    case 'choices.csv':
      return `of ${commit.slice(0, 7)}`;
    case 'repositories.csv':
      return repository;
    case 'submissions.csv': {
      const instant = instantOf(submittedat, timeZone);
      return instant === undefined ? 'without a time' : `of ${localTime(instant, timeZone)}`;
    }
    case 'renames.csv':
      return `from ${cells.old} to ${cells.new}`;
    case 'left.csv':
      return `of ${cells.login}`;
    case FILE_EDITS:
      return movedto ? `of the name ${file} to ${movedto}` : `of a row in ${file}: ${changedCells(cells)}`;
    default:
      return '';
  }
}

function extensionText({ lab, until = '', days = '', from = '' }: Cells, timeZone: string): string {
  const local = parseLocalTime(until, timeZone).value;
  if (until !== '') return `until ${local === undefined ? until : plainTime(local)}`;
  const first = lab ? undefined : parseDateOrTime(from).value?.slice(0, 10);
  return `of ${dayCount(Number.parseInt(days, 10))}${first === undefined ? '' : ` from ${formatDate(first)} on`}`;
}

function changedCells(cells: Cells): string {
  const [before, after] = [rowInEdit(cells.before), rowInEdit(cells.after)];
  return Object.keys({ ...before, ...after })
    .filter((column) => before[column] !== after[column])
    .map((column) => `${before[column] ?? 'nothing'} → ${after[column] ?? 'nothing'}`)
    .join(', ');
}

/** What an adjustment decides, such as `+2 points`. */
export function adjustmentText({ kind, value }: Pick<Adjustment, 'kind' | 'value'>): string {
  const number = Number(value);
  const points = `${number} ${Math.abs(number) === 1 ? 'point' : 'points'}`;
  const texts: Readonly<Record<Adjustment['kind'], string>> = {
    points: `${number > 0 ? '+' : ''}${points}`,
    misconduct: value === '' ? 'a misconduct case' : `a score of ${points} for misconduct`,
    'late-registration': `${formatCount(number, 'late day')} waived for a late registration`,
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
