import type { Course } from '../course.ts';
import { atLeast, type PassMark, passes, passMarkOf } from '../pass-mark.ts';
import { Rational } from '../rational.ts';

/** A part of the final grade whose points staff enter, such as an exam. */
export interface FinalPart {
  readonly name: string;
  /** In percent. A part with a share of 0 doesn't count. */
  readonly share: number;
  readonly mark: PassMark;
  /** The maximum in `marks.csv`. Everywhere else, its points are in percent. */
  readonly outOf: number;
}

/** A field is undefined while something that is missing could change it. */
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
    .map(([name, written]) => {
      const {
        share,
        passAt,
        outOf = 100,
      } = typeof written === 'number' ? { share: written, passAt: undefined, outOf: undefined } : written;
      return { name, share, outOf, mark: passAt === undefined ? passMarkOf(course) : atLeast(passAt) };
    });
}

/** The letters from best to worst, each with the points that it takes. */
export function lettersOf(course: Course): { letter: string; from: number; isFailing: boolean }[] {
  const { passAbove, passAt = passAbove } = passMarkOf(course);
  return Object.entries(course.letters ?? {})
    .sort(([, a], [, b]) => b - a)
    .map(([letter, from], index, all) => ({
      ...{ letter, from },
      isFailing:
        course.failingLetters?.includes(letter) ??
        (from === 0 || (all[index - 1]?.[1] ?? Number.POSITIVE_INFINITY) <= passAt),
    }));
}

/** The final grade if each missing mark turns out as `missing`. The lab part must be passed even if it has no share. */
export function finalGradeOf(
  course: Course,
  marks: ReadonlyMap<string, Rational>,
  missing: Rational,
  labGrade: Rational | undefined,
  labPartPassed: boolean,
): FinalGrade {
  const parts = finalParts(course)
    .filter(({ share }) => share > 0)
    .map((part) => ({ ...part, points: marks.get(part.name) ?? missing }));
  const all = [{ share: course.finalGrade.labs, points: labGrade }, ...parts].filter(
    ({ share }) => share > 0,
  );
  const weighted = all.flatMap(({ share, points }) => points?.times(Rational.of(share)) ?? []);
  const final = weighted.length < all.length ? undefined : Rational.sum(weighted).over(Rational.of(100));
  const allPassed = labPartPassed && parts.every(({ points, mark }) => passes(points, mark));
  const earned = lettersOf(course).find(
    ({ from, isFailing }) =>
      (allPassed || isFailing) &&
      (final === undefined ? from === 0 && !allPassed : passes(final, atLeast(from))),
  );
  return { final, finalPassed: allPassed && earned?.isFailing !== true, letter: earned?.letter };
}
