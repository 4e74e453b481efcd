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
  organization: Organization,
  repositories: Repositories,
  targets: readonly Target[],
): Promise<Repositories> {
  const matched = new NameMap(repositories);
  const search = new GroupSearch(github, organization, repositories, targets);
  for (const target of targets.filter(isGroup)) {
    const own = repositories.get(target.name);
    if (own !== undefined) {
      await search.requireSameGroup(target, own);
      continue;
    }
    const [only, second] = await search.repositoriesOf(target);
    if (only !== undefined && second === undefined) matched.set(target.name, only);
  }
  return matched;
}

function isGroup({ owner, members }: Target): boolean {
  return members.length !== 1 || lower(members[0] ?? '') !== lower(owner);
}

/** Tells whose a repository is by the students who can push to it. All names in its sets are in lowercase. */
class GroupSearch {
  readonly #github: GitHub;
  readonly #organization: Organization;
  readonly #repositories: Repositories;
  readonly #students: ReadonlySet<string>;
  readonly #targetNames: ReadonlySet<string>;
  /** Each `group-N` that is part of the name of a repository. */
  readonly #numberedGroups: ReadonlySet<string>;
  readonly #knownWriters = new Map<Repository, readonly string[] | undefined>();

  constructor(
    github: GitHub,
    organization: Organization,
    repositories: Repositories,
    targets: readonly Target[],
  ) {
    this.#github = github;
    this.#organization = organization;
    this.#repositories = repositories;
    this.#students = new Set(targets.flatMap(({ members }) => members.map(lower)));
    this.#targetNames = new Set(targets.map(({ name }) => lower(name)));
    this.#numberedGroups = new Set([...repositories.keys()].flatMap((name) => name.match(NUMBERED) ?? []));
  }

  /** Throws `UsageError` if staff and Classroom 50, which gives access through teams, mean different groups by `group-N`. */
  async requireSameGroup(target: Target, own: Repository): Promise<void> {
    const { name, owner, members } = target;
    if (!this.#numberedGroups.has(lower(owner)) || lower(name) !== this.#nameFor(target, owner)) return;
    const writers = (await this.#writersOf(own)) ?? [];
    if (writers.length === 0 || members.some((login) => writers.includes(lower(login)))) return;
    const direct = await this.#github.collaborators(this.#organization.organization, own.name);
    if (direct.some(({ login }) => this.#students.has(lower(login)))) return;
    throw new UsageError(
      `${own.name} belongs to ${writers.join(', ')}, but ${owner} in groups.csv is ${members.join(', ')}. Use GitHub's numbers in groups.csv, or other names than group-N.`,
    );
  }

  /** The repositories that are named after a member or a number, and to which no student outside the group can push. */
  async repositoriesOf(target: Target): Promise<Repository[]> {
    const logins = target.members.map(lower);
    const found: Repository[] = [];
    for (const other of new Set([...logins, ...this.#numberedGroups])) {
      const name = this.#nameFor(target, other);
      const repository = this.#repositories.get(name);
      if (repository === undefined || this.#targetNames.has(name)) continue;
      // Without the lab in its name, a member's repository may be the personal one, where partners have no access.
      const minWriters = logins.includes(other) && !this.#organization.names.includes('{lab}') ? 2 : 1;
      const writers = await this.#writersOf(repository);
      if (writers && writers.length >= minWriters && writers.every((login) => logins.includes(login)))
        found.push(repository);
    }
    return found;
  }

  #nameFor({ labs: [lab = ''] }: Target, owner: string): string {
    return lower(repositoryName(this.#organization.names, { lab, owner }));
  }

  /** The students who can push to a repository. Undefined if the token can't see them. */
  async #writersOf(repository: Repository): Promise<readonly string[] | undefined> {
    if (this.#knownWriters.has(repository)) return this.#knownWriters.get(repository);
    const { organization } = this.#organization;
    const all = await unless([403, 404], this.#github.collaborators(organization, repository.name, 'all'));
    const writers = all
      ?.filter(({ permissions }) => permissions?.push !== false)
      .map(({ login }) => lower(login))
      .filter((login) => this.#students.has(login));
    this.#knownWriters.set(repository, writers);
    return writers;
  }
}

function lower(text: string): string {
  return text.toLowerCase();
}
