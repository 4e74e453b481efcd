/** Stores what collecting saw on GitHub. */

import { join } from 'node:path';
import { writeJson } from '../../../../files/json.ts';
import { COLLECTED_FILE, Collected, readCollected } from '../tables/collected.ts';
import {
  isSameRequest,
  REQUESTS_FILE,
  type RegradeRequest,
  readRegradeRequests,
} from '../tables/regrades.ts';
import { changeFolder } from './change.ts';
/** Adds or replaces entries. They are sorted, so that git can merge the file. Returns whether it has changed. */
export function storeCollected(
  folder: string,
  { accounts = [], searches = [], access = [] }: Partial<Collected>,
): boolean {
  return changeFolder(folder, () => {
    const old = readCollected(folder);
    const allAccess = [...(old.access ?? []), ...access];
    const next = Collected.parse({
      accounts: lastOfEach([...old.accounts, ...accounts], ({ login }) => login),
      searches: lastOfEach(
        [...old.searches, ...searches],
        ({ lab, owner }) => `${lab} ${owner.toLowerCase()}`,
      ),
      access: allAccess.length === 0 ? undefined : lastOfEach(allAccess, ({ id, name }) => `${id ?? name}`),
    });
    const isNew = JSON.stringify(next) !== JSON.stringify(old);
    if (isNew) writeJson(join(folder, COLLECTED_FILE), next);
    return isNew;
  });
}

function lastOfEach<T>(all: readonly T[], keyOf: (one: T) => string): T[] {
  return [...new Map(all.map((one) => [keyOf(one), one]))]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, one]) => one);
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
    if (stored.length + requests.length > 0) writeJson(join(folder, REQUESTS_FILE), requests);
  });
}
