import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { readJson, writeJson } from '../../../../files/json.ts';
import { changeFolder } from './change.ts';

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

const FILE = 'regrade-requests.json';

export function readRegradeRequests(folder: string): readonly RegradeRequest[] {
  const path = join(folder, FILE);
  return existsSync(path) ? readJson(path, z.array(RegradeRequest)) : [];
}

/** Replaces the requests for a lab. */
export function writeRegradeRequests(folder: string, lab: string, open: readonly RegradeRequest[]): void {
  changeRequests(folder, (stored) => [...stored.filter((one) => one.lab !== lab), ...open]);
}

/** Removes a request whose issue was closed. */
export function forgetRegradeRequest(folder: string, request: RegradeRequest): void {
  changeRequests(folder, (stored) => stored.filter((one) => !isSameRequest(one, request)));
}

/** The remaining requests remember the closed ones, so that they don't inherit an answer that was ambiguous. */
function changeRequests(
  folder: string,
  change: (stored: readonly RegradeRequest[]) => RegradeRequest[],
): void {
  changeFolder(folder, () => {
    const stored = readRegradeRequests(folder);
    const requests = change(stored).map((request) => {
      const known = stored.find((one) => isSameRequest(one, request));
      const [otherRequestAt] = stored
        .filter(({ lab, owner }) => lab === known?.lab && owner === known.owner)
        .flatMap((one) => (one === known ? (one.otherRequestAt ?? []) : one.at))
        .sort((a, b) => Date.parse(a) - Date.parse(b));
      return { ...request, otherRequestAt };
    });
    if (stored.length + requests.length > 0) writeJson(join(folder, FILE), requests);
  });
}

/** A rename can change the owner or the address. */
export function isSameRequest(a: RegradeRequest, b: RegradeRequest): boolean {
  return a.lab === b.lab && a.issue === b.issue && (a.owner === b.owner || a.url === b.url);
}
