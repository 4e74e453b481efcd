import {
  ADJUSTMENT_KINDS,
  type Adjustment,
  type AdjustmentKind,
  isFinalAbsence,
  traitsOfKind,
} from '../../../../course/policy/adjustments.ts';
import { inRecordedOrder } from '../../../../course/policy/recorded-order.ts';
import { parseResit, plainResit } from '../../../../course/policy/resits.ts';
import type { Row, Table, ValidationErrors } from '../../../../files/csv.ts';
import { parseDecimal, parseWholeNumber } from '../../../../files/numbers.ts';
import { parseDateOrTime, parseLocalTime } from '../../../../files/times.ts';
import { byLogin } from '../../../lookup.ts';
import { recordFieldsIn } from '../records/records.ts';
import { fieldsInId, hasTag } from '../upgrade/adjustment-ids.ts';
import { parseMarks } from './attempts.ts';
import { hasColumns, type KnownNames, parseLab, parseStudent } from './rows.ts';

export const ADJUSTMENTS = 'adjustments.csv';

/** The columns that `adjustments.csv` must have, in the order of a new file. */
export const ADJUSTMENT_COLUMNS = ['id', 'login', 'lab', 'kind', 'value', 'reason', 'by', 'at'] as const;

/** The columns for the optional fields of an adjustment. */
export const ADJUSTMENT_DETAILS = ['request', 'requestChecksum', 'isPersonal', 'result', 'sheet'] as const;

export function readAdjustments(table: Table, known: KnownNames, errors: ValidationErrors): Adjustment[] {
  if (!hasColumns(table, ADJUSTMENT_COLUMNS, errors)) return [];
  const errorCount = errors.length;
  const rows = table.rows.flatMap((row): Adjustment[] => {
    const before = errors.length;
    const { cell } = row;
    // If two assistants created the file, a merge can repeat its header.
    if (cell('login') === 'login' && cell('kind') === 'kind') return [];
    const required = { id: cell('id'), reason: cell('reason'), by: cell('by'), at: isoTime(cell('at')) };
    const login = parseStudent(row, known, errors);
    const kind = ADJUSTMENT_KINDS.find((one) => one === cell('kind').toLowerCase());
    const value = plainValue(kind, cell('value'), known.course.timeZone);
    // An unknown lab has its own error, and must not look like a missing one.
    const lab = cell('lab') === '' ? undefined : (parseLab(row, known, errors) ?? cell('lab'));
    const problems = [
      ...(kind === undefined
        ? [`unknown kind "${cell('kind')}" (known: ${ADJUSTMENT_KINDS.join(', ')})`]
        : adjustmentErrors(kind, lab, value)),
      ...Object.entries(required).flatMap(([name, text]) => (text === '' ? [`"${name}" is missing`] : [])),
      ...timeErrors(required.at),
    ];
    errors.push(...problems.map((problem) => `${row.source}: ${problem}`));
    if (errors.length > before || login === undefined || kind === undefined) return [];
    const details = recordFieldsIn(row) ? detailsIn(row) : fieldsInId({ ...required, lab });
    return [{ ...required, login, lab, kind, value, ...details, source: row.source }];
  });
  const hasInvalidRows = errors.length > errorCount;
  const byId = new Map<string, Adjustment>();
  for (const row of rows) {
    const other = byId.get(row.id);
    if (other === undefined) byId.set(row.id, row);
    else if (row.login !== other.login && isSameRecord({ ...row, login: other.login }, other))
      errors.push(
        `${row.source}: id ${row.id} is for ${row.login} here, and for ${other.login} in ${other.source}; write the right student in both rows`,
      );
    else if (!isSameRecord(row, other))
      errors.push(`${row.source}: id ${row.id} is already in ${other.source}; give this row another id`);
  }
  for (const row of rows) {
    // An invalid row has its own message, and may be the target.
    if (row.kind !== 'revoke' || hasInvalidRows) continue;
    const target = byId.get(row.value);
    if (target === undefined) errors.push(`${row.source}: revokes ${row.value}, which does not exist`);
    else if (target.login !== row.login)
      errors.push(`${row.source}: revokes ${row.value}, which is about ${target.login}`);
    else if (revokesItself(row, byId))
      errors.push(
        `${row.source}: revokes ${row.value}, which leads back to this row; write the id of the decision to revoke`,
      );
  }
  return orderedForEachStudent([...byId.values()], known.course.timeZone);
}

function detailsIn({ cell }: Row): Pick<Adjustment, 'request' | 'result' | 'sheet'> {
  const [issue, checksum, personal, result, sheet] = ADJUSTMENT_DETAILS.map((name) => cell(name));
  const request =
    issue === 'none' ? issue : { issue: Number(issue), checksum: checksum ?? '', isPersonal: !!personal };
  return { ...(issue && { request }), ...(result && { result }), ...(sheet && { sheet }) };
}

/** Puts each student's rows into their recorded order. They only swap places, so lists of the whole class still follow the file. */
function orderedForEachStudent(rows: readonly Adjustment[], timeZone: string): Adjustment[] {
  const rowsOf = byLogin(inRecordedOrder(rows, timeZone));
  const taken = new Map<string, number>();
  return rows.map((row) => {
    const index = taken.get(row.login) ?? 0;
    taken.set(row.login, index + 1);
    return rowsOf(row.login)[index] ?? row;
  });
}

function revokesItself(row: Adjustment, byId: ReadonlyMap<string, Adjustment>): boolean {
  const seen = new Set<string>();
  for (let one = byId.get(row.value); one?.kind === 'revoke' && !seen.has(one.id); one = byId.get(one.value))
    seen.add(one.id);
  return seen.has(row.id);
}

/** Whether a merge has repeated a row that a command recorded. */
function isSameRecord(a: Adjustment, b: Adjustment): boolean {
  return hasTag(a.id) && (['login', 'lab', 'kind', 'value'] as const).every((key) => a[key] === b[key]);
}

/** Error messages about the time of an adjustment. A missing time is not reported here. */
export function timeErrors(at: string): string[] {
  const { problem } = parseDateOrTime(at);
  return at === '' || problem === undefined ? [] : [problem];
}

/** Converts a time to ISO 8601. A time in that format stays as it was written, and so does an invalid one. */
function isoTime(text: string): string {
  return /^[\d-]{10}[T ]\d\d:[\d:.]+(Z|[+-]\d\d:?\d\d)?$/.test(text)
    ? text
    : (parseDateOrTime(text).value ?? text);
}

/** The value of an adjustment, with a number such as `+2,5` in its plain form. */
export function plainValue(kind: string | undefined, text: string, timeZone: string): string {
  if (kind === 'resit') return plainResit(text, timeZone);
  if (kind === 'late-registration') return String(parseWholeNumber(text) ?? text);
  if (kind === 'lift-limit' || isAttempt(kind)) return text.toLowerCase();
  return kind === 'revoke' || kind?.startsWith('oral-') ? text : (parseDecimal(text) ?? text);
}

/** Whether rows of this kind record an attempt to get a lab approved. */
export function isAttempt(kind: string | undefined): boolean {
  return kind === 'approved' || kind === 'not-approved';
}

/** Error messages about the lab and value of an adjustment. */
export function adjustmentErrors(kind: AdjustmentKind, lab: string | undefined, value: string): string[] {
  const problem = valueError(kind, value);
  return [
    ...(lab === undefined && needsLab(kind, value) ? [`${kind} requires a lab`] : []),
    ...(problem === undefined ? [] : [problem]),
  ];
}

function needsLab(kind: AdjustmentKind, value: string): boolean {
  return kind === 'misconduct' ? value !== '' : traitsOfKind(kind).needsLab === true;
}

function valueError(kind: AdjustmentKind, value: string): string | undefined {
  const given = `"${value.length > 40 ? `${value.slice(0, 40)}…` : value}"`;
  const must = (isValid: boolean, rule: string): string | undefined =>
    isValid ? undefined : `${kind} must ${rule}, not ${given}`;
  switch (kind) {
    case 'points':
      return must(isNumberFrom(-100, value), 'be a number from -100 to 100, such as -10 or 2.5');
    case 'misconduct':
      return must(
        value === '' || isNumberFrom(0, value),
        'have a score from 0 to 100, or no value while the case is open',
      );
    case 'carried-over':
      return must(isNumberFrom(0, value), 'have a score from 0 to 100');
    case 'resit':
      return must(
        isResit(value),
        'have a local time and may have a cap and an earlier start, such as "2027-05-20 23:59 cap 70 from 2027-05-01 00:00"',
      );
    case 'late-registration':
      return must(/^\d{1,3}$/.test(value), 'have a number of days');
    case 'approved':
    case 'not-approved':
    case 'lift-limit':
      return must(/^([0-9a-f]{7,64})?$/.test(value), 'have a commit id of at least 7 digits, or no value');
    case 'revoke':
      return value === '' ? 'revoke requires the id of an adjustment as its value' : undefined;
    case 'oral-passed':
    case 'oral-not-passed':
    case 'oral-absent':
      if (/^([0-9a-f]{7,64}( |$))*$/.test(value) || isFinalAbsence({ kind, value })) return undefined;
      return `${kind} has no value but commits${kind === 'oral-absent' ? ' or "final"' : ''}, because it does not change points`;
    case 'note':
    case 'comment':
      return value === '' ? undefined : `${kind} has no value; its text is the reason`;
    case 'marks':
      return must(parseMarks(value) !== undefined, 'be written by the exam page');
  }
}

/** Whether `text` is a number from `min` to 100. */
function isNumberFrom(min: number, text: string): boolean {
  return /^-?\d{1,3}(\.\d{1,9})?$/.test(text) && Number(text) >= min && Number(text) <= 100;
}

function isResit(value: string): boolean {
  const { until = '', from = until } = parseResit(value) ?? {};
  return from <= until && [from, until].every((time) => parseLocalTime(time, 'UTC').value === time);
}

/** Whether an adjustment was imported from a marking sheet. */
export function isImported({ sheet }: Pick<Adjustment, 'sheet'>): boolean {
  return sheet !== undefined;
}

/** The reason that a student may read. It is empty for reasons that examiners wrote for themselves, or that may name other students. */
export function reasonForStudent(row: Adjustment): string {
  if (row.kind === 'points' && isImported(row)) return 'oral exam';
  return /^(oral-|note|marks|misconduct)/.test(row.kind) ? '' : row.reason;
}
