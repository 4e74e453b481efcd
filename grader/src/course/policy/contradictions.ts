import { Rational } from './rational.ts';
import { isBySection, sectionKey } from './sections.ts';
import type { Settings } from './settings.ts';

/** A setting that can't hold together with the others. */
interface Contradiction {
  readonly path: readonly (string | number)[];
  readonly message: string;
}

const at = (path: string, message: string): Contradiction => ({ path: path.split('.'), message });

export function* contradictionsIn(settings: Settings): Generator<Contradiction> {
  const { labs, passAbove, passAt } = settings;
  if (new Set(labs.map(({ id }) => id)).size < labs.length) yield at('labs', 'lists a lab twice');
  if (passAbove === undefined && passAt === undefined)
    yield at('passAt', 'is missing; add the points that it takes to pass, such as "passAt": 50');
  if (passAbove !== undefined && passAt !== undefined)
    yield at(
      'passAt',
      'passAbove also sets the passing score; keep passAt (at least) or passAbove (more than)',
    );
  yield* inSections(settings);
  yield* inSlipDays(settings);
  yield* inApproval(settings);
  yield* inFinalGrade(settings);
  yield* inLetters(settings);
}

function* inSections({ labs }: Settings): Generator<Contradiction> {
  for (const [index, { deadline }] of labs.entries()) {
    if (!isBySection(deadline)) continue;
    const path = ['labs', index, 'deadline'];
    const names = Object.keys(deadline).map(sectionKey);
    if (names.length === 0 || names.includes(''))
      yield { path, message: 'must name each section as the column section of the roster does' };
    const repeated = Object.keys(deadline).find((name, at) => names.indexOf(sectionKey(name)) < at);
    if (repeated !== undefined)
      yield {
        path: [...path, repeated],
        message: 'is listed twice, since letter case makes no difference; remove one',
      };
  }
}

function* inSlipDays({ slipDays, labs }: Settings): Generator<Contradiction> {
  const {
    free,
    pointsPerExtraDay,
    percentPerExtraDay,
    mode,
    maxLateDays,
    passing,
    passFail = 'ignore',
  } = slipDays;
  const hasGraded = labs.some(({ grading }) => grading === 'points');
  const costsPoints = (pointsPerExtraDay ?? 0) > 0;
  const costsPercent = percentPerExtraDay !== undefined;
  const lowersScore = costsPercent || (costsPoints && mode !== 'lab-grade');
  const noDeduction =
    'extra days take nothing off a lab\'s score; set percentPerExtraDay, or pointsPerExtraDay with "mode": "lab-score"';
  if (costsPoints && costsPercent)
    yield at('slipDays.percentPerExtraDay', 'pointsPerExtraDay also sets the cost of a day; remove one');
  else if (costsPoints && mode === undefined)
    yield at(
      'slipDays.mode',
      'is missing; write what the points are deducted from: "lab-grade" or "lab-score"',
    );
  if (costsPercent && mode === 'lab-grade')
    yield at(
      'slipDays.mode',
      'is "lab-grade", but a percentage is taken from the score of the late lab; remove mode',
    );
  if (
    pointsPerExtraDay === undefined &&
    !costsPercent &&
    maxLateDays === undefined &&
    (hasGraded || passFail === 'ignore')
  )
    yield at(
      'slipDays',
      `does not say what happens when the free days are used up; add ${hasGraded ? 'pointsPerExtraDay (0 for nothing), percentPerExtraDay' : '"passFail": "fail"'} or maxLateDays`,
    );
  if (costsPercent && !hasGraded && passFail !== 'deduct')
    yield at(
      'slipDays.percentPerExtraDay',
      'has no effect, because no lab is graded with points; remove it, or set "passFail": "deduct"',
    );
  if (maxLateDays === 0 && (free > 0 || costsPoints || costsPercent))
    yield at(
      'slipDays.maxLateDays',
      'is 0, so no late work is accepted; raise it, or set free to 0 and remove the cost of extra days',
    );
  if (passing === 'after-deduction' && !lowersScore)
    yield at('slipDays.passing', `is "after-deduction", but ${noDeduction}`);
  if (passFail === 'deduct' && !lowersScore) yield at('slipDays.passFail', `is "deduct", but ${noDeduction}`);
  if (passFail !== 'ignore' && !labs.some(({ grading }) => grading === 'pass-fail'))
    yield at('slipDays.passFail', 'has no effect, because no lab is graded "pass-fail"; remove it');
}

function* inApproval({ approval, labs }: Settings): Generator<Contradiction> {
  if (approval === undefined) return;
  if (approval.attempts === 1 && (approval.retriesPerTerm ?? 0) > 0)
    yield at(
      'approval.retriesPerTerm',
      'allows retries, but each lab has only one attempt; raise attempts, or remove it',
    );
  for (const [index, lab] of (approval.labs ?? []).entries()) {
    const grading = labs.find(({ id }) => id === lab)?.grading;
    if (grading === undefined)
      yield at(
        `approval.labs.${index}`,
        `${lab} is not in the course; remove it here, or choose from ${labs.map(({ id }) => id).join(', ')}`,
      );
    if (grading === 'practice')
      yield at(
        `approval.labs.${index}`,
        `${lab} is a practice lab, which need not be passed; remove it here`,
      );
  }
}

function* inFinalGrade({ finalGrade }: Settings): Generator<Contradiction> {
  const shares = Object.values(finalGrade).map((part) =>
    Rational.of(typeof part === 'number' ? part : part.share),
  );
  if (!Rational.sum(shares).equals(Rational.of(100)))
    yield at('finalGrade', 'does not add up to 100 percent');
  // Names become columns, which are read without regard to case and spacing.
  const columns = new Set(['login']);
  for (const [name, part] of Object.entries(finalGrade)) {
    const path = ['finalGrade', name];
    const column = name.toLowerCase().replace(/[ _-]/g, '');
    if (!/^\p{L}([\p{L}\p{N} _-]*[\p{L}\p{N}])?$/u.test(name))
      yield {
        path,
        message: 'is not a name; start with a letter, and use only letters, digits, spaces and hyphens',
      };
    else if (columns.has(column))
      yield { path, message: 'is already the name of a column; choose another name' };
    columns.add(column);
    if (typeof part !== 'number' && part.share === 0 && (part.passAt ?? 0) > 0)
      yield {
        path,
        message:
          'has a passing score, but a part without a share does not count; give it a share, or remove it',
      };
  }
}

function* inLetters({ letters, failingLetters = [], labs, finalGrade }: Settings): Generator<Contradiction> {
  const lowest = Object.entries(letters ?? {})
    .sort(([, a], [, b]) => a - b)
    .slice(0, -1)
    .slice(0, failingLetters.length);
  if (failingLetters.some((letter) => !lowest.some(([other]) => other === letter)))
    yield at('failingLetters', 'must be the lowest of `letters`, and leave one that passes');
  if (letters === undefined) return;
  const bounds = Object.values(letters);
  if (!bounds.includes(0))
    yield at('letters', 'has no failing letter; add one from 0 points, such as "F": 0');
  else if (bounds.length === 1) yield at('letters', 'has no passing letter; add one, such as "A": 90');
  for (const [index, [letter, from]] of Object.entries(letters).entries()) {
    if (bounds.indexOf(from) < index)
      yield {
        path: ['letters', letter],
        message: `starts at ${from} points, like another letter; change one of them`,
      };
  }
  if (finalGrade.labs > 0 && !labs.some(({ grading }) => grading === 'points'))
    yield at(
      'letters',
      'need a final grade in points, but no lab is graded with points; set "labs": 0 in finalGrade and add other parts, or remove the letters',
    );
}
