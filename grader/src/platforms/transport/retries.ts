/** When a request is repeated after an error. Each service has its own rule for its limits. */

import retry from 'p-retry';

/** The waits double from one second, so an outage is reported after half a minute. */
const RETRIES = 5;

/** Repeats a read that fails or gets a server error. Returns the last reply. */
export function readAgain<T extends { readonly status: number }>(
  read: () => Promise<T>,
  secondMs: number,
): Promise<T> {
  const attempt = async (number: number): Promise<T> => {
    const reply = await read();
    if (reply.status >= 500 && number <= RETRIES) throw new Error(`status ${reply.status}`);
    return reply;
  };
  return retry(attempt, { retries: RETRIES, minTimeout: secondMs });
}

interface Write<T> {
  readonly send: () => Promise<T>;
  /** Reads whether it has arrived. Undefined if it hasn't. */
  readonly find: () => Promise<T | undefined>;
  /** Whether the write may have arrived despite this error, as after a server error or a lost connection. */
  readonly isUncertain: (error: Error) => boolean;
}

/** Repeats a write only after a read has shown that it didn't arrive. */
export function writeOnce<T>({ send, find, isUncertain }: Write<T>, secondMs: number): Promise<T> {
  return retry(async (number) => (number === 1 ? undefined : await find()) ?? send(), {
    retries: RETRIES,
    minTimeout: secondMs,
    shouldRetry: ({ error }) => isUncertain(error),
  });
}
