import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { manualPage } from '../../course/command-line.ts';
import { readJson, writeJson } from '../../files/json.ts';
import {
  type Book,
  changeFolder,
  GITHUB_ANSWERS,
  isArchive,
  type Owner,
  readCollected,
} from '../../term/gradebook/gradebook.ts';
import { NameMap } from '../../term/names.ts';
import { UsageError } from '../../usage-error.ts';
import { GitHub, type Repository } from './client.ts';
import { requireRecentGit } from './git-access.ts';

/** Where the students' repositories are. It is remembered in the private folder. */
const Organization = z.strictObject({
  organization: z.string(),
  /** The pattern of repository names, with `{owner}` and usually `{lab}`. */
  names: z.string(),
  /** The host of GitHub Enterprise, for links. Requests never go there. */
  website: z.url({ protocol: /^https?$/ }).optional(),
});
export type Organization = z.infer<typeof Organization>;

export interface OrganizationOptions {
  readonly org?: string | undefined;
  readonly names?: string | undefined;
}

const FILE = 'github.json';
const DEFAULT_WEBSITE = 'https://github.com';
const DEFAULT_NAMES = '{lab}-{owner}';

/** The organization in the options or, without them, the one of the last command. Throws `UsageError` if there is none. */
export function chooseOrganization(folder: string, { org, names }: OrganizationOptions): Organization {
  const known = rememberedOrganization(folder);
  const organization = org ?? known?.organization;
  if (organization === undefined)
    throw new UsageError('Add --org with the name of the GitHub organization. Later commands remember it.');
  if (!/^[A-Za-z0-9][A-Za-z0-9_-]*$/.test(organization))
    throw new UsageError(`--org requires the name of a GitHub organization, not "${organization}".`);
  const pattern = names ?? known?.names ?? DEFAULT_NAMES;
  if (!pattern.includes('{owner}'))
    throw new UsageError(`--names must contain {owner}, such as ${DEFAULT_NAMES}, not "${pattern}".`);
  return { ...known, organization, names: pattern };
}

/** Like `chooseOrganization`, and remembers it for later commands. */
export function findOrganization(folder: string, options: OrganizationOptions): Organization {
  const found = chooseOrganization(folder, options);
  rememberOrganization(folder, found);
  return found;
}

/** The address of any of its `repositories` shows on which host the organization is. */
export function rememberOrganization(
  folder: string,
  organization: Organization,
  repositories: Iterable<Repository> = [],
): void {
  const [first] = repositories;
  const website =
    first && URL.canParse(first.html_url) ? new URL(first.html_url).origin : organization.website;
  const found = { ...organization, website: website === DEFAULT_WEBSITE ? undefined : website };
  if (JSON.stringify(found) !== JSON.stringify(rememberedOrganization(folder)))
    changeFolder(folder, () => writeJson(join(folder, FILE), found));
}

export function rememberedOrganization(folder: string): Organization | undefined {
  const path = join(folder, FILE);
  return existsSync(path) ? readJson(path, Organization) : undefined;
}

type Work = Pick<Owner, 'lab' | 'owner'>;

/** Returns a function for the addresses of repositories. They are undefined if no command has used GitHub yet. */
export function repositoryUrls(folder: string): (work: Work) => string | undefined {
  const known = rememberedOrganization(folder);
  if (known === undefined) return () => undefined;
  const { website = DEFAULT_WEBSITE, organization, names } = known;
  const keyOf = ({ lab, owner }: Work): string => `${lab} ${owner}`;
  const found = new NameMap(readCollected(folder).searches.map((one) => [keyOf(one), one.repository?.name]));
  return (work) =>
    `${website}/${organization}/${encodeURIComponent(found.get(keyOf(work)) ?? repositoryName(names, work))}`;
}

export function repositoryName(names: string, { lab, owner }: Work): string {
  return names.replaceAll('{lab}', lab).replaceAll('{owner}', owner);
}

/** The token for GitHub, and a client that uses it. */
export interface Access {
  readonly github: GitHub;
  readonly token: string;
}

interface ConnectOptions {
  /** The private folder in which GitHub's answers are kept for the next command. */
  readonly folder?: string;
  /** The last line of the error if the token is missing. */
  readonly alternative?: string;
}

/** Connects with the token in `$GITHUB_TOKEN`. Throws `UsageError` if it is missing. */
export function connect(
  variables: Readonly<Record<string, string | undefined>> = process.env,
  { folder, alternative }: ConnectOptions = {},
): Access {
  const token = variables.GITHUB_TOKEN || variables.GH_TOKEN;
  if (!token)
    throw new UsageError(
      `$GITHUB_TOKEN is not set. Set it to a token for the students' repositories: see ${manualPage('for-teachers/github.md')}.${alternative === undefined ? '' : `\n${alternative}`}`,
    );
  // Node's error about an invalid header would quote the token.
  if (/[\r\n]/.test(token.trimEnd()))
    throw new UsageError('$GITHUB_TOKEN has several lines. Set it to the token alone.');
  requireRecentGit();
  const url = (variables.GITHUB_API_URL || 'https://api.github.com').replace(/\/$/, '');
  if (!/^https?:\/\//.test(url) || !URL.canParse(url))
    throw new UsageError(`$GITHUB_API_URL must look like https://HOST/api/v3, not "${url}".`);
  const secondMs = variables.GITHUB_SECOND_MS;
  const answers = folder === undefined || isArchive(folder) ? undefined : join(folder, GITHUB_ANSWERS);
  return {
    token,
    github: new GitHub({
      url,
      token,
      variables,
      answers,
      ...(secondMs ? { secondMs: Number(secondMs) } : {}),
    }),
  };
}

/** A repository that a student or group should have. */
export interface Target extends Omit<Owner, 'lab'> {
  readonly name: string;
  /** Several if the names of repositories don't contain the lab. */
  readonly labs: readonly string[];
}

/** The repositories for some labs, in the order of the labs and owners. */
export function targetsOf(
  { work, repositoryOf }: Book,
  labs: readonly string[],
  names: string,
): readonly Target[] {
  const targets = new NameMap<Target>();
  for (const { lab, owner, members } of work) {
    if (!labs.includes(lab)) continue;
    const name = repositoryOf(lab, owner, names) ?? repositoryName(names, { lab, owner });
    const known = targets.get(name);
    if (known?.labs.includes(lab))
      throw new UsageError(
        `${name} is the repository of both ${known.owner} and ${owner} in ${lab}. Give each their own in repositories.csv.`,
      );
    targets.set(name, { name, owner, members, labs: [...(known?.labs ?? []), lab] });
  }
  return [...targets.values()];
}
