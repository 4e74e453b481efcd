/**
 * Conditional requests. An answer is stored with its ETag, and is used again only when GitHub confirms it with status 304, which
 * doesn't count against the hourly limit.
 */
import { createHmac } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sha256 } from '../../files/hash.ts';
import { makeFile, writeFile } from '../../files/write.ts';
import type { Reply, Send } from '../transport/network.ts';

/** The headers that describe the body, and that a 304 may lack. */
const KEPT_HEADERS = ['etag', 'link', 'content-type'];

/** Makes the GET requests of `send` conditional. `folder` has a file for each address, and can be deleted at any time. */
export function withStoredAnswers(send: Send, folder: string, token: string): Send {
  const answers = new StoredAnswers(folder, token);
  return async (url, request) => {
    if (request.method !== 'GET') return send(url, request);
    const stored = answers.read(url);
    const condition = stored?.headers.etag === undefined ? {} : { 'if-none-match': stored.headers.etag };
    const reply = await send(url, { ...request, headers: { ...request.headers, ...condition } });
    if (stored && reply.status === 304)
      return { ...stored, headers: { ...reply.headers, ...stored.headers } };
    if (canBeConfirmed(url, reply)) answers.write(url, reply);
    return reply;
  };
}

/** An ETag covers only the body. So if the last page of a list is full, it stays the same when another page follows it. */
function canBeConfirmed(url: string, { status, headers, body }: Reply): boolean {
  if (status !== 200 || headers.etag === undefined) return false;
  const pageSize = new URL(url).searchParams.get('per_page');
  return (
    pageSize === null || headers.link?.includes('rel="next"') || lengthOf(body.toString()) < Number(pageSize)
  );
}

/** The number of items on a page, which is a list or has one. NaN for any other text. */
function lengthOf(page: string): number {
  try {
    const data: object = JSON.parse(page);
    return [data, ...Object.values(data)].find(Array.isArray)?.length ?? Number.NaN;
  } catch {
    return Number.NaN;
  }
}

/**
 * The first line of a file signs its address and its answer with the token. So a file counts as missing if it is damaged, if two
 * commands wrote it at once, or if it has what another token could see.
 */
class StoredAnswers {
  readonly #folder: string;
  readonly #token: string;
  #canWrite = true;

  constructor(folder: string, token: string) {
    this.#folder = folder;
    this.#token = token;
  }

  read(url: string): Reply | undefined {
    try {
      const [signature, answer = ''] = readFileSync(this.#pathOf(url), 'utf8').split('\n');
      if (signature !== this.#sign(url, answer)) return undefined;
      const { status, headers, text } = JSON.parse(answer);
      return { status, headers, body: Buffer.from(text) };
    } catch {
      return undefined;
    }
  }

  write(url: string, { status, headers: all, body }: Reply): void {
    if (!this.#canWrite) return;
    const headers = Object.fromEntries(Object.entries(all).filter(([name]) => KEPT_HEADERS.includes(name)));
    const answer = JSON.stringify({ status, headers, text: body.toString() });
    const gitignore = join(this.#folder, '.gitignore');
    try {
      if (!existsSync(gitignore)) writeFile(gitignore, '*\n');
      makeFile(this.#pathOf(url));
      writeFileSync(this.#pathOf(url), `${this.#sign(url, answer)}\n${answer}\n`);
    } catch (error) {
      this.#canWrite = false;
      console.log(
        `Note: GitHub's answers can't be kept in ${this.#folder}, so more requests count against its limit. ${(error as Error).message}`,
      );
    }
  }

  #pathOf(url: string): string {
    return join(this.#folder, sha256(url));
  }

  #sign(url: string, answer: string): string {
    return createHmac('sha256', this.#token).update(`${url}\n${answer}`).digest('hex');
  }
}
