import fc from 'fast-check';
import type { NaiveCourse, NaiveLab } from './naive.ts';

const oneOf = fc.constantFrom;

/**
 * A course with generated settings, as a teacher would write them. Each lab of `base` gets one of its `gradings`. All settings that are
 * chosen have an effect in the course, because others are refused.
 */
export function policiesOf(
  base: Pick<NaiveCourse, 'timeZone' | 'lastDay'> & { labs: readonly Omit<NaiveLab, 'grading'>[] },
  gradings: fc.Arbitrary<readonly string[]>,
): fc.Arbitrary<NaiveCourse> {
  const choices = fc.record({
    gradings,
    mark: oneOf<Partial<NaiveCourse>>({ passAbove: 60 }, { passAt: 60 }, { passAt: 59.5 }),
    labMarks: fc.tuple(...base.labs.map(() => oneOf(undefined, undefined, undefined, 80, 19.5))),
    free: oneOf(5, 2, 1, 0, 0),
    cost: oneOf<Partial<NaiveCourse['slipDays']>>(
      { pointsPerExtraDay: 5, mode: 'lab-grade' },
      { pointsPerExtraDay: 5, mode: 'lab-score' },
      { percentPerExtraDay: 10 },
      { percentPerExtraDay: 30 },
    ),
    maxLateDays: oneOf(undefined, undefined, 1, 3, 6),
    passing: oneOf(undefined, 'before-deduction', 'after-deduction'),
    passFail: oneOf(undefined, 'ignore', 'deduct', 'deduct', 'fail', 'fail'),
    counts: oneOf(undefined, 'last', 'best', 'best'),
    approval: oneOf<NaiveCourse['approval']>(
      ...[undefined, undefined, undefined, { attempts: 1 }, { attempts: 2 }],
      { attempts: 3, retriesPerTerm: 2 },
      { attempts: 2, retriesPerTerm: 1 },
      { attempts: 2, labs: ['lab4'] },
    ),
    finalGrade: oneOf<NaiveCourse['finalGrade']>(
      undefined,
      { labs: 30, project: 10, exam: 60 },
      { labs: 50, quiz: { share: 20, passAt: 0 }, exam: { share: 30, passAt: 40 }, project: 0 },
    ),
    letters: oneOf<NaiveCourse['letters']>(
      undefined,
      { A: 90, B: 80, C: 70, F: 0 },
      { U: 0, G: 50, VG: 75.5 },
    ),
  });
  return fc.noBias(choices).map((chosen) => {
    const { gradings, mark, labMarks, free, cost, maxLateDays, passing, passFail, counts, approval } = chosen;
    const hasPoints = gradings.includes('points');
    // In a course without points, only `deduct` gives extra days a cost.
    const isLabScore = cost.mode !== 'lab-grade';
    const hasCost = hasPoints || (isLabScore && passFail === 'deduct');
    const { passAbove: _, ...dates } = base as NaiveCourse;
    return {
      ...{ ...dates, ...mark, counts, approval },
      labs: base.labs.map((lab, index) => {
        const grading = String(gradings[index]);
        const passAt = grading === 'practice' ? undefined : labMarks[index];
        return { ...lab, grading, passAt, weight: grading === 'points' ? (lab.weight ?? 10) : undefined };
      }),
      slipDays: {
        ...{ free, ...(hasCost && cost), maxLateDays },
        passing: isLabScore && hasPoints ? passing : undefined,
        passFail:
          gradings.includes('pass-fail') && (isLabScore || passFail !== 'deduct') ? passFail : undefined,
        ...(!hasCost && maxLateDays === undefined && { passFail: 'fail' }),
      },
      finalGrade: hasPoints ? chosen.finalGrade : undefined,
      letters: hasPoints ? chosen.letters : undefined,
    };
  });
}

/** Each function takes one rule out of a course. A case reaches the rule if that changes its expected result. */
export function withoutEachSetting() {
  type Change = (course: NaiveCourse) => NaiveCourse;
  const late =
    (key: keyof NaiveCourse['slipDays'], value?: string): Change =>
    (course) =>
      value === undefined || course.slipDays[key] === value
        ? { ...course, slipDays: { ...course.slipDays, [key]: undefined } }
        : course;
  const approval =
    (change: object): Change =>
    (course) => ({ ...course, approval: course.approval && { ...course.approval, ...change } });
  return new Map(
    Object.entries<Change>({
      passAt: (course) => ({ ...course, passAt: undefined, passAbove: course.passAt ?? course.passAbove }),
      'passAt of a lab': (course) => ({
        ...course,
        labs: course.labs.map((lab) => ({ ...lab, passAt: undefined })),
      }),
      percentPerExtraDay: late('percentPerExtraDay'),
      maxLateDays: late('maxLateDays'),
      'before-deduction': late('passing', 'before-deduction'),
      'after-deduction': late('passing', 'after-deduction'),
      deduct: late('passFail', 'deduct'),
      fail: late('passFail', 'fail'),
      best: (course) => ({ ...course, counts: undefined }),
      attempts: approval({ attempts: Infinity }),
      retriesPerTerm: approval({ retriesPerTerm: undefined }),
      'labs with approval': approval({ labs: undefined }),
      finalGrade: (course) => ({ ...course, finalGrade: undefined }),
      letters: (course) => ({ ...course, letters: undefined }),
    }),
  );
}
