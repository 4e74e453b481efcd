/** Which sections each student has been in, and since when. */

import type { SeenSection } from '../../../../course/policy/grades/schedule.ts';
import { sectionKey } from '../../../../course/policy/sections.ts';
import { toUtc } from '../../../../files/times.ts';
import { groupBy } from '../../../lookup.ts';
import type { Folder } from './personal-rows.ts';
import type { SectionLine } from './roster-history.ts';
import { readSectionLines } from './roster-history.ts';

type Listed = Pick<SectionLine, 'login' | 'section'>;

/** The lines that the roster's history lacks. */
export function sectionChanges(folder: Folder, students: readonly Listed[], now: string): SectionLine[] {
  const linesOf = groupBy(inOrder(readSectionLines(folder)), ({ login }) => login.toLowerCase());
  return students.flatMap(({ login, section }) => {
    const last = linesOf.get(login.toLowerCase())?.at(-1);
    if (last !== undefined && sectionKey(last.section) === sectionKey(section)) return [];
    // The new line must come last, even if another assistant's clock is ahead.
    const at = toUtc(Math.max(Date.parse(now), last === undefined ? 0 : Date.parse(last.at) + 1000));
    return { login, section, at };
  });
}

/** By today's login in lowercase, oldest first, with the changes that are not noted yet. */
export function readSectionHistory(
  folder: Folder,
  students: readonly Listed[],
  loginNow: (login: string) => string,
  now: string,
): ReadonlyMap<string, readonly SeenSection[]> {
  const lines = [...readSectionLines(folder), ...sectionChanges(folder, students, now)];
  return groupBy(inOrder(lines), ({ login }) => loginNow(login).toLowerCase());
}

function inOrder(lines: readonly SectionLine[]): SectionLine[] {
  return lines.toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at));
}
