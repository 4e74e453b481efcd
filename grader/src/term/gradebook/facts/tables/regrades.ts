import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { readJson } from '../../../../files/json.ts';

/** An open issue in a student's repository that asks for a regrade. */
export const RegradeRequest = z.strictObject({
  lab: z.string(),
  /** A login or a group name. */
  owner: z.string(),
  issue: z.int(),
  url: z.string(),
  /** Who opened the issue: a GitHub login. */
  by: z.string(),
  at: z.iso.datetime({ offset: true }),
  /** The check as the student named it: its id or its title. */
  check: z.string(),
  reason: z.string(),
  /** Since then, the owner has or had another open request in this lab, so later answers must name theirs. */
  otherRequestAt: z.iso.datetime({ offset: true }).optional(),
  /** For a reopened issue: the ids of the adjustments that had been posted as its answers. Their points still count. */
  reopenedAfter: z.array(z.string()).optional(),
});
export type RegradeRequest = z.infer<typeof RegradeRequest>;

export const REQUESTS_FILE = 'regrade-requests.json';

export function readRegradeRequests(folder: string): readonly RegradeRequest[] {
  const path = join(folder, REQUESTS_FILE);
  return existsSync(path) ? readJson(path, z.array(RegradeRequest)) : [];
}

/** A rename can change the owner or the address. */
export function isSameRequest(a: RegradeRequest, b: RegradeRequest): boolean {
  return a.lab === b.lab && a.issue === b.issue && (a.owner === b.owner || a.url === b.url);
}
