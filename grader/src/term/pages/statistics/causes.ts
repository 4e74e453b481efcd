import { failuresInOrder } from '../../../judging/points/next-failure.ts';
import { endedPublicly } from '../../../judging/result/audience.ts';
import type { Graded, LabEntry } from '../../gradebook/gradebook.ts';
import { groupBy } from '../../lookup.ts';

/** A mistake that students made. */
export interface ClassCause {
  readonly lab: string;
  /** A requirement of the handout, or a check that names none. */
  readonly id: string;
  readonly text: string;
  /** The safety guarantees that broke in the same pushes. */
  readonly broken: readonly string[];
  /** Who made it in any graded push, and in one that counts. */
  readonly owners: readonly string[];
  readonly remaining: readonly string[];
  /** A push with a public failure if there is one, and the name of that failure. */
  readonly example: { readonly graded: Graded; readonly name: string; readonly isPublic: boolean };
}

/** The most common first. A bug has many symptoms, so each push has one cause: the failure that students are told to fix first. */
export function classCauses({ id: lab, owners }: LabEntry): ClassCause[] {
  const found = owners.flatMap(({ work, counted }) =>
    work.graded.flatMap((graded) => {
      const failures = failuresInOrder(graded.result).filter(({ failure }) => failure.kind !== 'blocked');
      const [first] = failures;
      if (first === undefined) return [];
      const { name, check, failure } = first;
      const { id, text } = failure.requirements?.[0] ?? { id: check.id, text: check.title };
      const broken = failures.flatMap(({ failure: { guarantee } }) =>
        guarantee?.kind === 'safety' ? guarantee.id : [],
      );
      const isPublic = !check.hidden && endedPublicly({ ...check, failure }, graded.result);
      return [{ id, text, broken, graded, name, isPublic, counts: counted.includes(graded) }];
    }),
  );
  return [...groupBy(found, ({ id }) => id).values()]
    .map((same) => ({
      ...{ lab, id: same[0].id, text: same[0].text },
      broken: [...new Set(same.flatMap(({ broken }) => broken))],
      owners: [...new Set(same.map(({ graded }) => graded.owner))],
      remaining: [...new Set(same.flatMap(({ graded, counts }) => (counts ? graded.owner : [])))],
      example: same.find(({ isPublic }) => isPublic) ?? same[0],
    }))
    .sort((a, b) => b.owners.length - a.owners.length || a.id.localeCompare(b.id, 'en'));
}
