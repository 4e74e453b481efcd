/** Compares the groups of a lab with the group set of its assignment. */

import { labName } from '../../../course/policy/lab-id.ts';
import { type Book, firstDueAt, isUnderway, seemsNoGroup } from '../../../term/gradebook/gradebook.ts';
import { groupBy } from '../../../term/lookup.ts';
import { groupName, isCalled } from '../../../term/names.ts';
import type { Named, User } from '../api/client.ts';
import { type Difference, isEnrolled } from './people.ts';

export interface Move extends Difference {
  readonly lab: string;
  /** Undefined if she is in none. */
  readonly group: string | undefined;
}

/** Canvas knows only today's members, so only a person changes a group once its lab is due. */
export function movesIn(
  book: Book,
  lab: string,
  groups: readonly Named[],
  users: ReadonlyMap<string, User>,
): Move[] {
  const ids = new Set(groups.map(({ id }) => id));
  const ours = new Map(
    book.groups.flatMap((one) => (one.lab === lab ? one.members.map((login) => [login, one.owner]) : [])),
  );
  const members = book.students.flatMap(({ login }) => {
    const user = users.get(login);
    return user && isEnrolled(user)
      ? { login, id: user.group_ids.find((id) => ids.has(id)), old: ours.get(login) }
      : [];
  });
  const membersOf = groupBy(members, ({ id = '' }) => id);
  const names = namesOf(
    book,
    groups,
    new Set(ours.values()),
    (id) => membersOf.get(id)?.flatMap(({ old }) => old ?? []) ?? [],
  );
  const isDue = firstDueAt(book.course, lab) < Date.parse(book.now);
  // An empty group set says nothing about the groups that staff keep here.
  const hasGroups = members.some(({ id }) => id !== undefined);
  const isCollected = isDue && isUnderway(book, lab);
  return members.flatMap(({ login, id = '', old }): Move | [] => {
    const group = names.get(id);
    const isStillAlone = old === undefined && isCollected && membersOf.get(id)?.length === 1;
    if (group === old || isStillAlone) return [];
    const isNew = !isCollected && membersOf.get(id)?.every((one) => one.old === undefined);
    return {
      kind: (isDue ? group !== undefined && isNew : hasGroups) ? 'addition' : 'group',
      login,
      lab,
      group,
      change: `${lab} ${old ?? '-'} ${group ?? '-'}`,
      text: `${labName(lab)}: ${login} is in ${group ?? 'no group'}${old === undefined ? '' : `, not in ${old}`}`,
    };
  });
}

/**
 * By id. A group keeps the name that its members have here, because its work is stored under it. Students can choose the name of a new
 * one, so the id is added if that name is taken or misleading.
 */
function namesOf(
  book: Book,
  groups: readonly Named[],
  ours: ReadonlySet<string>,
  oldGroupsOf: (id: string) => readonly string[],
): Map<string, string> {
  const names = new Map<string, string>();
  const taken = new Set<string>();
  const claim = (id: string, name: string | undefined): void => {
    if (name === undefined || names.has(id) || taken.has(name)) return;
    names.set(id, name);
    taken.add(name);
  };
  for (const { id, name } of groups)
    claim(
      id,
      oldGroupsOf(id).find((old) => isCalled(old, name)),
    );
  for (const { id } of groups)
    claim(
      id,
      oldGroupsOf(id).find((old) => !taken.has(old)),
    );
  const used = new Set([...ours].map((name) => name.toLowerCase()));
  for (const { id, name } of groups) {
    const plain = groupName(name);
    if (!used.has(plain) && !book.enrollment.byLogin.has(plain) && !seemsNoGroup(plain)) claim(id, plain);
    claim(id, `${plain.slice(0, 40)}-${id}`);
  }
  return names;
}
