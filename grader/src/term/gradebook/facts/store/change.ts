/** Changes of the private folder, and what happens before each of them. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Course } from '../../../../course/policy/course.ts';
import { hasSections } from '../../../../course/policy/sections.ts';
import type { ValidationErrors } from '../../../../files/csv.ts';
import { writeJson } from '../../../../files/json.ts';
import { now } from '../../../../files/times.ts';
import { writeFile } from '../../../../files/write.ts';
import { WRITTEN_FILE } from '../../../../files/written.ts';
import { UsageError } from '../../../../usage-error.ts';
import { FORMAT, FORMAT_FILE, hasCurrentFormat, isArchive } from '../../folder/folder-format.ts';
import { isChanging, JOURNAL, withJournal } from '../../folder/journal.ts';
import { CRON_LOG, EXPORTS } from '../../folder/output.ts';
import { HISTORY_FILE, rosterChanges } from '../people/roster-history.ts';
import { sectionChanges } from '../people/section-history.ts';
import { readDecidedTable, tablesIn } from '../records/decided.ts';
import { DECIDED_TABLES } from '../records/decided-tables.ts';
import { migrateResults } from '../results/migrate.ts';
import { WAIVERS_FILE } from '../results/waivers.ts';
import { DECLINED_RULES, keepReleasedCourse, noteCourse } from '../rules/policy.ts';
import { readRoster } from '../tables/roster.ts';
import { LOG_FILE } from '../upgrade/decision-log.ts';
import { waiversOfOldFolder } from '../upgrade/waivers.ts';

/** With these lines, git keeps the rows that both sides added, and shares no locks, reports or logs. */
const GIT_SETTINGS: Readonly<Record<string, readonly string[]>> = {
  '.gitattributes': [
    '/adjustments.csv merge=union',
    '/releases.jsonl merge=union',
    '/canvas.jsonl merge=union',
    '/seen.jsonl merge=union',
    `*${WRITTEN_FILE} merge=union`,
    ...[...Object.keys(DECIDED_TABLES), LOG_FILE, HISTORY_FILE, DECLINED_RULES, WAIVERS_FILE].map(
      (file) => `/${file} merge=union`,
    ),
  ],
  '.gitignore': [
    '/*.lock',
    '*.scratch',
    '/report/',
    '/report-??????/',
    `/${EXPORTS}/`,
    `/${CRON_LOG}`,
    `/${JOURNAL}/`,
  ],
};

/**
 * The only way to change a private folder: waits until no other command changes it, upgrades it, notes its course and roster, and runs `work`.
 * If that throws or is killed, all of it is undone, provided that it uses `writeFile`, `movePath` and `deletePath`.
 * Read the data that a change depends on within `work`. Calls can be nested.
 * Throws `UsageError` for an archive, and for a folder of a newer release.
 */
export function changeFolder<T>(folder: string, work: () => T): T {
  if (isChanging(folder)) return withJournal(folder, work);
  if (isArchive(folder)) {
    throw new UsageError(
      `${folder} is an archive, which is never changed. To continue the term, copy the folder and delete SHA256SUMS in the copy.`,
    );
  }
  return withJournal(folder, () => {
    // Git must ignore the journal before it has personal data.
    for (const [name, lines] of Object.entries(GIT_SETTINGS)) addLines(join(folder, name), lines);
    if (!hasCurrentFormat(folder)) upgrade(folder);
    noteRoster(folder, noteCourse(folder));
    return work();
  });
}

/** Upgrades a folder, also results that were copied into it since its upgrade. */
export function upgradeFolder(folder: string): void {
  const wasCurrent = hasCurrentFormat(folder);
  changeFolder(folder, () => {
    if (wasCurrent) upgrade(folder);
  });
}

function upgrade(folder: string): void {
  keepReleasedCourse(folder);
  migrateResults(folder);
  const waivers = waiversOfOldFolder(folder).map((one) => JSON.stringify(one));
  addLines(join(folder, WAIVERS_FILE), waivers);
  writeJson(join(folder, FORMAT_FILE), FORMAT);
}

/** An invalid roster is not noted. Its reader reports the errors. */
function noteRoster(folder: string, course: Course | undefined): void {
  const errors: ValidationErrors = [];
  const { students } = readRoster(readDecidedTable(folder, 'roster.csv', errors), errors);
  if (errors.length > 0 || students.length === 0) return;
  const tables = tablesIn(folder);
  const sections = course && hasSections(course) ? sectionChanges(tables, students, now()) : [];
  addLines(join(folder, HISTORY_FILE), [
    ...rosterChanges(tables, students),
    ...sections.map((line) => JSON.stringify(line)),
  ]);
}

/** Adds the lines that a file lacks. */
export function addLines(path: string, lines: readonly string[]): void {
  const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const present = new Set(text.split(/\r?\n/));
  const missing = lines.filter((line) => !present.has(line));
  if (missing.length > 0) writeFile(path, `${text.replace(/[^\n]$/, '$&\n')}${missing.join('\n')}\n`);
}
