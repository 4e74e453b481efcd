/** The column "Groups" of Moodle's list of participants. */

import type { Course } from '../../../../course/policy/course.ts';
import { parseLabId } from '../../../../course/policy/lab-id.ts';
import type { Table } from '../../../../files/csv.ts';
import { byLogin, groupBy } from '../../../lookup.ts';
import { groupName, ownerName, sameName } from '../../../names.ts';
import type { Owner } from './owners.ts';
import type { Roster } from './roster.ts';

/** The groups of each group lab that has none in `listed`. The notes say where the column can't be used. */
export function rosterGroups(
  course: Course,
  { students, groups: titles }: Roster,
  listed: readonly Owner[],
  submissions: () => Table,
): { readonly groups: readonly Owner[]; readonly notes: readonly string[] } {
  const labs = course.labs.filter(
    ({ id, work }) => work === 'group' && !listed.some(({ lab }) => lab === id),
  );
  if (labs.length === 0 || titles.size === 0) return { groups: [], notes: [] };
  const grouped = students.flatMap(({ login, source }) => {
    const title = titles.get(login);
    return title === undefined ? [] : { login, source, title, name: groupName(title) };
  });
  const byName = groupBy(grouped, ({ name }) => name);
  const byLowerCase = groupBy(students, ({ login }) => login.toLowerCase());
  const [problem] = [...byName].flatMap(([name, [{ source, title }, ...others]]) => {
    if (title.includes(', ')) return `${source}: "${title}" may be several groups`;
    const similar =
      others.find((one) => !sameName(one.title, title))?.title ??
      byLowerCase.get(name.toLowerCase())?.find(({ login }) => titles.get(login) !== title)?.login;
    return similar === undefined ? [] : `${source}: the group "${title}" is named too much like "${similar}"`;
  });
  if (problem !== undefined)
    return {
      groups: [],
      notes: [`${problem}, so the column Groups is not used; edit it, or write groups.csv`],
    };
  const notes: string[] = [];
  const rows = groupBy(submissions().rows, (row) => parseLabId(row.cell('lab')));
  const groups = labs.flatMap(({ id: lab }) => {
    const owners = new Set(rows.get(lab)?.map((row) => ownerName(row.cell('owner')).toLowerCase()));
    // Groups would take away the work that their members submitted alone.
    if (
      grouped.some(({ login }) => owners.has(login.toLowerCase())) &&
      !grouped.some(({ name }) => owners.has(name))
    ) {
      notes.push(
        `${lab} was collected without groups, so the roster's column Groups is not used for it; list any groups in groups.csv`,
      );
      return [];
    }
    return [...byName].map(([owner, all]) => ({ lab, owner, members: all.map(({ login }) => login) }));
  });
  return { groups, notes };
}

/** A note for each lab in which groups.csv gives students other partners than the roster does. The groups' names may differ. */
export function overruledGroups({ students, groups: titles }: Roster, listed: readonly Owner[]): string[] {
  const logins = students.flatMap(({ login }) => (titles.has(login) ? login : []));
  const byTitle = groupBy(logins, (login) => groupName(titles.get(login) ?? ''));
  return [...groupBy(listed, ({ lab }) => lab)].flatMap(([lab, groups]) => {
    const groupsOf = byLogin(groups.flatMap(({ members }) => members.map((login) => ({ login, members }))));
    const [first, ...others] = [...byTitle.values()].filter((team) => {
      const members = groupsOf(team[0])[0]?.members ?? [team[0]];
      return members.toSorted().join() !== team.toSorted().join();
    });
    if (first === undefined) return [];
    const who = `${first[0]}${others.length > 0 ? ' and others' : ''}`;
    return `groups.csv gives ${who} other partners for ${lab} than the roster's column Groups; only groups.csv counts for this lab`;
  });
}
