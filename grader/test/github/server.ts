import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { execa } from 'execa';
import { privateFolder, readLab } from '../../src/course/catalogue.ts';
import { sha256 } from '../../src/files/hash.ts';
import { git } from '../../src/git.ts';
import { git as studentGit } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { type Reply, Rules } from './rules.ts';

export type { Reply };

const TOKEN = 'good-token';
const GITHUB_PAGE = 100;

interface Issue {
  readonly number: number;
  readonly title: string;
  readonly body: string;
  readonly labels: readonly string[];
  readonly user: { login: string };
  readonly created_at: string;
  readonly html_url: string;
  assignees?: { login: string }[];
  state: 'open' | 'closed';
  readonly comments: string[];
}

interface Repository {
  readonly id: number;
  name: string;
  /** More fields of its description, such as `created_at`. */
  readonly fields: Record<string, unknown>;
  /** The login that pushed a commit. */
  readonly actors: Map<string, string>;
  readonly folder: string;
  /** Everyone who was invited, whether they accepted or not. */
  readonly members: Set<string>;
  /** The invitations that were not accepted, by login. */
  readonly invitations: Map<string, { id: number; expired: boolean }>;
  readonly admins: string[];
  /** Logins with access through a team. */
  readonly team: string[];
  readonly rulesets: string[];
  readonly labels: string[];
  readonly issues: Issue[];
}

/** An organization on a server that behaves like GitHub's API, with real git repositories, pages, errors and rate limits. */
export class FakeGitHub {
  canAssign = true;
  readonly folder = scratchFolder();
  readonly repositories = new Map<string, Repository>();
  readonly accounts: Set<string>;
  readonly rules = new Rules();
  /** Answers by path, instead of the real ones. The last one repeats. */
  readonly replies = new Map<string, Reply[]>();
  /** Answers to the next requests, instead of the real ones. */
  readonly failures: Reply[] = [];
  /** Requests that take effect but get status 502, once each. */
  readonly lostReplies = new Set<string>();
  /** All requests so far, such as `GET /orgs/course/repos`. */
  readonly requests: string[] = [];
  /** Those that count against the hourly limit: all but the answers with status 304. */
  readonly counted: string[] = [];
  /** Requests are refused while `counted` has this many. */
  hourlyLimit = Number.POSITIVE_INFINITY;
  /** Small, so that most lists have several pages. */
  pageSize = 2;
  /** Called before each request is answered. */
  onRequest: () => void = () => {};
  /** Whether students accept an invitation at once. */
  acceptsInvitations = true;
  readonly #server: Server;
  readonly #userIds = new Map<string, number>();
  readonly #earlierNames = new Map<string, Repository>();
  #lastId = 100;

  constructor(accounts: readonly string[]) {
    this.accounts = new Set(accounts);
    this.#server = createServer(async (request, response) => {
      let text = '';
      for await (const chunk of request) text += chunk;
      const url = new URL(request.url ?? '/', 'http://x');
      this.requests.push(`${request.method} ${url.pathname}`);
      this.onRequest();
      const reply =
        request.headers.authorization === `token ${TOKEN}`
          ? (this.failures.shift() ??
            this.#overLimit() ??
            this.#prepared(url) ??
            this.rules.answer(request.method ?? '', url.pathname) ??
            this.#answer(request.method ?? '', url, text === '' ? {} : JSON.parse(text)))
          : { status: 401, body: { message: 'Bad credentials' } };
      const isLost = this.lostReplies.delete(`${request.method} ${url.pathname}`);
      const status = isLost ? 502 : (reply.status ?? 200);
      const body = JSON.stringify(reply.body ?? {});
      const etag = request.method === 'GET' && status === 200 && this.#etagOf(body, reply);
      if (etag === request.headers['if-none-match']) return void response.writeHead(304, { etag }).end();
      this.counted.push(`${request.method} ${url.pathname}`);
      response.writeHead(status, {
        'content-type': 'application/json',
        ...(etag && { etag }),
        ...reply.headers,
      });
      response.end(reply.status === 204 ? undefined : body);
    });
  }

  async start(): Promise<void> {
    await new Promise<void>((done) => this.#server.listen(0, '127.0.0.1', done));
  }

  async stop(): Promise<void> {
    await new Promise((done) => this.#server.close(done));
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** The environment variables for commands that use this server. */
  get variables(): Record<string, string> {
    return { GITHUB_API_URL: this.url, GITHUB_TOKEN: TOKEN, GITHUB_SECOND_MS: '1' };
  }

  repository(name: string): Repository {
    const found = this.repositories.get(name);
    if (found === undefined) throw new Error(`repository not found: ${name}`);
    return found;
  }

  create(name: string): Repository {
    const id = ++this.#lastId;
    const folder = join(this.folder, `${name}-${id}.git`);
    mkdirSync(folder);
    git(folder, ['init', '-q', '--bare', '--template=', '-b', 'main']);
    git(folder, ['config', 'core.logAllRefUpdates', 'always']);
    git(folder, ['config', 'uploadpack.allowAnySHA1InWant', 'true']);
    const made = {
      id,
      name,
      folder,
      fields: {},
      actors: new Map(),
      members: new Set<string>(),
      invitations: new Map(),
      admins: [],
      team: [],
      rulesets: [],
      labels: [],
      issues: [],
    };
    this.repositories.set(name, made);
    return made;
  }

  user(login: string) {
    const id = this.#userIds.get(login.toLowerCase()) ?? ++this.#lastId;
    this.#userIds.set(login.toLowerCase(), id);
    return { id, login };
  }

  invite(name: string, login: string, state: 'accepted' | 'pending' | 'expired'): void {
    const { members, invitations } = this.repository(name);
    members.add(login);
    if (state === 'accepted') invitations.delete(login);
    else invitations.set(login, { id: ++this.#lastId, expired: state === 'expired' });
  }

  /** The account keeps its id and its access. The earlier login becomes free, and repositories keep their names. */
  renameUser(from: string, to: string): void {
    const { id } = this.user(from);
    this.#userIds.delete(from.toLowerCase());
    this.#userIds.set(to.toLowerCase(), id);
    this.accounts.delete(from);
    this.accounts.add(to);
    for (const { members, invitations, issues } of this.repositories.values()) {
      if (members.delete(from)) members.add(to);
      const invitation = invitations.get(from);
      invitations.delete(from);
      if (invitation) invitations.set(to, invitation);
      for (const { user } of issues) if (user.login === from) user.login = to;
    }
  }

  /** The repository keeps its id. The earlier name redirects until another repository takes it. */
  renameRepository(from: string, to: string): void {
    const repository = this.repository(from);
    repository.name = to;
    this.repositories.delete(from);
    this.repositories.set(to, repository);
    this.#earlierNames.set(from, repository);
  }

  /** A student pushes a file of a lab's solution, or all (`.`), at `time`. */
  async push(name: string, file: string, time: string, number = 1): Promise<void> {
    const clone = mkdtempSync(join(this.folder, 'clone-'));
    await studentGit(clone, 'clone', '-q', this.repository(name).folder, '.');
    const lab = readLab(number);
    const target = join(clone, 'skeletons', lab.manifest.folder, file);
    cpSync(join(privateFolder(lab), 'solution', file), target, { recursive: true });
    await studentGit(clone, 'add', '-A');
    await studentGit(clone, 'commit', '-qm', 'work');
    const identity = { GIT_COMMITTER_NAME: 's', GIT_COMMITTER_EMAIL: 's@example.invalid' };
    await execa('git', ['push', '-q', 'origin', 'main'], {
      cwd: clone,
      env: { ...identity, GIT_COMMITTER_DATE: time },
    });
  }

  openIssue(
    name: string,
    issue: Pick<Issue, 'body' | 'labels' | 'created_at'> & { login: string; title?: string },
  ): Issue {
    const { issues } = this.repository(name);
    const number = issues.length + 1;
    const { login, ...rest } = issue;
    const html_url = `https://github.example/course/${name}/issues/${number}`;
    const made: Issue = {
      ...{ title: 'Regrade request', ...rest, number, user: { login }, html_url },
      ...{ state: 'open', comments: [] },
    };
    issues.push(made);
    return made;
  }

  /** GitHub's covers only the body. If pages are smaller than the client asks for, it can't tell a full one, so the link counts too. */
  #etagOf(body: string, { headers }: Reply): string {
    return `W/"${sha256(this.pageSize === GITHUB_PAGE ? body : body + headers?.link)}"`;
  }

  #overLimit(): Reply | undefined {
    if (this.counted.length < this.hourlyLimit) return undefined;
    const reset = String(Math.ceil(Date.now() / 1000) + 1800);
    const headers = { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': reset };
    return { status: 403, headers, body: { message: 'API rate limit exceeded' } };
  }

  #prepared(url: URL): Reply | undefined {
    const page = url.searchParams.get('page');
    const list = this.replies.get(page === null ? url.pathname : `${url.pathname}?page=${page}`) ?? [];
    return list.length > 1 ? list.shift() : list[0];
  }

  #isInPreparedList(name: string | undefined): boolean {
    return [...this.replies.values()]
      .flat()
      .some(({ body }) => Array.isArray(body) && body.some((one) => one.name === name));
  }

  #answer(method: string, url: URL, body: Record<string, unknown>): Reply {
    const missing = { status: 404, body: { message: 'Not Found' } };
    const [, kind, org, name, what = '', id = '', more = ''] = url.pathname.split('/');
    const account = (login = '') =>
      [...this.accounts].find((one) => one.toLowerCase() === login.toLowerCase());
    if (url.pathname === '/user') return { body: this.user('teacher') };
    if (kind === 'users' || kind === 'user') {
      const login =
        kind === 'users' ? account(org) : [...this.accounts].find((one) => this.user(one).id === Number(org));
      return login === undefined ? missing : { body: this.user(login) };
    }
    if (org !== 'course') return missing;
    if (kind === 'orgs') {
      if (method === 'GET') return this.#page(url, [...this.repositories.values()].map(describe));
      if (this.repositories.has(String(body.name))) return { status: 422, body: { message: 'name exists' } };
      const created = this.create(String(body.name));
      created.admins.push('teacher');
      this.rules.guardPushes(created.folder);
      return { status: 201, body: describe(created) };
    }
    const repository = this.repositories.get(name ?? '');
    if (repository === undefined) {
      const moved = this.#earlierNames.get(name ?? '');
      if (moved === undefined) return what !== '' && this.#isInPreparedList(name) ? { body: [] } : missing;
      const location =
        this.url + url.pathname.replace(`/course/${name}`, `/course/${moved.name}`) + url.search;
      return { status: method === 'GET' ? 301 : 307, headers: { location } };
    }
    const { members, invitations } = repository;
    switch (`${method} ${what}`) {
      case 'GET ':
        return { body: describe(repository) };
      case 'GET collaborators': {
        const { admins, team } = repository;
        const all = [
          ...members,
          ...admins,
          ...(url.searchParams.get('affiliation') === 'direct' ? [] : team),
        ];
        const entry = (login: string) => ({
          ...this.user(login),
          permissions: { push: true, admin: admins.includes(login) },
        });
        return this.#page(url, all.filter((login) => !invitations.has(login)).map(entry));
      }
      case 'GET invitations':
        return this.#page(
          url,
          [...invitations].map(([login, one]) => ({ ...one, invitee: this.user(login) })),
        );
      case 'DELETE invitations': {
        const [login] = [...invitations].find(([, one]) => one.id === Number(id)) ?? [];
        if (login === undefined) return missing;
        invitations.delete(login);
        members.delete(login);
        return { status: 204 };
      }
      case 'DELETE collaborators':
        if (!invitations.has(id)) members.delete(id);
        return { status: 204 };
      case 'PUT collaborators': {
        const login = account(id);
        if (login === undefined) return missing;
        if (!members.has(login))
          this.invite(repository.name, login, this.acceptsInvitations ? 'accepted' : 'pending');
        return { status: 201, body: {} };
      }
      case 'GET rulesets':
        return this.#page(
          url,
          repository.rulesets.map((one) => ({ name: one })),
        );
      case 'POST rulesets':
        repository.rulesets.push(String(body.name));
        return { status: 201, body: {} };
      case 'GET labels':
        return repository.labels.includes(id) ? { status: 200, body: {} } : missing;
      case 'POST labels':
        repository.labels.push(String(body.name));
        return { status: 201, body: {} };
      case 'GET activity':
        return this.#page(url, activityOf(repository));
      case 'GET actions':
        return { status: 200, body: { total_count: 0, workflow_runs: [] } };
      case 'GET issues': {
        if (id === '')
          return this.#page(
            url,
            repository.issues
              .filter(({ state }) => ['all', state].includes(url.searchParams.get('state') ?? 'open'))
              .filter(({ labels }) => url.searchParams.getAll('labels').every((one) => labels.includes(one)))
              .map((one) => ({
                ...one,
                user: this.user(one.user.login),
                labels: one.labels.map((label) => ({ name: label })),
                comments: one.comments.length,
              })),
          );
        const issue = repository.issues[Number(id) - 1];
        return this.#page(
          url,
          (issue?.comments ?? []).map((text) => ({ body: text, user: this.user('teacher') })),
        );
      }
      case 'POST issues':
        if (body.assignees?.length > 0 && !this.canAssign)
          return { status: 422, body: { message: 'Validation Failed' } };
        if (id === '') {
          const issue = { title: String(body.title), body: String(body.body), labels: [], login: 'teacher' };
          const made = this.openIssue(repository.name, { ...issue, created_at: '2020-01-01T00:00:00Z' });
          made.assignees = body.assignees?.map((login) => this.user(login));
          return { status: 201, body: made };
        }
        if (more === 'comments') repository.issues[Number(id) - 1]?.comments.push(String(body.body));
        return { status: 201, body: {} };
      case 'PATCH issues': {
        const issue = repository.issues[Number(id) - 1];
        if (issue && body.assignees) issue.assignees = body.assignees.map((login) => this.user(login));
        if (issue && body.state) issue.state = body.state as Issue['state'];
        return { status: 200, body: {} };
      }
      default:
        return missing;
    }
  }

  /** A page of a list, with a link to the next one. */
  #page(url: URL, items: readonly unknown[]): Reply {
    const page = Number(url.searchParams.get('page') ?? 1);
    const next = new URL(url.pathname + url.search, this.url);
    next.searchParams.set('page', String(page + 1));
    const isLast = items.length <= page * this.pageSize;
    return {
      status: 200,
      body: items.slice((page - 1) * this.pageSize, page * this.pageSize),
      ...(isLast ? {} : { headers: { link: `<${next.href}>; rel="next"` } }),
    };
  }
}

function describe({ id, name, folder, fields }: Repository) {
  const html_url = `https://github.example/course/${name}`;
  return { id, name, default_branch: 'main', clone_url: `file://${folder}`, html_url, ...fields };
}

/** The pushes to the default branch, from git's own log. */
function activityOf({ folder, actors }: Repository): readonly object[] {
  const log = join(folder, 'logs', 'refs', 'heads', 'main');
  if (!existsSync(log)) return [];
  return (
    readFileSync(log, 'utf8')
      .split('\n')
      .filter((entry) => entry !== '')
      .map((entry) => {
        const [, before, after, seconds] = /^(\w+) (\w+) .*> (\d+) /.exec(entry) ?? [];
        const timestamp = new Date(Number(seconds) * 1000).toISOString();
        const login = actors.get(after ?? '');
        return {
          actor: login && { login },
          before,
          after,
          timestamp,
          ref: 'refs/heads/main',
          activity_type: 'push',
        };
      })
      // The assignment is pushed today, and students push in the past. GitHub's times never go back.
      .map((push, i, all) => ({
        ...push,
        timestamp: all
          .slice(i)
          .map(({ timestamp }) => timestamp)
          .sort()[0],
      }))
  );
}
