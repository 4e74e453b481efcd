import type { Account, Book } from '../../term/gradebook/gradebook.ts';
import { NameMap, sameName } from '../../term/names.ts';
import type { GitHub, Repositories } from './client.ts';
import { locate } from './locate.ts';
import { type Organization, type Target, targetsOf } from './organization.ts';
import { ofThisTerm } from './tenure.ts';

/**
 * Like `targetsOf`, with the names and logins that GitHub has now. Otherwise, a rename would lead to a second repository, or to an
 * invitation for a stranger who took over the login.
 */
export async function currentTargets(
  github: GitHub,
  organization: Organization,
  repositories: Repositories,
  book: Book,
  accounts: readonly Account[],
  labs: readonly string[],
): Promise<Target[]> {
  const { organization: org, names } = organization;
  const renamed = new NameMap(accounts.map(({ login, renamedTo }) => [login, renamedTo]));
  const current = ofThisTerm(repositories, book);
  const found = new Map<string, string>();
  for (const lab of labs)
    for (const { name, repository } of await locate(github, organization, repositories, book, lab))
      if (repository !== undefined && !current.has(name)) found.set(name, repository.name);

  const isFor = async (name: string, members: readonly string[]): Promise<boolean> => {
    const invited = (await github.invitations(org, name)).flatMap(({ invitee }) => invitee ?? []);
    const users = [...invited, ...(await github.collaborators(org, name, 'all'))];
    return users.some(({ login }) => members.some((member) => sameName(member, login)));
  };
  const targets: Target[] = [];
  for (const target of targetsOf(book, labs, names)) {
    const members = target.members.map((login) => renamed.get(login) ?? login);
    const other = found.get(target.name);
    // A name can also redirect to an earlier term's repository, which these students must not get.
    const name = other !== undefined && (await isFor(other, members)) ? other : target.name;
    targets.push({ ...target, name, members });
  }
  return targets;
}
