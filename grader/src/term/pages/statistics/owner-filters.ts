/** Sorts the students or groups of a lab. The lab's page lists them with these filters, and all counts of them use the same ones. */
import type { Filter } from '../../../feedback/viewer/page/data-table.tsx';
import { hasPassed } from '../../gradebook/scores/verdict.ts';
import type { LabEntry, OwnerEntry } from '../../gradebook/term.ts';

type Owner = Pick<OwnerEntry, 'work' | 'labs'>;

/** Each member of a group alone, because the report counts students even in a lab with groups. */
export function studentsIn({ owners }: LabEntry): Owner[] {
  return owners.flatMap(({ work, labs }) => labs.map((one) => ({ work, labs: [one] })));
}

export function daysLateOf({ labs }: Owner): number {
  return Math.max(0, ...labs.map(({ assessment }) => assessment.daysLate));
}

function isExempt({ labs }: Owner): boolean {
  return labs.every(({ assessment }) => assessment.exemption !== undefined);
}

function isCarriedOver(owner: Owner): boolean {
  return (
    !isExempt(owner) &&
    owner.labs.every(({ assessment }) => assessment.exemption || assessment.adjustment.isCarried)
  );
}

/** Also if it isn't graded yet. */
export function hasSubmitted({ work }: Owner): boolean {
  return work.submissions.length + work.ungraded.length > 0;
}

export const OWNER_FILTERS: readonly Filter<Owner>[] = [
  { title: 'Submitted', holds: hasSubmitted },
  {
    title: 'Not submitted',
    holds: (owner) => !hasSubmitted(owner) && !isExempt(owner) && !isCarriedOver(owner),
  },
  { title: 'Exempt', holds: isExempt },
  { title: 'Carried over', holds: isCarriedOver },
  {
    title: 'Passed',
    holds: (owner) => !isExempt(owner) && owner.labs.every(({ assessment }) => hasPassed(assessment)),
  },
  {
    title: 'Not passed',
    holds: ({ labs }) => labs.some(({ assessment }) => hasPassed(assessment) === false),
  },
  {
    title: 'Not final',
    holds: (owner) =>
      !isExempt(owner) &&
      owner.labs.some(({ assessment }) => assessment.isOpen) &&
      owner.labs.every(({ assessment }) => hasPassed(assessment) !== false),
  },
  { title: 'Late', holds: (owner) => daysLateOf(owner) > 0 },
];
