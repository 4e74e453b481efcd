/** Staff can keep a student in her old group for a lab that is over. `confirmations.csv` stores that, so a new groups.csv doesn't undo it. */

import { sameName } from '../../../names.ts';
import type { Confirmation } from '../tables/decisions.ts';
import type { Enrollment } from '../tables/enrollment.ts';
import type { Owner } from '../tables/owners.ts';
import { currentName } from '../tables/renames.ts';

const PREFIX = 'old-group ';

/** The group's name is the student's login if she worked alone. */
export function keptGroupKey(group: string): string {
  return PREFIX + group;
}

export function keptGroupIn(key: string | undefined): string | undefined {
  return key?.startsWith(PREFIX) ? key.slice(PREFIX.length) : undefined;
}

export function hasKeptGroup(confirmations: readonly Confirmation[], lab: string, login: string): boolean {
  return confirmations.some(
    (row) => row.lab === lab && row.login === login && keptGroupIn(row.anomaly) !== undefined,
  );
}

export function withKeptGroups(
  listed: readonly Owner[],
  confirmations: readonly Confirmation[],
  { renames, byLogin }: Enrollment,
): readonly Owner[] {
  return confirmations.reduce((groups, { lab, login, anomaly }) => {
    const kept = keptGroupIn(anomaly);
    if (kept === undefined) return groups;
    const named = (name: string): Owner | undefined =>
      listed.concat(groups).find((one) => one.lab === lab && sameName(one.owner, name));
    const owner = named(currentName(renames, kept, (name) => named(name) !== undefined) ?? kept)?.owner;
    const others = groups
      .map((one) =>
        one.lab === lab ? { ...one, members: one.members.filter((other) => other !== login) } : one,
      )
      .filter(({ members }) => members.length > 0);
    if (owner === undefined && byLogin.get(kept)?.login === login) return others;
    const old = others.find((one) => one.lab === lab && one.owner === owner);
    const members = [...(old?.members ?? []), login].sort();
    return [...others.filter((one) => one !== old), { lab, owner: owner ?? kept, members }];
  }, listed);
}
