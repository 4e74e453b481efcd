/** Since when a repository belongs to this term, and to each of its members. */
import type { DatedCourse } from '../../course/policy/course.ts';
import type { Book } from '../../term/gradebook/book/book.ts';
import type { Member } from '../../term/gradebook/tables/collected.ts';
import type { Owner } from '../../term/gradebook/tables/owners.ts';
import { NameMap, sameName } from '../../term/names.ts';
import { studentLogin } from './accounts.ts';
import { unless } from './api.ts';
import type { GitHub, Repositories, Repository } from './client.ts';

const DAY_MS = 86_400_000;

/** A course has no first day. It starts 60 days before its first deadline, or 150 days before its last day if that is earlier. */
function startOf({ labs, lastDay }: DatedCourse): number {
  return Math.min(
    Date.parse(lastDay.slice(0, 10)) - 150 * DAY_MS,
    ...labs.map(({ deadline }) => Date.parse(deadline.slice(0, 10)) - 60 * DAY_MS),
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

/** Everyone who is or was a member. Those who come after the first ones have joined now. */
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
  let first: readonly string[] = isPersonal ? logins : [];
  if (known.length === 0 && !isPersonal)
    first =
      (isAssigned ? undefined : await unless([403, 404], studentsIn(github, org, repository, book))) ??
      logins;
  const joined = added.map((login) => (first.includes(login) ? { login } : { login, since: book.now }));
  return [...known, ...joined].sort((a, b) => (a.login < b.login ? -1 : 1));
}

/** The students with access or an invitation. Undefined if the repository was given to no one in person. */
async function studentsIn(
  github: GitHub,
  org: string,
  { name }: Repository,
  book: Book,
): Promise<string[] | undefined> {
  if ((await github.collaborators(org, name)).every(({ permissions }) => permissions?.admin))
    return undefined;
  const invited = (await github.invitations(org, name)).flatMap(({ invitee }) => invitee ?? []);
  const users = [...invited, ...(await github.collaborators(org, name, 'all'))];
  // A student whose login GitHub doesn't know may be there under a new one.
  const unknown = book.collected.accounts.flatMap(({ id, login }) => (id === undefined ? login : []));
  return [...unknown, ...users.flatMap((user) => studentLogin(book, user))];
}
