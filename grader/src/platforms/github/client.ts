import * as z from 'zod';
import { toUtc } from '../../files/times.ts';
import { NameMap, sameName } from '../../term/names.ts';
import { UsageError } from '../../usage-error.ts';
import { Api, type ApiOptions, parseReply, Refused, unless } from './api.ts';

/** An id stays the same when an account or a repository is renamed. */
const Id = z.int().optional();
const User = z.object({ id: Id, login: z.string() });
export type User = z.infer<typeof User>;

const Collaborator = User.extend({
  permissions: z.object({ admin: z.boolean().optional(), push: z.boolean().optional() }).optional(),
});
type Collaborator = z.infer<typeof Collaborator>;

/** GitHub shows these only to some tokens. */
const Settings = z.object({
  plan: z.object({ name: z.string(), seats: z.number().nullish() }).optional(),
  default_repository_permission: z.string().nullish(),
  members_can_create_private_repositories: z.boolean().nullish(),
});
type Settings = z.infer<typeof Settings> & {
  /** Only classic tokens have scopes. GitHub doesn't list the permissions of other tokens. */
  readonly scopes: readonly string[] | undefined;
};
const Membership = z.object({ state: z.string(), role: z.string() });

const Invitation = z.object({ id: Id, invitee: User.nullable(), expired: z.boolean().default(false) });
export type Invitation = z.infer<typeof Invitation>;

const Comment = z.object({ id: Id, body: z.string().nullish(), user: User.nullish() });
export type Comment = z.infer<typeof Comment>;

const Repository = z.looseObject({
  id: Id,
  name: z.string(),
  private: z.boolean().optional(),
  /** All members of the enterprise can read an `internal` one, although it is `private`. */
  visibility: z.string().optional(),
  has_issues: z.boolean().optional(),
  archived: z.boolean().optional(),
  created_at: z.string().nullish(),
  pushed_at: z.string().nullish(),
  /** Including pull requests. */
  open_issues_count: z.int().optional(),
  default_branch: z.string(),
  clone_url: z.string(),
  html_url: z.string(),
});
export type Repository = z.infer<typeof Repository>;
/** `listedAt` is a time before GitHub was asked for the list. */
export type Repositories = NameMap<Repository> & { readonly listedAt?: string };

const Activity = z.looseObject({
  after: z.string(),
  ref: z.string(),
  timestamp: z.iso.datetime({ offset: true }),
  activity_type: z.string(),
  actor: User.nullish(),
});
const Run = z.looseObject({
  head_sha: z.string(),
  head_branch: z.string().nullable(),
  created_at: z.iso.datetime({ offset: true }),
});
const Issue = z.looseObject({
  number: z.int(),
  html_url: z.string(),
  title: z.string(),
  body: z.string().nullish(),
  created_at: z.iso.datetime({ offset: true }),
  user: User.nullable(),
  labels: z
    .array(z.union([z.string(), z.object({ name: z.string() }).transform(({ name }) => name)]))
    .optional(),
  state: z.string().optional(),
  /** Only saves a request, so an unknown form is no error. */
  assignees: z.array(User).optional().catch(undefined),
  state_reason: z.string().nullish(),
  pull_request: z.unknown().optional(),
});
export type Issue = z.infer<typeof Issue>;

export interface PushEvent {
  /** The new head of the branch. */
  readonly commit: string;
  readonly at: string;
  readonly isForced: boolean;
  /** Undefined for the default branch. */
  readonly otherBranch?: string | undefined;
  /** The account that pushed. Unlike the author of a commit, it can't be forged. */
  readonly actor?: User | undefined;
}

/** The label of issues that ask for a regrade. */
export const REGRADE = 'regrade';
const HEADS = 'refs/heads/';
const RULESET = 'Keep the history of submissions';

/** What the commands ask of GitHub. A method throws `Refused` if GitHub refuses, unless it says otherwise. */
export class GitHub {
  readonly #api: Api;
  #viewer: Promise<User | undefined> | undefined;

  constructor(options: ApiOptions) {
    this.#api = new Api(options);
  }

  /** All repositories of an organization, by name. Throws `UsageError` if there is no such organization. */
  async repositories(org: string): Promise<Repositories> {
    const listedAt = new Date().toISOString();
    const all = await unless(
      [404],
      this.#api.list(Repository, 'GET /orgs/{org}/repos', { org, type: 'all' }),
    );
    if (all === undefined)
      throw new UsageError(
        `GitHub found no organization ${org}. Check its name, and that the token has access to it.`,
      );
    return Object.assign(new NameMap(all.map((one) => [one.name, one])), { listedAt });
  }

  /** What the token can see of an organization's settings, and of itself. */
  async settings(org: string): Promise<Settings> {
    const found = await unless([403, 404], this.#api.read('GET /orgs/{org}', { org }));
    const scopes = found?.headers['x-oauth-scopes'];
    return {
      ...Settings.safeParse(found?.data).data,
      scopes: scopes ? String(scopes).split(/,\s*/) : undefined,
    };
  }

  /** The membership of the token's user. Undefined if the token can't read it. */
  async membership(org: string): Promise<z.infer<typeof Membership> | undefined> {
    const found = await unless([403, 404], this.#api.read('GET /user/memberships/orgs/{org}', { org }));
    return Membership.safeParse(found?.data).data;
  }

  /** The members of an organization, without its owners. Undefined if the token can't read them. */
  members(org: string): Promise<readonly User[] | undefined> {
    return unless([403, 404], this.#api.list(User, 'GET /orgs/{org}/members', { org, role: 'member' }));
  }

  /** Creates a private repository without any files. */
  async createRepository(org: string, name: string): Promise<Repository> {
    const settings = { private: true, has_wiki: false, has_projects: false };
    const find = async () => (await this.repositories(org)).get(name);
    return parseReply(
      Repository,
      await this.#api.write('POST /orgs/{org}/repos', { org, name, ...settings }, find),
    );
  }

  /** The repository that has this name, or had it before it was renamed or transferred. */
  async repository(org: string, repo: string): Promise<Repository | undefined> {
    const found = await unless([404], this.#api.read('GET /repos/{owner}/{repo}', { owner: org, repo }));
    return found && parseReply(Repository, found.data);
  }

  /** The account that has this login now. GitHub doesn't redirect earlier logins. */
  async user(login: string): Promise<User | undefined> {
    const found = await unless([404], this.#api.read('GET /users/{username}', { username: login }));
    return found && parseReply(User, found.data);
  }

  /** The account of the token. An app's token has none. */
  viewer(): Promise<User | undefined> {
    this.#viewer ??= unless([403, 404], this.#api.read('GET /user')).then(
      (found) => User.safeParse(found?.data).data,
    );
    return this.#viewer;
  }

  async userById(id: number): Promise<User | undefined> {
    const found = await unless([404], this.#api.read('GET /user/{account_id}', { account_id: id }));
    return found && parseReply(User, found.data);
  }

  /** Everyone with access to a repository; `all` includes access through teams. Invited students have none until they accept. */
  collaborators(
    org: string,
    repo: string,
    affiliation: 'direct' | 'all' = 'direct',
  ): Promise<readonly Collaborator[]> {
    return this.#api.list(Collaborator, 'GET /repos/{owner}/{repo}/collaborators', {
      owner: org,
      repo,
      affiliation,
    });
  }

  /** The invitations that were not accepted. They expire after 7 days and stay listed. */
  invitations(org: string, repo: string): Promise<readonly Invitation[]> {
    return this.#api.list(Invitation, 'GET /repos/{owner}/{repo}/invitations', { owner: org, repo });
  }

  async deleteInvitation(org: string, repo: string, id: number): Promise<void> {
    await this.#api.write(
      'DELETE /repos/{owner}/{repo}/invitations/{invitation_id}',
      { owner: org, repo, invitation_id: id },
      async () => (await this.invitations(org, repo)).every((one) => one.id !== id) || undefined,
    );
  }

  /** Access through a team or the organization stays. */
  async removeCollaborator(org: string, repo: string, login: string): Promise<void> {
    await this.#api.write(
      'DELETE /repos/{owner}/{repo}/collaborators/{username}',
      { owner: org, repo, username: login },
      async () =>
        (await this.collaborators(org, repo)).every((one) => !sameName(one.login, login)) || undefined,
    );
  }

  /** Lets a student push to a repository. Returns false if there is no such account. */
  async invite(org: string, repo: string, login: string): Promise<boolean> {
    const find = async (): Promise<User | undefined> =>
      [
        ...(await this.invitations(org, repo)).flatMap(({ invitee, expired }) =>
          expired ? [] : (invitee ?? []),
        ),
        ...(await this.collaborators(org, repo)).filter(({ permissions }) => permissions?.push !== false),
      ].find((one) => sameName(one.login, login));
    try {
      const access = { owner: org, repo, username: login, permission: 'push' };
      await this.#api.write('PUT /repos/{owner}/{repo}/collaborators/{username}', access, find);
      return true;
    } catch (error) {
      // GitHub also answers 404 if the token may not invite.
      if (error instanceof Refused && error.status === 404 && (await this.user(login)) === undefined)
        return false;
      throw error;
    }
  }

  /** Prevents force pushes to the default branch, and its deletion. Private repositories need a paid plan for this. */
  async protect(org: string, repo: string): Promise<void> {
    const target = { owner: org, repo };
    const Rules = z.looseObject({ name: z.string() });
    const find = async () =>
      (await this.#api.list(Rules, 'GET /repos/{owner}/{repo}/rulesets', target)).find(
        ({ name }) => name === RULESET,
      );
    if (await find()) return;
    const ruleset = {
      ...target,
      name: RULESET,
      target: 'branch',
      enforcement: 'active',
      conditions: { ref_name: { include: ['~DEFAULT_BRANCH'], exclude: [] } },
      rules: [{ type: 'deletion' }, { type: 'non_fast_forward' }],
    };
    await this.#api.write('POST /repos/{owner}/{repo}/rulesets', ruleset, find);
  }

  /** Creates the label of regrade requests, if it is missing. Without it, GitHub ignores the label in the issue template. */
  async createLabel(org: string, repo: string): Promise<void> {
    const target = { owner: org, repo, name: REGRADE };
    const find = () => unless([404], this.#api.read('GET /repos/{owner}/{repo}/labels/{name}', target));
    if (await find()) return;
    const look = { color: 'd4a72c', description: 'Asks staff to look at a score again' };
    await this.#api.write('POST /repos/{owner}/{repo}/labels', { ...target, ...look }, find);
  }

  /** The issues of a repository, oldest first. */
  async issues(org: string, repo: string, state: 'open' | 'all'): Promise<readonly Issue[]> {
    const query = { owner: org, repo, state, sort: 'created', direction: 'asc' };
    const issues = await this.#api.list(Issue, 'GET /repos/{owner}/{repo}/issues', query);
    return issues.filter((issue) => issue.pull_request === undefined);
  }

  /** After a server error, `find` looks whether GitHub has stored it. */
  async createIssue(
    org: string,
    repo: string,
    title: string,
    body: string,
    find: () => Promise<Issue | undefined>,
    assignees: readonly string[],
  ): Promise<Issue> {
    const issue = { owner: org, repo, title, body, assignees };
    return parseReply(Issue, await this.#api.write('POST /repos/{owner}/{repo}/issues', issue, find));
  }

  /** Replaces the assignees. */
  async assignIssue(org: string, repo: string, issue: number, assignees: readonly string[]): Promise<void> {
    await this.#changeIssue(org, repo, issue, { assignees }, (found) =>
      assignees.every((login) => found.assignees?.some((one) => sameName(one.login, login))),
    );
  }

  async closeIssue(org: string, repo: string, issue: number): Promise<void> {
    await this.#changeIssue(org, repo, issue, { state: 'closed' }, ({ state }) => state === 'closed');
  }

  #changeIssue(
    org: string,
    repo: string,
    issue: number,
    change: object,
    isChanged: (found: Issue) => boolean,
  ): Promise<unknown> {
    return this.#api.write(
      'PATCH /repos/{owner}/{repo}/issues/{issue_number}',
      { owner: org, repo, issue_number: issue, ...change },
      async () => (await this.issues(org, repo, 'all')).find((one) => one.number === issue && isChanged(one)),
    );
  }

  /** After a server error, it is posted again unless it `isPosted`. */
  async comment(
    org: string,
    repo: string,
    issue: number,
    body: string,
    isPosted: () => Promise<boolean>,
  ): Promise<void> {
    await this.#api.write(
      'POST /repos/{owner}/{repo}/issues/{issue_number}/comments',
      { owner: org, repo, issue_number: issue, body },
      async () => (await isPosted()) || undefined,
    );
  }

  comments(org: string, repo: string, issue: number): Promise<readonly Comment[]> {
    return this.#api.list(Comment, 'GET /repos/{owner}/{repo}/issues/{issue_number}/comments', {
      owner: org,
      repo,
      issue_number: issue,
    });
  }

  /** Adds the comments that an issue doesn't have yet, and closes the issue. */
  async answer(org: string, repo: string, issue: number, ...texts: readonly string[]): Promise<void> {
    for (const text of texts) {
      const isPosted = async () =>
        (await this.comments(org, repo, issue)).some(({ body }) => body?.trim() === text.trim());
      if (!(await isPosted())) await this.comment(org, repo, issue, text, isPosted);
    }
    await this.closeIssue(org, repo, issue);
  }

  /** The pushes to the default branch, or to all branches including deleted ones, oldest first. Undefined if they are not available. */
  async pushes(
    org: string,
    { name, default_branch: branch }: Repository,
    branches: 'default' | 'all' = 'default',
  ): Promise<readonly PushEvent[] | undefined> {
    const ref = HEADS + branch;
    const target = { owner: org, repo: name };
    const all = await unless(
      [403, 404],
      this.#api.list(Activity, 'GET /repos/{owner}/{repo}/activity', {
        ...target,
        direction: 'asc',
        ...(branches === 'default' && { ref }),
      }),
    );
    return all
      ?.filter((one) => (branches === 'all' ? one.ref.startsWith(HEADS) : one.ref === ref))
      .filter((one) => !/^0+$/.test(one.after))
      .map(({ after, timestamp, activity_type: type, actor, ref: own }) => ({
        commit: after,
        at: toUtc(timestamp),
        isForced: type === 'force_push',
        actor: actor ?? undefined,
        otherBranch: own === ref ? undefined : own.slice(HEADS.length),
      }))
      .sort((a, b) => a.at.localeCompare(b.at));
  }

  /** The pushes to the default branch that started a workflow, oldest first. Undefined if they are not available. */
  async workflowRuns(
    org: string,
    { name, default_branch: branch }: Repository,
  ): Promise<readonly PushEvent[] | undefined> {
    const target = { owner: org, repo: name };
    const runs = await unless(
      [403, 404],
      this.#api.list(Run, 'GET /repos/{owner}/{repo}/actions/runs', {
        ...target,
        event: 'push',
        branch,
      }),
    );
    return runs
      ?.filter((run) => run.head_branch === branch)
      .map((run) => ({ commit: run.head_sha, at: toUtc(run.created_at), isForced: false }))
      .sort((a, b) => a.at.localeCompare(b.at));
  }
}
