/** Since when a repository belongs to this term, and to each of its members. */

import type { DatedCourse } from '../../course/policy/course.ts';
import { spanOf } from '../../course/policy/sections.ts';
import { toUtc } from '../../files/times.ts';
import { type Book, firstDueAt, type Member, type Owner, seenIn } from '../../term/gradebook/gradebook.ts';
import { once } from '../../term/lookup.ts';
import { NameMap, sameName } from '../../term/names.ts';
import { isEverStudent, studentLogin } from './accounts.ts';
import { unless } from './api.ts';
import type { GitHub, Repositories, Repository } from './client.ts';

const DAY_MS = 86_400_000;

/** A course has no first day. It starts 60 days before its first deadline, or 150 days before its last day if that is earlier. */
function startOf({ labs, lastDay }: DatedCourse): number {
  return Math.min(
    Date.parse(lastDay.slice(0, 10)) - 150 * DAY_MS,
    ...labs.map(({ deadline }) => Date.parse(spanOf(deadline).first.slice(0, 10)) - 60 * DAY_MS),
  );
}

/** Without the repositories that are older than the term, unless staff assigned them or the term has used them. */
export function ofThisTerm(repositories: Repositories, { course, assigned, searches }: Book): Repositories {
  const start = startOf(course);
  const known = new Set([
    ...assigned.map(({ name }) => name.toLowerCase()),
    ...searches.flatMap(({ repository }) => repository?.id ?? repository?.name.toLowerCase() ?? []),
  ]);
  return new NameMap(
    [...repositories].filter(
      ([, { id = -1, name, created_at: created }]) =>
        !created || Date.parse(created) >= start || known.has(id) || known.has(name.toLowerCase()),
    ),
  );
}

/** A student who repeats the course may go on in the old repository. */
export async function mayHaveNewWork(
  github: GitHub,
  org: string,
  repository: Repository,
  course: DatedCourse,
): Promise<boolean> {
  const last = repository.pushed_at ?? (await github.pushes(org, repository))?.at(-1)?.at;
  return last === undefined || Date.parse(last) >= startOf(course);
}

/** Everyone who is or was a member. Those who come after the first ones have joined now, or by their first push. */
export async function findMembers(
  github: GitHub,
  org: string,
  repository: Repository,
  book: Book,
  { lab, owner, members }: Owner,
): Promise<Member[]> {
  const logins = members.map((login) => login.toLowerCase());
  const stored = book
    .searchesOf(lab, owner)
    .flatMap((one) => one.members ?? one.authors.map((login) => ({ login })));
  const known = [...new Map(stored.map((one) => [one.login, one])).values()];
  const added = logins.filter(
    (login) => !known.some((one) => sameName(book.enrollment.loginNow(one.login), login)),
  );
  // A personal repository, and one that staff assigned, belong to their owner from the start.
  const isPersonal = logins.join() === owner.toLowerCase();
  const isAssigned = book.assignedRepository(lab, owner) !== undefined;
  const present = once(async () =>
    isPersonal ? undefined : unless([403, 404], studentsIn(github, org, repository, book, logins)),
  );
  const pushes = once(async () => (await github.pushes(org, repository)) ?? []);
  const lacksAccess = async (login: string): Promise<boolean> => (await present())?.includes(login) === false;
  const created = repository.created_at ?? undefined;
  const lastSeen = seenIn(book)
    .of(lab, owner)
    .find(({ what }) => what === 'github')?.at;
  // A known member gets no start after a release, so that the released score stands.
  const isReleased = book.releases.some((one) => one.lab === lab);
  const all: Member[] = known.map((one) => (isReleased ? one : withStart(book, lab, one, created)));
  for (const login of added) {
    const isFirst = isPersonal || (known.length === 0 && (isAssigned || !(await lacksAccess(login))));
    const member: Member = isFirst
      ? { login }
      : withStart(book, lab, { login, since: book.now, isUnproven: true }, lastSeen);
    all.push(withStart(book, lab, member, created));
  }

  const withEvidence = async (member: Member): Promise<Member> => {
    const login = book.enrollment.loginNow(member.login);
    const { isUnproven, ...proven } = member;
    if (member.since === undefined || !logins.includes(login)) return member;
    const since = Date.parse(member.since);
    const own = (await pushes()).find(({ actor }) => actor && studentLogin(book, actor).includes(login));
    if (own !== undefined) return Date.parse(own.at) < since ? { ...proven, since: own.at } : proven;
    if (!isUnproven || !(await lacksAccess(login))) return proven;
    // The student still has no access, so the latest work isn't theirs either.
    return (await pushes()).some(({ at }) => Date.parse(at) >= since)
      ? { ...member, since: book.now }
      : member;
  };
  return (await Promise.all(all.map(withEvidence))).sort((a, b) => (a.login < b.login ? -1 : 1));
}

/** Notes that a member didn't have the repository before `at`, if the lab was due by then. */
export function withStart({ course }: Book, lab: string, member: Member, at: string | undefined): Member {
  const known = member.startedAt === undefined ? firstDueAt(course, lab) : Date.parse(member.startedAt);
  return at !== undefined && Date.parse(at) > known ? { ...member, startedAt: toUtc(at) } : member;
}

/** The students who can push, also through a team, or have an invitation. Undefined if only staff have the repository. */
async function studentsIn(
  github: GitHub,
  org: string,
  { name }: Repository,
  book: Book,
  members: readonly string[],
): Promise<string[] | undefined> {
  const writers = (await github.collaborators(org, name, 'all')).filter(
    ({ permissions }) => permissions?.push !== false,
  );
  // The founder of a group can be its administrator. So are staff who put themselves on the roster.
  const hasStudents = writers.some((user) =>
    user.permissions?.admin
      ? studentLogin(book, user).some((login) => members.includes(login))
      : isEverStudent(book, user),
  );
  if (!hasStudents && (await github.collaborators(org, name)).every(({ permissions }) => permissions?.admin))
    return undefined;
  const invited = (await github.invitations(org, name)).flatMap(({ invitee }) => invitee ?? []);
  // A student whose login GitHub doesn't know may be there under a new one.
  const unknown = book.collected.accounts.flatMap(({ id, login }) => (id === undefined ? login : []));
  return [...unknown, ...[...invited, ...writers].flatMap((user) => studentLogin(book, user))];
}
