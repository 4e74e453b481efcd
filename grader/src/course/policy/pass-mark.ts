import { needsApproval } from './approval.ts';
import type { Course } from './course.ts';
import { Rational } from './rational.ts';

export const FULL_POINTS = 100;

/** What it takes to pass. With `passAt`, `passAbove` is the highest whole score that fails. */
export interface PassMark {
  readonly passAbove: number;
  readonly passAt?: number | undefined;
}

export function atLeast(passAt: number): PassMark {
  return { passAbove: Math.ceil(passAt) - 1, passAt };
}

/** The mark of a lab, or without `lab` that of the lab grade. */
export function passMarkOf(course: Pick<Course, 'passAbove' | 'passAt' | 'labs'>, lab?: string): PassMark {
  const passAt = course.labs.find(({ id }) => id === lab)?.passAt ?? course.passAt;
  if (passAt !== undefined) return atLeast(passAt);
  if (course.passAbove === undefined) throw new RangeError('the course has no passing score');
  return { passAbove: course.passAbove };
}

/** What a result says about passing. */
export interface PassTerms extends PassMark {
  readonly needsApproval?: true | undefined;
  readonly isSelfStudy?: true | undefined;
}

export function passTermsOf(course: Course, lab: string): PassTerms {
  return {
    ...passMarkOf(course, lab),
    ...(needsApproval(course, lab) && { needsApproval: true }),
    ...(course.isSelfStudy && { isSelfStudy: true }),
  };
}

export function passes(score: number | Rational, { passAbove, passAt }: PassMark): boolean {
  const points = typeof score === 'number' ? Rational.of(score) : score;
  return passAt === undefined ? points.exceeds(Rational.of(passAbove)) : !Rational.of(passAt).exceeds(points);
}

/** Such as "at least 90" or "more than 60", for work that has `outOf` points. */
export function markText({ passAbove, passAt }: PassMark, outOf = 100): string {
  const points = Rational.of(passAt ?? passAbove)
    .times(Rational.of(outOf))
    .over(Rational.of(100));
  return `${passAt === undefined ? 'more than' : 'at least'} ${points.toDecimal()}`;
}

/** The highest whole score that does not pass. */
export function highestFailing({ passAbove }: PassMark): number {
  return Math.floor(passAbove);
}
