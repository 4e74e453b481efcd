import { once } from 'node:events';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { writeRepository } from '../../src/authoring/handout/repository.ts';
import { listFiles } from '../../src/files/list.ts';
import { git, line } from '../../src/git.ts';
import type { Repository } from '../../src/platforms/github/client.ts';

const PAGE = 100;

/** A stand-in for GitHub on loopback, in which nothing happens. All repositories are links to the same one. */
export class IdleOrganization {
  requestCount = 0;
  readonly heads: string;
  readonly #folder: string;
  readonly #repositories: Repository[] = [];
  readonly #server: Server;

  constructor(folder: string) {
    this.#folder = folder;
    mkdirSync(folder);
    writeRepository(folder, new Map([['README.md', Buffer.from('Labs\n')]]), 'Add the assignment');
    this.heads = line(git(folder, ['ls-remote', '--heads', '.']));
    this.#server = createServer({ keepAliveTimeout: 600_000 }, (request, response) => {
      this.requestCount++;
      const url = new URL(request.url ?? '', `http://${request.headers.host}`);
      const [, kind, name = ''] = url.pathname.split('/');
      const page = Number(url.searchParams.get('page') ?? 1);
      let body: unknown = [];
      if (kind === 'orgs') {
        body = this.#repositories.slice((page - 1) * PAGE, page * PAGE);
        url.searchParams.set('page', String(page + 1));
        if (page * PAGE < this.#repositories.length) response.setHeader('link', `<${url}>; rel="next"`);
      } else if (kind !== 'repos') {
        const id = Number(name.replace('student', ''));
        body = { id, login: `student${id}` };
      }
      response.setHeader('content-type', 'application/json').end(JSON.stringify(body));
    });
  }

  add(name: string): Repository {
    const path = join(this.#folder, name);
    symlinkSync('.git', path);
    const repository = {
      id: this.#repositories.length,
      name,
      default_branch: 'main',
      clone_url: pathToFileURL(path).href,
      html_url: `https://github.example/course/${name}`,
      pushed_at: '2020-04-22T00:00:00Z',
      open_issues_count: 0,
    };
    this.#repositories.push(repository);
    return repository;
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
