/** Searches many changes at once, in one program. Most do no harm, and then one search clears them all. */

/** Changes that are made together, and the checks to run on them. */
export interface Group<C> {
  readonly members: readonly C[];
  readonly checks: readonly string[];
}

/** The first check that a group failed. `isHarm`: it broke a safety guarantee. */
export interface Failed<C> extends Group<C> {
  readonly check: string;
  readonly isHarm: boolean;
}

/** Puts each change in the first group that has room, and no change on the same line. */
export function groupsOf<C extends { readonly bundleLines: readonly number[] }>(
  changes: readonly C[],
  maxSize: number,
): C[][] {
  const groups: C[][] = [];
  for (const change of changes) {
    const isApart = (other: C): boolean => !other.bundleLines.some((at) => change.bundleLines.includes(at));
    const group = groups.find((one) => one.length < maxSize && one.every(isApart));
    if (group === undefined) groups.push([change]);
    else group.push(change);
  }
  return groups;
}

/**
 * Halves the groups that fail, and goes on without the culprits. Returns the failures of single changes, and those that neither half of a group shows. `judge` gets many
 * groups at a time, because starting it is expensive.
 */
export async function searchGroups<C>(
  groups: readonly Group<C>[],
  judge: (groups: readonly Group<C>[]) => Promise<readonly Failed<C>[]>,
): Promise<readonly Failed<C>[]> {
  const open = groups.filter(({ members, checks }) => members.length > 0 && checks.length > 0);
  if (open.length === 0) return [];
  const failed = await judge(open);
  const halves = failed.flatMap(({ members, check }) => {
    const middle = Math.floor(members.length / 2);
    const both = middle === 0 ? [] : [members.slice(0, middle), members.slice(middle)];
    return both.map((half) => ({ members: half, checks: [check] }));
  });
  const smaller = await searchGroups(halves, judge);
  const isExplained = ({ members, check, isHarm }: Failed<C>): boolean =>
    smaller.some(
      (one) =>
        one.check === check && (one.isHarm || !isHarm) && one.members.every((m) => members.includes(m)),
    );
  const found = [...smaller, ...failed.filter((one) => !isExplained(one))];
  const culprits = found.flatMap(({ members }) => (members.length === 1 ? members : []));
  const rest = failed.map(({ members, checks, check }) => ({
    members: members.filter((member) => !culprits.includes(member)),
    checks: checks.slice(checks.indexOf(check) + 1),
  }));
  return [...found, ...(await searchGroups(rest, judge))];
}
