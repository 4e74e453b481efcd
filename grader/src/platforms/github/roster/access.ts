/** Records who has access to the term's repositories, and withdraws what the tool gave and no longer fits. */

import { plainText } from '../../../plain-text.ts';
import {
  type Book,
  type Holder,
  isAccountOf,
  isSameRepository,
  oncePerBook,
  openBook,
  ownersOfRepository,
  type RepositoryAccess,
  readCollected,
  type Search,
  type StrayAccess,
  storeCollected,
} from '../../../term/gradebook/gradebook.ts';
import { groupBy } from '../../../term/lookup.ts';
import { sameName } from '../../../term/names.ts';
import { printNeed } from '../../../term/status/staff/need.ts';
import { findAccounts, isEverStudent, studentLogin } from '../accounts.ts';
import { Refused } from '../api.ts';
import { byRepository } from '../by-repository.ts';
import type { GitHub, Repositories, Repository, User } from '../client.ts';
import { followRenames } from '../locate.ts';
import type { Access, Organization } from '../organization.ts';
import { followAccess } from './starts.ts';

/** A base permission can open each repository to the whole class. A few names show that. */
const MAX_OUTSIDERS = 5;

/** Takes one request for each repository that is as it should be. Returns the names of those whose access GitHub didn't show. */
export async function reviewAccess(
  { github }: Access,
  { organization: org }: Organization,
  repositories: Repositories,
  before: Book,
): Promise<string[]> {
  const known = new Set(before.collected.accounts.map(({ login }) => login));
  const students = before.students.filter(({ login }) => !known.has(login.toLowerCase()));
  // A new login may be that of a known account, which must keep its access.
  const isNew = storeCollected(before.folder, {
    accounts: await findAccounts(github, { ...before, students }),
    searches: followRenames(before.collected.searches, repositories),
  });
  return recordAccess(github, org, repositories, isNew ? reopen(before) : before);
}

function reopen({ folder, course }: Book): Book {
  return openBook(folder, course, { withChoices: false });
}

/** Asks first. Returns the number of withdrawals that GitHub refused. */
export async function withdrawAccess(
  { github }: Access,
  { organization: org }: Organization,
  repositories: Repositories,
  book: Book,
  ours: readonly StrayAccess[],
  agree: (question: string) => boolean | Promise<boolean>,
): Promise<number> {
  if (ours.length === 0) return 0;
  const { folder } = book;
  console.log('\nThis access no longer fits the roster or groups.csv:');
  for (const { repository, holder } of ours) console.log(plainText(`  ${holder.login} in ${repository}`));
  if (!(await agree('Withdraw it? GitHub also deletes their forks of these repositories.'))) return 0;
  let refusedCount = 0;
  for (const { repository, holder } of ours) {
    const found = repositories.get(repository);
    if (found === undefined) continue;
    try {
      await recordAuthor(github, org, found, reopen(book), holder);
      await withdraw(github, org, repository, holder);
      const access = (readCollected(folder).access ?? [])
        .filter(({ name, isUnlisted }) => name === repository && !isUnlisted)
        .map((one) => ({ ...one, holders: one.holders.filter((other) => !isSameUser(other, holder)) }));
      storeCollected(folder, {
        access,
        searches: await followAccess(github, org, found, reopen(book), [holder], []),
      });
      console.log(plainText(`${repository}: removed ${holder.login}`));
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      printNeed(
        `withdraw ${repository} ${holder.login}`,
        `${repository}: can't remove ${holder.login}: ${error.message}`,
      );
      refusedCount++;
    }
  }
  return refusedCount;
}

/** Notes that the tool has invited a student, so that it may withdraw this access later. */
export function recordGrant({ folder, now }: Book, { name, id }: Repository, login: string): void {
  const { accounts, access } = readCollected(folder);
  const user = { login, id: accounts.find((one) => sameName(one.renamedTo ?? one.login, login))?.id };
  const old = access?.find((one) => isSameRepository(one, { name, id }));
  const holder: Holder = { ...user, state: 'invited', grantedAt: now };
  const holders = [...(old?.holders ?? []).filter((one) => !isSameUser(one, user)), holder];
  storeCollected(folder, {
    access: [{ ...old, name, id, holders, isUnlisted: old ? old.isUnlisted : true }],
  });
}

/** Returns the names of the repositories that GitHub didn't show. Their records stay as they were. */
async function recordAccess(
  github: GitHub,
  org: string,
  repositories: Repositories,
  book: Book,
): Promise<string[]> {
  const stored = book.collected.access ?? [];
  const storedOf = byRepository(stored, (one) => one);
  const searchesOf = byRepository(book.searches, (one) => one.repository);
  const listed = [...repositories.values()].filter(
    (one) => searchesOf(one).length + storedOf(one).length > 0,
  );
  const access: RepositoryAccess[] = [];
  const searches: Search[] = [];
  const unread: string[] = [];
  let advice = 'The token needs the permission Administration, or the scope `read:org`.';
  for (const repository of listed) {
    const { name, id } = repository;
    const [old] = storedOf(repository);
    const found = await holdersOf(github, org, book, name, old?.holders ?? []).catch((error: unknown) => {
      if (!(error instanceof Refused)) throw error;
      if (error.status !== 403 && error.status !== 404) advice = error.message;
      return undefined;
    });
    if (found === undefined) unread.push(name);
    else if (old || !found.isBlank) access.push({ name, id, holders: found.holders, readers: found.readers });
    if (found && old && !old.isUnlisted)
      searches.push(...(await followAccess(github, org, repository, book, old.holders, found.holders)));
  }
  const listedAs = byRepository(listed, (one) => one);
  // A repository that is not listed was deleted, or is hidden from this token. Its grants must outlast the latter.
  const unlisted = stored.filter((one) => listedAs(one).length === 0);
  storeCollected(book.folder, {
    searches,
    access: [...access, ...unlisted.map((one) => ({ ...one, isUnlisted: true as const }))],
  });
  if (unread.length > 0)
    printNeed(
      'read-access',
      `GitHub doesn't show who has access to ${unread[0]}${unread.length > 1 ? ` and ${unread.length - 1} more` : ''}. ${advice}`,
    );
  return unread;
}

const searchesByName = oncePerBook(({ searches }) => groupBy(searches, (one) => one.repository?.name ?? ''));

/** `isBlank`: GitHub lists no one, not even the token's user, which proves nothing. */
async function holdersOf(
  github: GitHub,
  org: string,
  book: Book,
  name: string,
  old: readonly Holder[],
): Promise<Pick<RepositoryAccess, 'holders' | 'readers'> & { isBlank: boolean }> {
  const owners = ownersOfRepository(book, name);
  const members = (searchesByName(book).get(name) ?? []).flatMap((one) => one.members ?? []);
  const isOwner = (user: User): boolean => owners.some((login) => isAccountOf(book, user, login));
  const earlier = (user: User): Holder | undefined => old.find((one) => isSameUser(one, user));
  const wasOwner = (user: User): boolean =>
    earlier(user)?.grantedAt !== undefined || members.some(({ login }) => isAccountOf(book, user, login));
  const holder = ({ login, id }: User, state: Holder['state']): Holder => ({
    login,
    id,
    state,
    grantedAt: earlier({ login, id })?.grantedAt,
  });
  const collaborators = await github.collaborators(org, name, 'all');
  // Staff who put themselves on the roster administer all repositories.
  const all = collaborators
    .filter((user) =>
      isOwner(user) ? user.permissions?.push !== false : wasOwner(user) || !user.permissions?.admin,
    )
    .map((user) => holder(user, 'accepted'));
  const isComplete =
    owners.every((login) => all.some((user) => isAccountOf(book, user, login))) &&
    old.every((one) => all.some((user) => isSameUser(one, user)));
  for (const { invitee, expired } of isComplete ? [] : await github.invitations(org, name))
    if (invitee && !all.some((user) => isSameUser(user, invitee)))
      all.push(holder(invitee, expired ? 'expired' : 'invited'));
  all.sort((a, b) => (a.login < b.login ? -1 : 1));
  const own = all.filter((user) => isOwner(user) || wasOwner(user));
  const outsiders = all.filter((user) => !own.includes(user) && isEverStudent(book, user));
  const readers = collaborators.filter((user) => isOwner(user) && user.permissions?.push === false);
  return {
    holders: [...own, ...outsiders.slice(0, MAX_OUTSIDERS)],
    readers: readers.length > 0 ? readers.map(({ login, id }) => ({ login, id })) : undefined,
    isBlank: collaborators.length + all.length === 0,
  };
}

/** The first collection takes those with access for the authors. A student who loses it before then must stay one. */
async function recordAuthor(
  github: GitHub,
  org: string,
  repository: Repository,
  book: Book,
  holder: Holder,
): Promise<void> {
  if (holder.state !== 'accepted') return;
  // The first push is the starter code.
  const pushes = (await github.pushes(org, repository))?.slice(1);
  if (pushes?.every(({ actor }) => actor !== undefined && !isEverStudent(book, actor))) return;
  const searches = book.collected.searches
    .filter((one) => one.isPending && one.repository?.name === repository.name)
    .map((one) => ({
      ...one,
      authors: [...new Set([...one.authors, ...studentLogin(book, holder)])].sort(),
    }));
  storeCollected(book.folder, { searches });
}

/** Removing a collaborator is not documented to cancel their invitation. */
async function withdraw(github: GitHub, org: string, name: string, holder: Holder): Promise<void> {
  const invitations = holder.state === 'accepted' ? [] : await github.invitations(org, name);
  const id = invitations.find(({ invitee }) => invitee && isSameUser(invitee, holder))?.id;
  if (id === undefined) await github.removeCollaborator(org, name, holder.login);
  else await github.deleteInvitation(org, name, id);
}

function isSameUser(a: User, b: User): boolean {
  return a.id === undefined || b.id === undefined ? sameName(a.login, b.login) : a.id === b.id;
}
