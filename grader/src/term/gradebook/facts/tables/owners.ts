import type { Course } from '../../../../course/policy/course.ts';
import { byLabNumber } from '../../../../course/policy/lab-id.ts';
import type { Student } from './roster.ts';

/** A student or group that can submit a lab. */
export interface Owner {
  readonly lab: string;
  /** A login or a group name. */
  readonly owner: string;
  /** Logins. */
  readonly members: readonly string[];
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

export function isGroupLab(course: Course, lab: string): boolean {
  return course.labs.find(({ id }) => id === lab)?.work === 'group';
}
