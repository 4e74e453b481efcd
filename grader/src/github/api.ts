import { retry } from '@octokit/plugin-retry';
import { throttling } from '@octokit/plugin-throttling';
import { RequestError } from '@octokit/request-error';
import { Octokit } from '@octokit/rest';
import Bottleneck from 'bottleneck';
import { z } from 'zod';
import { UsageError } from '../usage-error.ts';

export interface ApiOptions {
  /** The URL of the API, without a slash at the end. */
  readonly url: string;
  readonly token: string;
  /** The length of a second in ms, for all waits. Shorter in tests. */
  readonly secondMs?: number;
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
export async function unless<T>(statuses: readonly number[], request: Promise<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof Refused && statuses.includes(error.status)) return undefined;
    throw error;
  }
}

const MAX_RETRIES = 5;
/** The limit on creating content lasts up to an hour. Without a header that says how long, each wait is a minute. */
const MAX_WAITS = 65;
const Client = Octokit.plugin(throttling, retry);

/** Sends requests to GitHub. It repeats them after errors, waits at rate limits, and throws for every request that fails. */
export class Api {
  readonly #octokit: InstanceType<typeof Client>;
  /** The responses that the throttling plugin took for a rate limit, after which it gave up. */
  #isLimited = false;

  constructor({ url, token, secondMs = 1000 }: ApiOptions) {
    const wait = (retryAfter: number, reason: string, retryCount: number) => {
      this.#isLimited = retryCount >= MAX_WAITS;
      if (retryAfter > 10) console.log(`${reason} Waiting ${Math.ceil(retryAfter / 60)} min.`);
      return !this.#isLimited;
    };
    /** One request at a time, with a pause after each, as GitHub asks for. */
    const oneEvery = (seconds: number) =>
      new Bottleneck.Group({ maxConcurrent: 1, minTime: seconds * secondMs });
    this.#octokit = new Client({
      baseUrl: url,
      auth: token,
      userAgent: 'distributed-systems-labs',
      log: { debug() {}, info() {}, warn() {}, error() {} },
      throttle: {
        write: oneEvery(1),
        notifications: oneEvery(3),
        retryAfterBaseValue: secondMs,
        onRateLimit: (retryAfter, _options, _api, retryCount) =>
          wait(retryAfter, "GitHub's rate limit is reached.", retryCount),
        onSecondaryRateLimit: (retryAfter, _options, _api, retryCount) =>
          wait(retryAfter, 'GitHub asks for fewer requests.', retryCount),
      },
      retry: {
        retries: MAX_RETRIES,
        retryAfterBaseValue: secondMs,
        doNotRetry: [400, 401, 403, 404, 409, 410, 422, 451],
      },
    });
    this.#octokit.hook.before('request', (options) => {
      // Never send the token to another host.
      const target = new URL(options.url, `${url}/`);
      if (target.origin !== new URL(url).origin)
        throw new UsageError(`The GitHub API linked to another host, which was not opened: ${target.origin}`);
    });
  }

  /** All pages of a list. */
  async list<T>(item: z.ZodType<T>, route: string, parameters: object): Promise<readonly T[]> {
    const all = this.#octokit.paginate(route, { ...parameters, per_page: 100 });
    return z.array(item).parse(await all.catch((error) => this.#fail(error)));
  }

  request(route: string, parameters: object = {}): Promise<Response> {
    return this.#octokit.request(route, { ...parameters }).catch((error) => this.#fail(error));
  }

  #fail(error: unknown): never {
    if (!(error instanceof RequestError)) throw error;
    const { status, message, request } = error;
    if (status === 401)
      throw new UsageError('GitHub rejected the token in $GITHUB_TOKEN. It may have expired.');
    const text = `GitHub returned status ${status} for ${request.method} ${new URL(request.url).pathname}: ${message}.`;
    if (this.#isLimited || status >= 500) throw new UsageError(`${text} Try again later.`);
    throw new Refused(text, status, message);
  }
}

interface Response {
  readonly data: unknown;
  readonly headers: Readonly<Record<string, string | number | undefined>>;
}
