/** Grades as named texts, so that two states of a gradebook can be compared. */

import type { Grades } from '../../../course/policy/grades/grades.ts';
import { formatPassed } from './verdict.ts';

/** Texts for staff, by name. A value that doesn't exist is undefined. */
export type NamedValues = Readonly<Record<string, string | undefined>>;

export interface ChangedValue {
  readonly name: string;
  /** Such as `80.00 → 75.00`. */
  readonly text: string;
}

/** The grades of a student that are about the whole term. */
export function gradeValues(grades: Grades): NamedValues {
  return {
    'lab grade': grades.grade.grade?.toFixed2(),
    'lab part': formatPassed(grades.labPartPassed),
    'final grade': grades.final?.toFixed2(),
    letter: grades.letter,
    course: formatPassed(grades.finalPassed),
  };
}

export function changedValues(before: NamedValues, after: NamedValues): ChangedValue[] {
  return Object.keys({ ...before, ...after })
    .filter((name) => before[name] !== after[name])
    .map((name) => ({ name, text: `${before[name] ?? 'none'} → ${after[name] ?? 'none'}` }));
}
