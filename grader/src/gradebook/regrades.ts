import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { readJson, writeJson } from '../files/json.ts';
import { changeFolder } from './change.ts';
import type { Adjustment } from './policy/adjustments.ts';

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
});
export type RegradeRequest = z.infer<typeof RegradeRequest>;

const FILE = 'regrade-requests.json';

export function readRegradeRequests(folder: string): readonly RegradeRequest[] {
  const path = join(folder, FILE);
  return existsSync(path) ? readJson(path, z.array(RegradeRequest)) : [];
}

/** Replaces the requests for a lab. */
export function writeRegradeRequests(folder: string, lab: string, open: readonly RegradeRequest[]): void {
  changeFolder(folder, () => {
    const others = readRegradeRequests(folder).filter((one) => one.lab !== lab);
    if (others.length + open.length > 0 || existsSync(join(folder, FILE)))
      writeJson(join(folder, FILE), [...others, ...open]);
  });
}

/** The adjustments that answer a request: those of its lab and owner that were made later. Adding 0 points rejects it. */
export function answersTo(
  { lab, at }: RegradeRequest,
  members: readonly string[],
  adjustments: readonly Adjustment[],
): readonly Adjustment[] {
  return adjustments.filter(
    (row) =>
      row.kind === 'points' &&
      row.lab === lab &&
      members.includes(row.login) &&
      Date.parse(row.at) > Date.parse(at),
  );
}
