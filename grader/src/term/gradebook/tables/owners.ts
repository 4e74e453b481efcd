import type { Course } from '../../../course/policy/course.ts';
import { byLabNumber } from '../../../course/policy/lab-id.ts';
import type { Table, ValidationErrors } from '../../../files/csv.ts';
import { NameMap, OWNER } from '../../names.ts';
import type { Student } from './roster.ts';
import { hasColumns, type KnownNames, parseLab, parseStudent } from './rows.ts';

/** A student or group that can submit a lab. */
export interface Owner {
  readonly lab: string;
  /** A login or a group name. */
  readonly owner: string;
  /** Logins. */
  readonly members: readonly string[];
}

export function readGroups(table: Table, known: KnownNames, errors: ValidationErrors): Owner[] {
  if (!hasColumns(table, ['lab', 'group', 'login'], errors)) return [];
  const groups = new NameMap<Owner>();
  const seen = new Map<string, string>();
  for (const row of table.rows) {
    const lab = parseLab(row, known, errors);
    const login = parseStudent(row, known, errors);
    const group = row.cell('group');
    if (!OWNER.test(group))
      errors.push(
        `${row.source}: "${group}" is not a valid group name; use letters, digits and dashes, as in team-a`,
      );
    if (lab === undefined || login === undefined || !OWNER.test(group)) continue;
    if (!isGroupLab(known.course, lab)) {
      errors.push(`${row.source}: ${lab} has no groups; students work alone`);
      continue;
    }
    const other = seen.get(`${lab} ${login}`);
    if (other !== undefined) {
      errors.push(`${row.source}: ${login} already has a group for ${lab} in ${other}`);
      continue;
    }
    seen.set(`${lab} ${login}`, row.source);
    const key = `${lab} ${group}`;
    const { owner = group, members = [] } = groups.get(key) ?? {};
    groups.set(key, { lab, owner, members: [...members, login] });
  }
  // A student without a group owns submissions under their login, so no other group can have this name.
  for (const { lab, owner, members } of groups.values()) {
    const student = known.students.get(owner);
    if (student === undefined || members.includes(student.login)) continue;
    for (const login of members) {
      errors.push(
        `${seen.get(`${lab} ${login}`)}: "${owner}" is the login of a student outside this group of ${lab}; choose another name`,
      );
    }
  }
  return [...groups.values()];
}

/** All groups, and all students without a group, ordered by lab and name. */
export function ownersOf(course: Course, students: readonly Student[], groups: readonly Owner[]): Owner[] {
  const labs = course.labs.map(({ id }) => id).sort(byLabNumber);
  return labs.flatMap((lab) =>
    [
      ...groups.filter((group) => group.lab === lab),
      ...withoutGroup(lab, students, groups).map(({ login }) => ({ lab, owner: login, members: [login] })),
    ].sort((a, b) => (a.owner.toLowerCase() < b.owner.toLowerCase() ? -1 : 1)),
  );
}

export function withoutGroup(lab: string, students: readonly Student[], groups: readonly Owner[]): Student[] {
  const members = new Set(groups.flatMap((group) => (group.lab === lab ? group.members : [])));
  return students.filter(({ login }) => !members.has(login));
}

export function unknownOwner(course: Course, lab: string, owner: string): string {
  return `"${owner}" is not ${isGroupLab(course, lab) ? `a group of ${lab}` : 'in the roster'}`;
}

function isGroupLab(course: Course, lab: string): boolean {
  return course.labs.find(({ id }) => id === lab)?.work === 'group';
}
