/** Sorts the students or groups of a lab. The lab's page lists them with these filters, and all counts of them use the same ones. */
import type { Filter } from '../../../feedback/viewer/page/data-table.tsx';
import {
  hasPassed,
  type LabEntry,
  type OwnerEntry,
  type StudentLabEntry,
} from '../../gradebook/gradebook.ts';

type Owner = Pick<OwnerEntry, 'work' | 'labs'>;

/** The report counts students even in a lab with groups. */
export function studentsIn({ owners }: LabEntry): StudentLabEntry[] {
  return owners.flatMap(({ labs }) => labs);
}

export function daysLateOf({ labs }: Owner): number {
  return Math.max(0, ...labs.map(({ assessment }) => assessment.daysLate));
}

function isExempt({ assessment }: StudentLabEntry): boolean {
  return assessment.exemption !== undefined;
}

function isCarriedOver(one: StudentLabEntry): boolean {
  return !isExempt(one) && one.assessment.adjustment.isCarried;
}

/** Also if it isn't graded yet. */
export function hasSubmitted({ work }: Pick<Owner, 'work'>): boolean {
  return work.submissions.length + work.ungraded.length > 0;
}

export const STUDENT_FILTERS: readonly Filter<StudentLabEntry>[] = [
  { title: 'Submitted', holds: hasSubmitted },
  { title: 'Not submitted', holds: (one) => !hasSubmitted(one) && !isExempt(one) && !isCarriedOver(one) },
  { title: 'Exempt', holds: isExempt },
  { title: 'Carried over', holds: isCarriedOver },
  { title: 'Passed', holds: (one) => !isExempt(one) && hasPassed(one.assessment) === true },
  { title: 'Not passed', holds: ({ assessment }) => hasPassed(assessment) === false },
  { title: 'Not final', holds: (one) => !isExempt(one) && one.assessment.isOpen },
  { title: 'Late', holds: ({ assessment }) => assessment.daysLate > 0 },
];

/** A group is listed under the state of each of its members. */
export const OWNER_FILTERS: readonly Filter<Owner>[] = STUDENT_FILTERS.map(({ title, holds }) => ({
  title,
  holds: ({ labs }) => labs.some(holds),
}));
