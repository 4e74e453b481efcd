/** One site with all labs for the browser tests of a run, and a static host for it. */
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { expect, vi } from 'vitest';
import { siteFiles } from '../../src/authoring/site/serve.ts';
import { commandWith, root } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';

/** A site must work under any path. */
const BASE = '/~tove/course/';
/** Only stops a test that hangs. */
const TIMEOUT_MS = 600_000;

export interface Served {
  /** The address of a file of the site, such as `solve/lab4.html?only=stage2`. */
  readonly urlOf: (path: string) => string;
  readonly close: () => void;
}

/**
 * The folder of a site for learning alone, with Labs 1 to 7. The first test file of a run makes it, and the others wait. Don't change
 * it. To save the time while you work on a test, make such a site yourself, and name it in `$LAB_TEST_SITE`.
 */
export async function sharedSite(): Promise<string> {
  if (process.env.LAB_TEST_SITE) return process.env.LAB_TEST_SITE;
  const home = join(dirname(scratchFolder()), 'shared-site');
  const [site, made, failed] = ['site', 'made', 'failed'].map((name) => join(home, name));
  if (mkdirSync(home, { recursive: true }) !== undefined) {
    const { exitCode, stderr } = await commandWith(
      { LABS_PRIVATE: scratchFolder() },
      root,
      'handout',
      '--site',
      site,
      '--lab',
      '1,2,3,4,5,6,7',
    );
    writeFileSync(exitCode === 0 ? made : failed, '');
    expect(exitCode, stderr).toBe(0);
  }
  await vi.waitUntil(() => [made, failed].some(existsSync), { timeout: TIMEOUT_MS });
  if (existsSync(failed)) throw new Error('Another test file could not make the site.');
  return site;
}

/** A copy of the shared site that a test may change. */
export async function copyOfSite(): Promise<string> {
  const copy = join(scratchFolder(), 'site');
  cpSync(await sharedSite(), copy, { recursive: true });
  return copy;
}

/** Serves a folder on loopback, at an origin of its own, so with an empty storage in the browser. */
export async function serve(folder: string): Promise<Served> {
  const answer = siteFiles(folder);
  const server = createServer((request, response) => {
    // Browsers ask each host for this.
    if (request.url === '/favicon.ico') return response.writeHead(204).end();
    if (!request.url.startsWith(BASE)) return response.writeHead(404).end();
    request.url = request.url.slice(BASE.length - 1);
    // Compressing costs more time than it saves here.
    delete request.headers['accept-encoding'];
    return answer(request, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    urlOf: (path) => `http://127.0.0.1:${server.address().port}${BASE}${path}`,
    close: () => server.close().closeAllConnections(),
  };
}
