import { setTimeout as sleep } from 'node:timers/promises';
import { Octokit } from '@octokit/core';
import { paginateRest } from '@octokit/plugin-paginate-rest';
import { RequestError } from '@octokit/request-error';
import * as z from 'zod';
import { UsageError } from '../../usage-error.ts';
import { type Request, type Send, senderFor, type Variables } from '../transport/network.ts';
import { writeOnce } from '../transport/retries.ts';
import { withStoredAnswers } from './stored-answers.ts';

export interface ApiOptions {
  /** The URL of the API, without a slash at the end. */
  readonly url: string;
  readonly token: string;
  /** The length of a second in ms, for all waits. Shorter in tests. */
  readonly secondMs?: number;
  /** Lower in tests. */
  readonly maxCreatedPerHour?: number;
  /** The environment, for the proxy and certificates. */
  readonly variables?: Variables;
  /** The folder of `stored-answers.ts`. Without it, each request counts against GitHub's limit. */
  readonly answers?: string | undefined;
}

/** GitHub refused one request, and others may still work. A bad token, a rate limit or an outage is a plain `UsageError`. */
export class Refused extends UsageError {
  readonly status: number;
  /** GitHub's own words. */
  readonly reason: string;

  constructor(message: string, status: number, reason: string) {
    super(message);
    this.status = status;
    this.reason = reason;
  }
}

/** The result of a request, or undefined if GitHub refused it with one of `statuses`. */
export async function unless<T>(
  statuses: readonly number[] | 'any',
  request: Promise<T>,
): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof Refused && (statuses === 'any' || statuses.includes(error.status))) return undefined;
    throw error;
  }
}

/** The writes that notify someone. GitHub limits them more than others. */
const NOTIFYING = /\/(collaborators\/[^/]+|issues|comments)$/;
/** GitHub's limits last up to an hour. */
const MAX_WAIT_SECONDS = 70 * 60;
/** GitHub allows 500 new issues, comments and other content in an hour. The pause between writes keeps to its 80 in a minute. */
const MAX_CREATED_PER_HOUR = 500;
const MAX_FAILING_REPOSITORIES = 2;
/** Failures are thrown, and staff can do nothing about Octokit's warnings. The client and each request have their own log. */
const SILENT = { debug() {}, info() {}, warn() {}, error() {} };
const Client = Octokit.plugin(paginateRest);

/** Sends requests to GitHub. It repeats them after errors, waits at rate limits, and throws for every request that fails. */
export class Api {
  readonly #octokit: InstanceType<typeof Client>;
  readonly #secondMs: number;
  readonly #failingRepositories = new Set<unknown>();
  readonly #maxCreatedPerHour: number;
  readonly #createdAt: number[] = [];
  /** When the next write, and the next one that notifies, may be sent. */
  readonly #nextAt = { write: 0, notification: 0 };

  constructor(options: ApiOptions) {
    const { url, token, secondMs = 1000, maxCreatedPerHour, variables = process.env, answers } = options;
    this.#secondMs = secondMs;
    this.#maxCreatedPerHour = maxCreatedPerHour ?? MAX_CREATED_PER_HOUR;
    this.#octokit = new Client({
      baseUrl: url,
      auth: token,
      userAgent: 'distributed-systems-labs',
      log: SILENT,
    });
    this.#octokit.hook.wrap('request', (send, options) => {
      const attempt = async () => {
        if (options.method !== 'GET') await this.#pauseBeforeWrite(options.url);
        return send(options);
      };
      return this.#withinLimits(attempt);
    });
    this.#octokit.hook.after('request', ({ headers }) => {
      if (headers['content-type']?.startsWith('text/html')) throw unexpectedReply('a web page');
    });
    let configured: Promise<Fetch> | undefined;
    this.#octokit.hook.before('request', async (options) => {
      configured ??= senderFor(url, variables, { secondMs, followsRedirects: true }).then((send) =>
        asFetch(answers === undefined ? send : withStoredAnswers(send, answers, token)),
      );
      options.request = { ...options.request, fetch: await configured, log: SILENT };
      // Never send the token to another host.
      const target = new URL(options.url, `${url}/`);
      if (target.origin !== new URL(url).origin)
        throw new UsageError(`The GitHub API linked to another host, which was not opened: ${target.origin}`);
    });
  }

  /** All pages of a list. */
  async list<T>(item: z.ZodType<T>, route: string, parameters: object): Promise<readonly T[]> {
    const all = this.#octokit.paginate(route, { ...parameters, per_page: 100 });
    return parseReply(z.array(item), await all.catch((error: unknown) => this.#fail(error, parameters)));
  }

  read(route: `GET ${string}`, parameters: object = {}): Promise<Answer> {
    return this.#octokit
      .request(route, { ...parameters })
      .catch((error: unknown) => this.#fail(error, parameters));
  }

  /** GitHub may have stored a write despite a server error, so `find` looks for its result before each retry. */
  write(route: string, parameters: object, find: () => Promise<unknown>): Promise<unknown> {
    const isCreating = route.startsWith('POST ');
    const send = async (): Promise<unknown> => {
      if (isCreating) await this.#waitForQuota();
      try {
        return (await this.#octokit.request(route, { ...parameters })).data;
      } finally {
        if (isCreating) this.#createdAt.push(performance.now());
      }
    };
    const isUncertain = (error: Error): boolean => error instanceof RequestError && error.status >= 500;
    return writeOnce({ send, find, isUncertain }, this.#secondMs).catch((error: unknown) =>
      this.#fail(error, parameters),
    );
  }

  /** Lasting server errors in a few repositories stop only these. In more of them, they are an outage. */
  #fail(error: unknown, parameters: object): never {
    const isOfRepository = error instanceof RequestError && error.status >= 500 && 'repo' in parameters;
    if (isOfRepository) this.#failingRepositories.add(parameters.repo);
    fail(error, !isOfRepository || this.#failingRepositories.size > MAX_FAILING_REPOSITORIES);
  }

  /** GitHub asks for a second between writes. */
  async #pauseBeforeWrite(route: string): Promise<void> {
    const [next, isNotifying] = [this.#nextAt, NOTIFYING.test(route)];
    const at = Math.max(performance.now(), next.write, isNotifying ? next.notification : 0);
    next.write = at + this.#secondMs;
    if (isNotifying) next.notification = at + 3 * this.#secondMs;
    await sleep(Math.max(0, Math.ceil(at - performance.now())));
  }

  async #withinLimits<T>(send: () => Promise<T>): Promise<T> {
    for (let waited = 0; ; ) {
      try {
        return await send();
      } catch (error) {
        if (!(error instanceof RequestError && isRateLimit(error))) throw error;
        const backoff = Math.min(60 + waited, 600);
        const seconds = Math.max(announcedWait(error) ?? backoff, waited === 0 ? 1 : backoff);
        waited += seconds;
        if (waited > MAX_WAIT_SECONDS)
          throw new UsageError(
            "GitHub's rate limit lasts more than an hour. Try again later: the command does only what is left.",
          );
        await this.#wait(seconds);
      }
    }
  }

  async #waitForQuota(): Promise<void> {
    const oldest = this.#createdAt.at(-this.#maxCreatedPerHour);
    const seconds = oldest === undefined ? 0 : 3600 - (performance.now() - oldest) / this.#secondMs;
    if (seconds > 0) await this.#wait(seconds);
  }

  async #wait(seconds: number): Promise<void> {
    if (seconds > 10) console.log(`GitHub's rate limit is reached. Waiting ${Math.ceil(seconds / 60)} min.`);
    await sleep(Math.ceil(seconds * this.#secondMs));
  }
}

type Fetch = (url: string, request: Request) => Promise<Response>;

/** The form in which Octokit takes a transport. */
function asFetch(send: Send): Fetch {
  return async (url, request) => {
    const { status, headers, body } = await send(url, request);
    const response = new Response(body.length === 0 ? null : body.toString(), { status, headers });
    // Pagination reads the address, which the constructor doesn't take.
    return Object.defineProperty(response, 'url', { value: url });
  };
}

function isRateLimit({ status, message, response }: RequestError): boolean {
  if (status === 429) return true;
  const headers = response?.headers ?? {};
  if (status === 403 && (headers['retry-after'] !== undefined || headers['x-ratelimit-remaining'] === '0'))
    return true;
  // Without headers, only GitHub's message tells a limit from a lack of permission. A limit that is missed is reported as a refusal.
  return (
    [403, 422].includes(status) && /secondary.rate|API rate limit|abuse detection|too quickly/i.test(message)
  );
}

/** In seconds. */
function announcedWait({ response }: RequestError): number | undefined {
  const headers = response?.headers ?? {};
  const untilReset = Number(headers['x-ratelimit-reset']) + 1 - Date.now() / 1000;
  return (
    Number(headers['retry-after']) || (headers['x-ratelimit-remaining'] === '0' && untilReset) || undefined
  );
}

/** Throws `UsageError` if the reply isn't one of GitHub's API. */
export function parseReply<T>(schema: z.ZodType<T>, data: unknown): T {
  const parsed = schema.safeParse(data);
  if (parsed.success) return parsed.data;
  throw unexpectedReply(
    parsed.error.issues
      .slice(0, 3)
      .map(({ path, message }) => `${path.join('.')}: ${message}`)
      .join('; '),
  );
}

function unexpectedReply(what: string): UsageError {
  return new UsageError(
    `Unexpected reply from GitHub (${what}). Check $GITHUB_API_URL: for Enterprise Server, it is https://HOST/api/v3.`,
  );
}

function fail(error: unknown, mayBeOutage: boolean): never {
  if (!(error instanceof RequestError)) throw error;
  const { status, request, response } = error;
  const { host, pathname } = new URL(request.url);
  const reason = error.message.replace(/\s+/g, ' ').slice(0, 400).replace(/\.$/, '');
  if (response === undefined)
    throw new UsageError(
      `Can't connect to ${host}: ${reason}. Check the network, $GITHUB_API_URL, the proxy ($HTTPS_PROXY) and the certificates ($GIT_SSL_CAINFO).`,
    );
  if (status === 401)
    throw new UsageError(`${host} rejected the token in $GITHUB_TOKEN. It may have expired.`);
  const text = `GitHub returned status ${status} for ${request.method} ${pathname}: ${reason}.`;
  if (status >= 500 && mayBeOutage) throw new UsageError(`${text} Try again later.`);
  if (status === 403 && response.headers['x-github-sso'] !== undefined)
    throw new UsageError(`${text} Authorize the token for the organization's single sign-on.`);
  const needed = response.headers['x-accepted-github-permissions'];
  const remedy = ` Check the organization's policies and the token's permissions${needed ? ` (${needed})` : ''}.`;
  const advice = status >= 500 ? ' Try again later.' : [403, 404].includes(status) ? remedy : '';
  throw new Refused(text + advice, status, reason);
}

interface Answer {
  readonly data: unknown;
  readonly headers: Readonly<Record<string, string | number | undefined>>;
}
