/**
 * A correct design needs all checks, so these designs take most of the time of a quick audit. It therefore judges the designs of one `group`
 * as one submission that has all their changes. A check that wrongly rejects one of them rejects that submission too, unless another change
 * hides the first. The complete audit judges each alone.
 */
import type { Lab } from '../../../course/catalogue.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Design, filesOfDesign } from '../../lab/designs.ts';
import { placeOf } from '../../lab/private-part.ts';
import type { Implementation } from './implementations.ts';

/** Replaces the designs of each group by one implementation, named `first + second`. Throws `UsageError` if they don't fit together. */
export function withGroupsJoined(lab: Lab, all: readonly Implementation[]): readonly Implementation[] {
  const designs = all.flatMap(({ design }) => design ?? []);
  return all.flatMap((one) => {
    const first = one.design;
    if (first?.group === undefined) return [one];
    const members = designs.filter(({ group }) => group === first.group);
    if (members[0] !== first) return [];
    for (const member of members) requireFit(member, first);
    const joined: Design = {
      ...first,
      name: members.map(({ name }) => name).join(' + '),
      changes: members.flatMap(({ changes }) => changes),
      untouched: members.flatMap(({ untouched }) => untouched),
    };
    return [{ ...one, name: joined.name, files: filesOfGroup(lab, joined, members), design: joined }];
  });
}

function filesOfGroup(lab: Lab, joined: Design, members: readonly Design[]): Implementation['files'] {
  try {
    return filesOfDesign(lab, joined);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    // A design that doesn't apply on its own has a more exact error.
    for (const member of members) filesOfDesign(lab, member);
    throw new UsageError(
      `${placeOf(joined)}: designs of the group "${joined.group}" change the same text. Move one to another group.`,
    );
  }
}

function requireFit(design: Design, first: Design): void {
  if (design.class !== 'allowed' && design.class !== 'safe-design')
    throw new UsageError(`${placeOf(design)}: "group" requires the class allowed or safe-design. Remove it.`);
  if (design.class !== first.class || design.base !== first.base || design.stage !== first.stage)
    throw new UsageError(
      `${placeOf(design)}: the designs of the group "${design.group}" need the same "class", "base" and "stage" as ${first.name}. Use another group.`,
    );
}
