/** The address of a course, and the token for it. */

import { manualPage } from '../../../course/command-line.ts';
import { UsageError } from '../../../usage-error.ts';
import type { Variables } from '../../transport/network.ts';

export interface Address {
  readonly origin: string;
  readonly courseId: string;
}

/** `--canvas` names a course, or else an export. */
export function isAddress(text: string | undefined): text is string {
  return text !== undefined && /^(https?:\/\/|[\w-]+(\.[\w-]+)+\/courses\/\d)/i.test(text);
}

/** Whether nobody on the way can read a request to it. */
export function isSecure({ protocol, hostname }: URL): boolean {
  return (
    protocol === 'https:' || (protocol === 'http:' && /^(127(\.\d+){3}|\[::1\]|localhost)$/.test(hostname))
  );
}

/** Takes the address of any page of the course. An error doesn't repeat it, because it may contain a token. */
export function parseAddress(text: string): Address {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  const courseId = /^\/courses\/(\d+(?:~\d+)?)(?:\/|$)/.exec(url?.pathname ?? '')?.[1];
  if (url === undefined || courseId === undefined || !isSecure(url))
    throw new UsageError(
      'The address of a course in Canvas must look like https://HOST/courses/123. Copy it from your browser, and pass it with --canvas.',
    );
  return { origin: url.origin, courseId };
}

export function formatAddress({ origin, courseId }: Address): string {
  return `${origin}/courses/${courseId}`;
}

export function tokenIn({ CANVAS_TOKEN: given = '' }: Variables): string {
  const token = given.trim();
  if (token === '')
    throw new UsageError(
      `$CANVAS_TOKEN is not set. In Canvas, create a token under Account > Settings > New Access Token: see ${manualPage('for-teachers/canvas.md')}.`,
    );
  // Node's error about an invalid header would quote the token.
  if (/[^!-~]/.test(token))
    throw new UsageError('$CANVAS_TOKEN has spaces, several lines or other text. Set it to the token alone.');
  return token;
}
