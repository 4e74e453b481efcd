/** What Moodle's worksheet says about each student. `cases/worksheet.ts` compares it with the private folder. */
import { parseInstant } from '../../files/times.ts';
import type { Book, Status } from '../../term/gradebook/gradebook.ts';
import type { Authors } from './authors.ts';
import type { Found } from './found.ts';
import type { SheetRow } from './sheet.ts';

const STATES: ReadonlyMap<string, Status['state']> = new Map([
  ['submitted for grading', 'submitted'],
  ['draft (not submitted)', 'draft'],
  ['reopened', 'reopened'],
  ['no submission', 'none'],
]);
/** About marking, locks and missing work. */
const IDLE_REMARK =
  /^(graded|follow.?up submission received|resubmitted|not marked|in marking|marking completed|in review|ready for release|released|submission changes not allowed|assignment is overdue by: .*)$/;
const UNITS = Object.entries({ year: 365 * 86_400, day: 86_400, hour: 3600, min: 60, sec: 1 });
const DASH = /(?<= )[-–](?= |$)/;

type Parsed = Pick<Status, 'state' | 'unknown' | 'secondsLate' | 'extension'>;

/** Such as `Submitted for grading - 1 day 10 hours late - Graded -  - `. */
export function parseStatus(text: string, timeZone: string): Parsed {
  const [first = '', ...remarks] = text
    .replace(/\s+/g, ' ')
    .split(DASH)
    .map((part) => part.trim());
  const state = STATES.get(first.toLowerCase());
  if (state === undefined) return { state: 'unknown', unknown: first };
  const parsed: Parsed = { state };
  for (const remark of remarks.filter((one) => one !== '' && !IDLE_REMARK.test(one.toLowerCase()))) {
    const until = parseInstant(/^extension granted until: (.+)/i.exec(remark)?.[1] ?? '', timeZone).value;
    const late = parseLateness(remark.toLowerCase());
    if (until !== undefined) parsed.extension = until;
    else if (late !== undefined) parsed.secondsLate = late;
    else parsed.unknown = remark;
  }
  return parsed;
}

/** Moodle writes the largest unit and the next one, and drops the rest. */
function parseLateness(text: string): Status['secondsLate'] {
  if (!/^(\d{1,3} (year|day|hour|min|sec)s? ){1,2}late$/.test(text)) return undefined;
  const parts = UNITS.map(([unit, size]) => size * Number(new RegExp(`(\\d+) ${unit}`).exec(text)?.[1] ?? 0));
  const min = parts.reduce((sum, part) => sum + part);
  return { min, max: min + (UNITS[parts.findIndex((part) => part > 0) + 1]?.[1] ?? 1) - 1 };
}

/** The statuses of a lab after a download. A student whom the worksheet leaves out keeps the `old` one. */
export function statusesAfter(
  { course: { timeZone } }: Book,
  lab: string,
  { sheet, authors, found }: { sheet: readonly SheetRow[]; authors: Authors; found: readonly Found[] },
  old: readonly Status[],
): Status[] {
  const uploaders = new Set(
    found.flatMap(({ author }) => [...author.logins, ...(author.unassigned?.candidates ?? [])]),
  );
  // Without any remark, the assignment may have no due date, so a missing "late" means nothing.
  const hasRemarks = sheet.some(({ status = '' }) => DASH.test(status));
  const fresh = sheet.flatMap((row): Status[] => {
    if (row.status === undefined) return [];
    const parsed = parseStatus(row.status, timeZone);
    const {
      state,
      unknown,
      secondsLate = hasRemarks && unknown === undefined ? { max: 0 } : undefined,
    } = parsed;
    const at = parseInstant(row.time, timeZone).value;
    return authors.loginsOf(row).map((login) => {
      const before = old.find((one) => one.login === login);
      // Each assignment has its own ids. One for resits says nothing about those who don't take part.
      if (before && before.id !== row.id && state === 'none' && parsed.extension === undefined) return before;
      const isDownloaded =
        found.some(({ author }) => author.rows.includes(row)) ||
        (before?.id === row.id && before.isDownloaded && (state === 'none' || before.at === at));
      return { ...parsed, lab, login, id: row.id, at, secondsLate, isDownloaded };
    });
  });
  const kept = old.filter((one) => !fresh.some(({ login }) => login === one.login));
  return [...kept, ...fresh].map((one) => (uploaders.has(one.login) ? { ...one, isDownloaded: true } : one));
}
