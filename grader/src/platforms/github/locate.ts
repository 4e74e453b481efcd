import type { Book, Search } from '../../term/gradebook/gradebook.ts';
import { groupBy } from '../../term/lookup.ts';
import { NameMap } from '../../term/names.ts';
import { unless } from './api.ts';
import type { GitHub, Repositories, Repository } from './client.ts';
import { matchRepositories } from './group-repositories.ts';
import { type Organization, repositoryName, type Target, targetsOf } from './organization.ts';
import { mayHaveNewWork, ofThisTerm } from './tenure.ts';

export interface Located extends Target {
  readonly repository: Repository | undefined;
  /** A repository of an earlier term has its name. */
  readonly isTaken: boolean;
  /** Unused repositories that seem to have the same owner. */
  readonly others: readonly Repository[];
}

/** Updates the names of repositories that were renamed on GitHub. */
export function followRenames(searches: readonly Search[], repositories: Repositories): Search[] {
  const namesById = new Map([...repositories.values()].map(({ id, name }) => [id, name]));
  return searches.flatMap((search) => {
    const id = search.repository?.id;
    const name = id === undefined ? undefined : namesById.get(id);
    return name === undefined || name === search.repository?.name
      ? []
      : [{ ...search, repository: { name, id } }];
  });
}

/** Finds the repositories of all students or groups of a lab. */
export async function locate(
  github: GitHub,
  organization: Organization,
  all: Repositories,
  book: Book,
  lab: string,
): Promise<Located[]> {
  const { organization: org, names } = organization;
  const repositories = ofThisTerm(all, book);
  const nameOf = (owner: string): string => repositoryName(names, { lab, owner });
  const targets = targetsOf(book, [lab], names);
  const earlier = groupBy(
    [...book.enrollment.renames.keys()],
    (owner) => book.withOwnerNow({ lab, owner }).owner,
  );
  const onGitHub = new NameMap(book.collected.accounts.map(({ login, renamedTo }) => [login, renamedTo]));
  const namesOf = (owner: string): string[] =>
    [owner, ...(earlier.get(owner) ?? []), onGitHub.get(owner) ?? owner].map(nameOf);
  const matched = await matchRepositories(github, organization, repositories, targets);
  const used = new Set(targets.map(({ name }) => matched.get(name)));
  const unused = (name: string | undefined): Repository | undefined => {
    const repository = repositories.get(name ?? '');
    return used.has(repository) ? undefined : repository;
  };

  const found = new Map<Target, Repository | undefined>();
  for (const target of targets) {
    const { name, owner } = target;
    const isAssigned = book.assignedRepository(lab, owner) !== undefined;
    const repository =
      (isAssigned ? repositories : matched).get(name) ??
      (isAssigned
        ? undefined
        : namesOf(owner)
            .map(unused)
            .find((one) => one !== undefined)) ??
      unused((await unless([403, 451], github.repository(org, name)))?.name);
    found.set(target, repository);
    used.add(repository);
  }

  // The names of former students and of other labs are listed too, so that `lab1-bob-smith` is never taken for one of `bob`.
  const owners = new NameMap<string>([
    ...[
      ...onGitHub.keys(),
      ...book.enrollment.left,
      ...book.collected.searches.map(({ owner }) => owner),
    ].map((name) => [nameOf(name), ''] as const),
    ...targetsOf(
      book,
      book.course.labs.map(({ id }) => id),
      names,
    ).map(({ name }) => [name, ''] as const),
    ...targets.flatMap(({ owner, members }) =>
      [...members, owner].flatMap(namesOf).map((name) => [name, owner] as const),
    ),
  ]);
  const others = groupBy(
    [...all.values()].filter((one) => !used.has(one)),
    ({ name }) => ownerOf(name.toLowerCase(), owners),
  );
  const located: Located[] = [];
  for (const target of targets) {
    const own: Repository[] = [];
    for (const other of others.get(target.owner) ?? [])
      if (repositories.has(other.name) || (await mayHaveNewWork(github, org, other, book.course)))
        own.push(other);
    const isTaken = all.has(target.name) && !repositories.has(target.name);
    located.push({ ...target, repository: found.get(target), isTaken, others: own });
  }
  return located;
}

/** The owner of the longest known name that `name` extends, as in `lab1-bob-1` or `lab1-bob2`. Empty if there is none. */
function ownerOf(name: string, owners: ReadonlyMap<string, string>): string {
  const shorter = name.replace(/(?<=[a-z])\d+$|[-_.]([a-z0-9]*[a-z]|\d*)$/, '');
  return owners.get(name) ?? (shorter === name ? '' : ownerOf(shorter, owners));
}
