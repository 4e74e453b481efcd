/** Requests to Canvas, one at a time. No message has the token, or the address of a file, which can work without one. */

import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod';
import { parseValidJson } from '../../../files/json.ts';
import { once } from '../../../term/lookup.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Reply, type Request, type Send, senderFor, type Variables } from '../../transport/network.ts';
import { isSecure, tokenIn } from './address.ts';

/** Canvas refused one request, and others may still work. */
export class CanvasRefusal extends UsageError {
  /** 0 unless Canvas itself has refused. */
  readonly status: number;

  constructor(message: string, status: number) {
    super(message);
    this.status = status;
  }
}

/** A server error or a lost connection. A write may still have arrived. */
export class CanvasOutage extends UsageError {}

/** A list is sent as `name[]`. */
export type Fields = Readonly<Record<string, string | readonly string[] | undefined>>;

const MAX_REDIRECTS = 10;
/** Canvas doesn't say how long its limit lasts. Its quota fills up within a minute. */
const THROTTLED_SECONDS = [1, 2, 4, 8, 15, 30, 60, 60, 60, 60];
/** Ids have 64 bits, which JavaScript would round. */
const WITH_STRING_IDS = 'application/json+canvas-string-ids';

export class Requests {
  readonly secondMs: number;
  readonly #origin: string;
  readonly #token: string;
  readonly #sender: () => Promise<Send>;

  constructor(origin: string, variables: Variables) {
    this.secondMs = Number(variables.CANVAS_SECOND_MS || 1000);
    this.#origin = origin;
    this.#token = tokenIn(variables);
    this.#sender = once(() =>
      senderFor(origin, variables, { secondMs: this.secondMs, followsRedirects: false }),
    );
  }

  async get<T>(schema: z.ZodType<T>, path: string, query: Fields = {}): Promise<T> {
    return parse(schema, await this.#call(this.#urlOf(path, query), GET, `GET ${path}`), path);
  }

  /** All pages of a list. */
  async list<T>(item: z.ZodType<T>, path: string, query: Fields = {}): Promise<T[]> {
    const all: T[] = [];
    const seen = new Set<string>();
    for (
      let url: string | undefined = this.#urlOf(path, { ...query, per_page: '100' });
      url !== undefined;
    ) {
      if (!URL.canParse(url) || new URL(url).origin !== this.#origin || seen.has(url))
        throw new UsageError(
          `Canvas linked the next page of ${path} to another host, or to an earlier page. It was not opened.`,
        );
      seen.add(url);
      const reply = await this.#call(url, GET, `GET ${path}`);
      all.push(...parse(z.array(item), reply, path));
      url = /<([^>]*)>; *rel="next"/.exec(reply.headers.link ?? '')?.[1];
    }
    return all;
  }

  /** Sends it once. */
  async write<T>(schema: z.ZodType<T>, method: 'POST' | 'PUT', path: string, fields: Fields): Promise<T> {
    const headers = { 'content-type': 'application/x-www-form-urlencoded' };
    const request = { method, headers, body: encode(fields) };
    return parse(schema, await this.#call(this.#urlOf(path), request, `${method} ${path}`), path);
  }

  async download(url: string): Promise<Buffer> {
    return (await this.#call(url, GET, 'a file')).body;
  }

  /** Posts a form without the token, and returns the file that Canvas then names. */
  async upload<T>(schema: z.ZodType<T>, url: string, form: FormData): Promise<T> {
    const what = 'the upload of a page';
    const packed = new Response(form);
    const headers = { 'content-type': packed.headers.get('content-type') ?? '' };
    const reply = await this.#send(url, {
      method: 'POST',
      headers,
      body: Buffer.from(await packed.arrayBuffer()),
    });
    const { location } = reply.headers;
    if (reply.status >= 400 || location === undefined) throw this.#errorOf(reply, url, what);
    return parse(schema, await this.#call(new URL(location, url).href, GET, what), what);
  }

  #urlOf(path: string, query: Fields = {}): string {
    return `${this.#origin}/api/v1${path}?${encode(query)}`.replace(/\?$/, '');
  }

  /** Follows the redirects of a read, with the token only on Canvas's own origin. */
  async #call(first: string, request: Request, what: string): Promise<Reply> {
    for (let url = first, count = 0; ; count++) {
      const token = this.#isOwn(url) ? { authorization: `Bearer ${this.#token}` } : {};
      const reply = await this.#send(url, {
        ...request,
        headers: { ...request.headers, ...token, accept: WITH_STRING_IDS },
      });
      if (reply.status < 300) return reply;
      const { location = '' } = reply.headers;
      if (
        reply.status >= 400 ||
        request.method !== 'GET' ||
        !location ||
        !URL.canParse(location, url) ||
        count === MAX_REDIRECTS
      )
        throw this.#errorOf(reply, url, what);
      url = new URL(location, url).href;
    }
  }

  #isOwn(url: string): boolean {
    return URL.canParse(url) && new URL(url).origin === this.#origin;
  }

  /** Canvas doesn't carry out a request that it throttles, so even a write can be sent again. */
  async #send(url: string, request: Request): Promise<Reply> {
    if (!URL.canParse(url) || !isSecure(new URL(url)))
      throw new CanvasRefusal('Canvas named an address without HTTPS, which was not opened.', 0);
    const send = await this.#sender();
    for (const seconds of THROTTLED_SECONDS) {
      const reply = await send(url, request).catch((error: Error & { code?: string }) => {
        throw new CanvasOutage(
          `Can't connect to ${new URL(url).host} (${error.code ?? error.name}). Check the network, the proxy ($HTTPS_PROXY) and the certificates ($GIT_SSL_CAINFO).`,
        );
      });
      const isThrottled =
        reply.status === 429 || (reply.status === 403 && reply.body.includes('Rate Limit Exceeded'));
      if (!isThrottled) return reply;
      await sleep(seconds * this.secondMs);
    }
    throw new UsageError(
      "Canvas's rate limit has lasted five minutes. Try again later: the command does only what is left.",
    );
  }

  #errorOf({ status, headers, body }: Reply, url: string, what: string): UsageError {
    const { host } = new URL(url);
    if (status >= 500)
      return new CanvasOutage(`${host} returned status ${status} for ${what}. Try again later.`);
    if (!this.#isOwn(url))
      return new CanvasRefusal(
        `Canvas sent ${what} on to ${host}, which gets no token, and returned status ${status}.`,
        0,
      );
    // Without this header, the token is valid, but lacks a permission.
    if (status === 401 && headers['www-authenticate'] !== undefined)
      return new UsageError(`${host} rejected the token in $CANVAS_TOKEN. It may have expired.`);
    const said = parseValidJson(body.toString(), Complaint);
    const words = (said?.error ?? said?.errors?.[0]?.message)
      ?.replaceAll(this.#token, '***')
      .replace(/https?:\S+/g, '…');
    return new CanvasRefusal(
      `Canvas returned status ${status} for ${what}${words ? ` (${words.slice(0, 200)})` : ''}.`,
      status,
    );
  }
}

const GET: Request = { method: 'GET', headers: {} };

const Complaint = z.object({
  error: z.string().optional(),
  errors: z.array(z.object({ message: z.string() })).optional(),
});

function encode(fields: Fields): string {
  const pairs = Object.entries(fields).flatMap(([name, value = []]): [string, string][] =>
    typeof value === 'string' ? [[name, value]] : value.map((one) => [`${name}[]`, one]),
  );
  return new URLSearchParams(pairs).toString();
}

function parse<T>(schema: z.ZodType<T>, { body }: Reply, what: string): T {
  const parsed = schema.safeParse(parseValidJson(body.toString(), z.unknown()));
  if (parsed.success) return parsed.data;
  const place = parsed.error.issues[0]?.path.join('.');
  throw new UsageError(
    `Canvas's reply for ${what} has an unknown form${place ? ` (at ${place})` : ''}. Check the address of the course.`,
  );
}
