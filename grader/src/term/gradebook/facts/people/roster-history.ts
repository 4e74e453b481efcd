/**
 * Which rows the roster has had, and which rows of other tables were written for them. Lines can be in any order and can repeat, so
 * git keeps those of both sides.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { parseValidJson } from '../../../../files/json.ts';
import { readInput } from '../../../../files/limits.ts';
import { UsageError } from '../../../../usage-error.ts';
import { groupBy } from '../../../lookup.ts';
import { sameName } from '../../../names.ts';
import { FIELDS, type Identity, identityOf, keyOf } from './identity.ts';
import { type Entry, People } from './people.ts';
import { type Folder, PERSONAL_FILES, readPersonalRows } from './personal-rows.ts';
import { entriesByStamp, type PastEntry } from './stamped-rows.ts';

export const HISTORY_FILE = 'roster-history.jsonl';

const Account = z.object({ login: z.string(), studentId: z.string(), email: z.string() });
const Accounts = z.object({ accounts: z.array(Account) });

/** A row enters the roster in this version or, if the line has `rows`, leaves it. */
const Line = z.strictObject({
  version: z.int().nonnegative(),
  ...Account.shape,
  name: z.string(),
  rows: z.array(z.string()).optional(),
});
type Line = z.infer<typeof Line>;

/** The tool saw this cell in the column `section` for the first time. Only a course with dates for sections has such lines. */
const SectionLine = z.strictObject({ login: z.string(), section: z.string(), at: z.iso.datetime() });
export type SectionLine = z.infer<typeof SectionLine>;

const AnyLine = z.union([Line, SectionLine]);

/** With the changes that are not noted yet. `accounts` are from `collected.json`, and stand in for rows that the history lacks. */
export function readRosterHistory(
  folder: Folder,
  roster: readonly Identity[],
  accounts: readonly z.infer<typeof Account>[],
): PastEntry[] {
  const lines = readLines(folder);
  return entriesOf([...lines, ...newLines(folder, lines, roster, accounts)]);
}

/** The lines that the file lacks. */
export function rosterChanges(folder: Folder, students: readonly Identity[]): string[] {
  const lines = readLines(folder);
  const collected =
    lines.length === 0 ? parseValidJson(textOf(folder, 'collected.json'), Accounts) : undefined;
  return newLines(folder, lines, students, collected?.accounts ?? []).map((line) => JSON.stringify(line));
}

/** The names in `left.csv` as they are written, in lowercase. */
export function leftNames(folder: Folder): Set<string> {
  return new Set(readPersonalRows(folder, 'left.csv').map(({ name }) => name.toLowerCase()));
}

function newLines(
  folder: Folder,
  stored: readonly Line[],
  roster: readonly Identity[],
  accounts: readonly z.infer<typeof Account>[],
): Line[] {
  const noted = new Set(stored.map(({ login }) => login.toLowerCase()));
  const inherited = accounts
    .filter(({ login }) => !noted.has(login))
    .map(({ login, studentId, email }): Line => ({ version: 0, login, studentId, email, name: '' }));
  const lines = [...stored, ...inherited];
  const open = entriesOf(lines).filter(({ until }) => until === undefined);
  const version = lines.reduce((max, line) => Math.max(max, line.version), 0) + 1;
  const current = roster.map(identityOf);
  const opened = without(current, open).map((one): Line => ({ version, ...one }));
  const ended = without(open, current).map((one): Line => ({ version, ...identityOf(one), rows: [] }));
  if (ended.length === 0) return [...inherited, ...opened];
  const entries = entriesOf([...lines, ...ended, ...opened]);
  const stampsOf = stampFinder(folder, open, current, entries);
  const endedEntries = entries.filter(({ until }) => until === version);
  return [
    ...inherited,
    ...endedEntries.map((one): Line => ({ version, ...identityOf(one), rows: stampsOf(one) })),
    ...opened,
  ];
}

function peopleOf(folder: Folder, roster: readonly Identity[], entries: readonly Entry[]): People {
  const logins = new Set(roster.map(({ login }) => login.toLowerCase()));
  return new People(
    roster,
    entries,
    (name) => logins.has(name),
    () => leftNames(folder),
  );
}

/** A row needs no stamp if it still names its student beyond doubt, or was written for an even earlier roster. */
function stampFinder(
  folder: Folder,
  earlier: readonly Identity[],
  roster: readonly Identity[],
  entries: readonly PastEntry[],
): (entry: Entry) => string[] {
  const before = peopleOf(folder, earlier, []);
  const after = peopleOf(folder, roster, entries);
  const stamped = entriesByStamp(folder, entries);
  const rowsOf = groupBy(
    PERSONAL_FILES.flatMap((file) => readPersonalRows(folder, file)).filter(
      ({ stamp }) => !stamped.has(stamp()),
    ),
    ({ name }) => before.loginFor(name).toLowerCase(),
  );
  return (entry) => {
    const { self, logins } = after.successorsOf(entry);
    const student = logins.length === 1 ? after.withLogin(self ?? '') : undefined;
    const isClear = (name: string): boolean =>
      student !== undefined &&
      sameName(student.login, entry.login) &&
      FIELDS.some((field) => keyOf(field, student[field]) === keyOf(field, name));
    return (rowsOf.get(entry.login.toLowerCase()) ?? []).flatMap(({ name, stamp }) =>
      isClear(name) ? [] : stamp(),
    );
  };
}

function rowKey({ login, studentId, email, name }: Identity): string {
  return JSON.stringify([login.toLowerCase(), studentId, email, name]);
}

function without<T extends Identity>(all: readonly T[], others: readonly Identity[]): T[] {
  const keys = new Set(others.map(rowKey));
  return all.filter((one) => !keys.has(rowKey(one)));
}

/** Ordered by their end. Two assistants can note the same change. */
function entriesOf(lines: readonly Line[]): PastEntry[] {
  const sorted = lines.toSorted((a, b) => a.version - b.version);
  const entries: PastEntry[] = [];
  for (const same of groupBy(sorted, rowKey).values()) {
    const own: PastEntry[] = [];
    for (const line of same) {
      const last = own.at(-1);
      if (line.rows !== undefined && last !== undefined)
        own[own.length - 1] = { until: line.version, ...last, rows: [...last.rows, ...line.rows] };
      else if (line.rows === undefined && (last === undefined || last.until !== undefined))
        own.push({ ...identityOf(line), since: line.version, rows: [] });
    }
    entries.push(...own);
  }
  return entries.sort((a, b) => (a.until ?? Number.MAX_VALUE) - (b.until ?? Number.MAX_VALUE));
}

/** One command reads the file many times. */
let last: { readonly text: string; readonly lines: readonly (Line | SectionLine)[] } = {
  text: '',
  lines: [],
};

function readLines(folder: Folder): readonly Line[] {
  return readAllLines(folder).filter((line) => 'version' in line);
}

export function readSectionLines(folder: Folder): readonly SectionLine[] {
  return readAllLines(folder).filter((line) => 'section' in line);
}

function readAllLines(folder: Folder): readonly (Line | SectionLine)[] {
  const text = textOf(folder, HISTORY_FILE);
  if (text === last.text) return last.lines;
  const lines = text.split('\n').flatMap((one, index) => {
    const line = one.trim() === '' ? [] : parseValidJson(one.trim(), AnyLine);
    if (line === undefined)
      throw new UsageError(
        `${join(folder.path, HISTORY_FILE)}, line ${index + 1} is damaged. Restore it from git or a backup, or delete this line.`,
      );
    return line;
  });
  last = { text, lines };
  return lines;
}

function textOf(folder: Folder, file: string): string {
  const path = join(folder.path, file);
  return existsSync(path) ? readInput(path, 'log').toString() : '';
}
