import { once } from 'node:events';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { writeRepository } from '../../src/authoring/handout/repository.ts';
import { sha256 } from '../../src/files/hash.ts';
import { listFiles } from '../../src/files/list.ts';
import { git, line } from '../../src/git.ts';
import type { Repository, User } from '../../src/platforms/github/client.ts';

const PAGE = 100;
const STAFF = { id: 1_000_000, login: 'teacher', permissions: { admin: true, push: true } };

/**
 * A stand-in for GitHub on loopback, in which nothing happens. All repositories are links to the same one. As on GitHub, an ETag
 * covers the body, and a request that is answered with 304 doesn't count against the limit.
 */
export class IdleOrganization {
  requests = 0;
  countedRequests = 0;
  readonly heads: string;
  readonly #folder: string;
  readonly #repositories: Repository[] = [];
  readonly #members = new Map<string, readonly string[]>();
  readonly #server: Server;

  constructor(folder: string) {
    this.#folder = folder;
    mkdirSync(folder);
    writeRepository(folder, new Map([['README.md', Buffer.from('Labs\n')]]), 'Add the assignment');
    this.heads = line(git(folder, ['ls-remote', '--heads', '.']));
    this.#server = createServer({ keepAliveTimeout: 600_000 }, (request, response) => {
      this.requests++;
      const { body, next } = this.#answer(new URL(request.url ?? '', `http://${request.headers.host}`));
      const text = JSON.stringify(body);
      const etag = `W/"${sha256(text)}"`;
      if (request.headers['if-none-match'] === etag) return void response.writeHead(304, { etag }).end();
      this.countedRequests++;
      if (next) response.setHeader('link', `<${next}>; rel="next"`);
      response.writeHead(200, { etag, 'content-type': 'application/json' }).end(text);
    });
  }

  #answer(url: URL): { body: unknown; next?: URL | undefined } {
    const [, kind, name = '', repository = '', what] = url.pathname.split('/');
    if (kind === 'repos') {
      const members = this.#members.get(repository) ?? [];
      const writers = members.map((one) => ({
        ...accountOf(one),
        permissions: { admin: false, push: true },
      }));
      return { body: what === 'collaborators' ? [STAFF, ...writers] : [] };
    }
    if (kind !== 'orgs') return { body: accountOf(name) };
    const page = Number(url.searchParams.get('page') ?? 1);
    url.searchParams.set('page', String(page + 1));
    return {
      body: this.#repositories.slice((page - 1) * PAGE, page * PAGE),
      next: page * PAGE < this.#repositories.length ? url : undefined,
    };
  }

  add(name: string, members: readonly string[]): void {
    const path = join(this.#folder, name);
    symlinkSync('.git', path);
    this.#members.set(name, members);
    this.#repositories.push({
      id: this.#repositories.length,
      name,
      default_branch: 'main',
      clone_url: pathToFileURL(path).href,
      html_url: `https://github.example/course/${name}`,
      pushed_at: '2020-04-22T00:00:00Z',
      open_issues_count: 0,
    });
  }

  pushCount(): number {
    const logs = join(this.#folder, '.git', 'logs', 'refs');
    return listFiles(logs).flatMap((path) => readFileSync(join(logs, path), 'utf8').trim().split('\n'))
      .length;
  }

  /** Returns the address of its API. */
  async start(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  stop(): void {
    this.#server.close().closeAllConnections();
  }
}

/** By login, such as `student7`, or by id. */
function accountOf(name: string): User {
  const id = Number(name.replace('student', ''));
  return { id, login: `student${id}` };
}
