import type { Course } from './course.ts';
import { atLeast, type PassMark, passes, passMarkOf } from './pass-mark.ts';
import { Rational } from './rational.ts';

/** A part of the final grade whose points staff enter, such as an exam. */
export interface FinalPart {
  readonly name: string;
  /** In percent. A part with a share of 0 doesn't count. */
  readonly share: number;
  readonly mark: PassMark;
}

/** All fields are undefined while a part is missing. */
export interface FinalGrade {
  /** In points. */
  readonly final: Rational | undefined;
  readonly finalPassed: boolean | undefined;
  readonly letter: string | undefined;
}

/** The parts besides the labs. */
export function finalParts(course: Course): FinalPart[] {
  return Object.entries(course.finalGrade)
    .filter(([name]) => name !== 'labs')
    .map(([name, part]) =>
      typeof part === 'number'
        ? { name, share: part, mark: passMarkOf(course) }
        : { name, share: part.share, mark: atLeast(part.passAt) },
    );
}

/** The letters from best to worst, each with the points that it takes. The last one fails. */
export function lettersOf({ letters = {} }: Course): { letter: string; from: number }[] {
  return Object.entries(letters)
    .map(([letter, from]) => ({ letter, from }))
    .sort((a, b) => b.from - a.from);
}

/** The lab part must be passed even if it has no share. */
export function finalGradeOf(
  course: Course,
  marks: ReadonlyMap<string, Rational>,
  labGrade: Rational | undefined,
  labPartPassed: boolean | undefined,
): FinalGrade {
  const parts = finalParts(course)
    .filter(({ share }) => share > 0)
    .map((part) => ({ ...part, points: marks.get(part.name) }));
  if (labPartPassed === undefined || parts.some(({ points }) => points === undefined))
    return { final: undefined, finalPassed: undefined, letter: undefined };
  const all = [{ share: course.finalGrade.labs, points: labGrade }, ...parts].filter(
    ({ share }) => share > 0,
  );
  const weighted = all.flatMap(({ share, points }) => points?.times(Rational.of(share)) ?? []);
  const final = weighted.length < all.length ? undefined : Rational.sum(weighted).over(Rational.of(100));
  const allPassed =
    labPartPassed && parts.every(({ points, mark }) => points !== undefined && passes(points, mark));
  const letters = lettersOf(course);
  const earned = allPassed
    ? letters.find(({ from }) => final !== undefined && passes(final, atLeast(from)))
    : letters.at(-1);
  return { final, finalPassed: allPassed && earned?.from !== 0, letter: earned?.letter };
}
