/** Finds the students of the roster in Canvas, and lists what differs. */

import { hasSections, sectionKey, timesFor } from '../../../course/policy/sections.ts';
import { type Book, nameKey, type Student } from '../../../term/gradebook/gradebook.ts';
import { groupBy } from '../../../term/lookup.ts';
import { OWNER } from '../../../term/names.ts';
import type { Named, User } from '../api/client.ts';
import { byIds } from '../match.ts';

/** A difference between Canvas and our tables. */
export interface Difference {
  /** `addition` is the only kind that `--yes` applies. The others change or remove what staff may have meant. */
  readonly kind: 'addition' | 'identity' | 'section' | 'leaver' | 'group';
  readonly login: string;
  /** Identifies it, so that staff are asked only once. */
  readonly change: string;
  readonly text: string;
}

export interface RosterChange extends Difference {
  /** The row to change. Without one, it is added, unless the student has left. */
  readonly source?: string;
  readonly cells: Readonly<Record<string, string>>;
}

export interface Matched {
  /** By login, also for those who left. */
  readonly users: ReadonlyMap<string, User>;
  /** The students whose ids contradict each other, with a sentence that says so. */
  readonly doubts: ReadonlyMap<string, string>;
  /** The users that no student has an id of. */
  readonly others: readonly User[];
}

export function matchUsers(students: readonly Student[], all: readonly User[]): Matched {
  const candidatesOf = byIds(
    all,
    (user, column) =>
      ({ ID: user.id, 'SIS User ID': user.sis_user_id, 'SIS Login ID': user.login_id, Email: user.email })[
        column
      ] ?? '',
  );
  const users = new Map<string, User>();
  const doubts = new Map<string, string>();
  const matches = students.map((student) => ({ student, ...candidatesOf(student) }));
  const claims = groupBy(matches, ({ found }) => found[0]?.id ?? '');
  for (const {
    student,
    found: [user, second],
    conflict,
  } of matches) {
    if (user === undefined) continue;
    const rival = claims.get(user.id)?.find((one) => one.student !== student)?.student.login;
    const doubt = conflict ?? (second && `also ${nameOfUser(second)}`) ?? (rival && `so does ${rival}`);
    if (doubt === undefined) users.set(student.login, user);
    else
      doubts.set(
        student.login,
        `${student.source}: ${student.login} matches ${nameOfUser(user)} in Canvas, but ${doubt}. Correct the ids in the roster.`,
      );
  }
  const claimed = new Set(matches.flatMap(({ found }) => found));
  return { users, doubts, others: all.filter((user) => !claimed.has(user)) };
}

function nameOfUser({ name, id }: User): string {
  return `${name} (canvasId ${id})`;
}

function currentEnrollments({ enrollments }: User): User['enrollments'] {
  return enrollments.filter(({ enrollment_state: state }) => state === 'active' || state === 'invited');
}

/** Canvas keeps listing a student who has dropped the course. */
export function isEnrolled(user: User): boolean {
  return currentEnrollments(user).length > 0;
}

function sectionOf(user: User, sections: readonly Named[]): string {
  const ids = currentEnrollments(user).map(({ course_section_id: id }) => id);
  return sections.flatMap(({ id, name }) => (ids.includes(id) ? name : [])).join(', ');
}

/** New rows. A login is the address, because a shorter one could be a stranger's name on GitHub. */
export function newStudents(
  users: readonly User[],
  sections: readonly Named[],
  known: readonly Student[] = [],
): RosterChange[] {
  const taken = new Set(known.flatMap(({ login, email }) => [login.toLowerCase(), email.toLowerCase()]));
  return users.filter(isEnrolled).map((user) => {
    const address = (user.email ?? '').toLowerCase();
    const email = taken.has(address) ? '' : address;
    taken.add(email);
    const login = email.includes('@') && OWNER.test(email) ? email : `canvas.${user.id}`;
    const cells = {
      name: user.name.replace(/\s+/g, ' '),
      studentId: user.sis_user_id ?? '',
      login,
      email,
      section: sectionOf(user, sections),
      canvasId: user.id,
    };
    return {
      kind: 'addition',
      login,
      change: `add ${user.id}`,
      text: `new: ${cells.name} (${login})`,
      cells,
    };
  });
}

/** A token that sees only some sections can't tell who has left. */
export function rosterChangesOf(
  book: Book,
  matched: Matched,
  sections: readonly Named[],
  isLimited: boolean,
): RosterChange[] {
  const { students, enrollment, roster } = book;
  const others = matched.others.filter(isEnrolled);
  const unmatched = students.filter(({ login }) => !matched.users.has(login) && !matched.doubts.has(login));
  const byName = groupBy(others, ({ name }) => nameKey(name));
  const namesakes = groupBy(unmatched, ({ name }) => nameKey(name));
  const guesses = unmatched.flatMap((student): RosterChange | [] => {
    const { login, name, source } = student;
    const [user, second] = byName.get(nameKey(name)) ?? [];
    if (user === undefined) return isLimited ? [] : leaver(student, 'is not in Canvas');
    if (second !== undefined || namesakes.get(nameKey(name))?.length !== 1) return [];
    const text = `${login} has only the name of ${nameOfUser(user)}`;
    return { kind: 'identity', login, change: `is ${user.id}`, text, source, cells: { canvasId: user.id } };
  });
  // A namesake may be a student whom the roster has without ids, and a row without a login is a student too.
  const keys = new Set(roster.unlinked.flatMap((one) => [...one.keys, nameKey(one.name)]));
  const isListed = (user: User): boolean =>
    namesakes.has(nameKey(user.name)) ||
    [user.sis_user_id, user.email, nameKey(user.name)].some((key) => key && keys.has(key.toLowerCase()));
  const additions = newStudents(
    others.filter((user) => !isListed(user)),
    sections,
    [...students, ...enrollment.listedButLeft],
  );
  const changes = students.flatMap((student) => {
    const user = matched.users.get(student.login);
    if (user === undefined) return [];
    return isEnrolled(user)
      ? sectionChange(book, student, sectionOf(user, sections))
      : leaver(student, 'has dropped the course');
  });
  return [...additions.filter(({ login }) => !enrollment.isFormer(login)), ...guesses, ...changes];
}

function leaver({ login }: Student, what: string): RosterChange {
  return { kind: 'leaver', login, change: 'left', text: `${login} ${what}`, cells: {} };
}

function sectionChange(
  { course }: Book,
  { login, section: old, source }: Student,
  section: string,
): RosterChange | [] {
  const datesIn = (cell: string): string =>
    JSON.stringify(course.labs.map(({ deadline }) => timesFor(deadline, cell)));
  const isSame =
    sectionKey(old) === sectionKey(section) ||
    (old !== '' && hasSections(course) && datesIn(old) === datesIn(section));
  if (isSame || section === '') return [];
  const text = `${login} is in “${section}”${old === '' ? '' : `, not in “${old}”`}`;
  return {
    kind: old === '' ? 'addition' : 'section',
    login,
    change: `section ${section}`,
    text,
    source,
    cells: { section },
  };
}
