import { NameMap } from '../../term/names.ts';
import { UsageError } from '../../usage-error.ts';
import { unless } from './api.ts';
import type { GitHub, Repositories, Repository } from './client.ts';
import { type Organization, repositoryName, type Target } from './organization.ts';

const NUMBERED = /group-\d+/g;

/**
 * Classroom 50 names a group's repository `group-N` or after its founder. Returns `repositories`, and under the name of a target that
 * has none, the only such repository that its members and no other students can push to.
 */
export async function matchRepositories(
  github: GitHub,
  { organization: org, names }: Organization,
  repositories: Repositories,
  targets: readonly Target[],
): Promise<Repositories> {
  const matched = new NameMap(repositories);
  const students = new Set(targets.flatMap(({ members }) => members.map(lower)));
  const taken = new Set(targets.map(({ name }) => lower(name)));
  const known = new Map<Repository, readonly string[] | undefined>();
  /** Undefined if the token can't see them. */
  const writersOf = async (repository: Repository): Promise<readonly string[] | undefined> => {
    if (!known.has(repository)) {
      const all = await unless([403, 404], github.collaborators(org, repository.name, 'all'));
      const writers = all?.filter(({ permissions }) => permissions?.push !== false);
      known.set(
        repository,
        writers?.map(({ login }) => lower(login)).filter((login) => students.has(login)),
      );
    }
    return known.get(repository);
  };
  const numbers = new Set([...repositories.keys()].flatMap((name) => name.match(NUMBERED) ?? []));

  for (const {
    name,
    owner,
    members,
    labs: [lab = ''],
  } of targets) {
    const logins = members.map(lower);
    if (logins.length === 1 && logins[0] === lower(owner)) continue;
    const nameOf = (other: string): string => lower(repositoryName(names, { lab, owner: other }));
    const own = repositories.get(name);
    if (own !== undefined) {
      if (!numbers.has(lower(owner)) || lower(name) !== nameOf(owner)) continue;
      // Staff and Classroom 50, which gives access through teams, may number the groups differently.
      const writers = (await writersOf(own)) ?? [];
      if (writers.length === 0 || writers.some((login) => logins.includes(login))) continue;
      if ((await github.collaborators(org, own.name)).some(({ login }) => students.has(lower(login))))
        continue;
      throw new UsageError(
        `${own.name} belongs to ${writers.join(', ')}, but ${owner} in groups.csv is ${members.join(', ')}. Use GitHub's numbers in groups.csv, or other names than group-N.`,
      );
    }
    const found: Repository[] = [];
    for (const other of new Set([...logins, ...numbers])) {
      const repository = repositories.get(nameOf(other));
      if (repository === undefined || taken.has(nameOf(other))) continue;
      // Without the lab in its name, a member's repository may be the personal one, where partners have no access.
      const minWriters = logins.includes(other) && !names.includes('{lab}') ? 2 : 1;
      const writers = await writersOf(repository);
      if (writers && writers.length >= minWriters && writers.every((login) => logins.includes(login)))
        found.push(repository);
    }
    const [only, second] = found;
    if (only !== undefined && second === undefined) matched.set(name, only);
  }
  return matched;
}

function lower(text: string): string {
  return text.toLowerCase();
}
