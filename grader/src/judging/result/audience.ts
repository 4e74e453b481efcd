import type { CheckFailure, CheckResult, Deduction, Result } from './schema.ts';

/**
 * Whether a student sees a field: `yes`, `no`, or `part` where the code below decides. The type requires
 * every field of the result to be listed, so that a new field is never shown by accident.
 */
type Shown<T> = Readonly<Record<keyof Required<T>, 'yes' | 'part' | 'no'>>;

export const RESULT = {
  schema: 'yes',
  tool: 'yes',
  lab: 'part',
  submission: 'yes',
  seed: 'yes',
  only: 'yes',
  scope: 'yes',
  unofficial: 'yes',
  problems: 'yes',
  // They depend only on the student's code.
  warnings: 'yes',
  hints: 'yes',
  points: 'yes',
  pointsBeforeLimit: 'yes',
  // Only a public check with the public seed sets it.
  limit: 'yes',
  deductions: 'part',
  of: 'yes',
  hiddenNotRun: 'yes',
  passAbove: 'yes',
  passAt: 'yes',
  needsApproval: 'yes',
  isSelfStudy: 'yes',
  safetyLimit: 'yes',
  outlook: 'yes',
  provisional: 'yes',
  parts: 'part',
  stages: 'yes',
  checks: 'part',
  flags: 'part',
  lateness: 'yes',
  // The longer search uses secret seeds and hidden checks.
  extra: 'no',
  grading: 'part',
  // Hidden checks start judge processes too.
  judgeStarts: 'no',
} as const satisfies Shown<Result>;

export const GRADING = {
  owner: 'yes',
  commit: 'yes',
  // A path on the grader's machine.
  folder: 'no',
  submittedAt: 'yes',
  timeSource: 'yes',
  sandbox: 'yes',
  seeds: 'part',
  searchFactor: 'no',
  hashes: 'part',
  // Students have their code.
  code: 'no',
} as const satisfies Shown<NonNullable<Result['grading']>>;

/** A public check that ran with the public seed only. */
export const PUBLIC_CHECK = {
  id: 'yes',
  part: 'yes',
  stage: 'yes',
  title: 'yes',
  hint: 'yes',
  hidden: 'yes',
  isBasic: 'yes',
  points: 'yes',
  earned: 'yes',
  chargedFor: 'yes',
  verdict: 'yes',
  runs: 'yes',
  steps: 'yes',
  worlds: 'yes',
  ms: 'yes',
  // A submission could print what it finds out about the grading. `--check` shows students the same output.
  output: 'no',
  printed: 'no',
  failure: 'yes',
  cause: 'yes',
  reason: 'part',
  note: 'yes',
} as const satisfies Shown<CheckResult>;

/**
 * A public check that ended with a secret seed. There are few enough seeds to try them all, so a student sees
 * nothing that depends on the seed: no values, no failing run, no number of runs.
 */
export const SECRETLY_RUN_CHECK = {
  ...PUBLIC_CHECK,
  runs: 'no',
  steps: 'no',
  worlds: 'no',
  ms: 'no',
  failure: 'part',
  cause: 'no',
  note: 'no',
} as const satisfies Shown<CheckResult>;

export const HIDDEN_CHECK = {
  ...SECRETLY_RUN_CHECK,
  id: 'part',
  failure: 'no',
  cause: 'no',
  reason: 'no',
} as const satisfies Shown<CheckResult>;

export const SECRET_FAILURE = {
  kind: 'yes',
  message: 'part',
  property: 'no',
  guarantee: 'no',
  isWithoutPart: 'no',
  isWhileLoading: 'no',
  isDangerous: 'no',
  requirement: 'no',
  quotes: 'no',
  cause: 'no',
  expected: 'no',
  received: 'no',
  difference: 'no',
  place: 'no',
  lastCall: 'no',
  mismatch: 'no',
  testStack: 'no',
  suspects: 'no',
  ignored: 'no',
  chain: 'no',
  callers: 'no',
  restart: 'no',
  wire: 'no',
  counterexample: 'no',
  requirements: 'no',
  hint: 'no',
  seed: 'no',
  replay: 'no',
  history: 'no',
  run: 'no',
} as const satisfies Shown<CheckFailure>;

const NOT_SHOWN = 'not shown';
const UNDER_SECRET_SEEDS =
  'failed in a random run with a secret seed. Try more seeds: npm run labN -- --check --runs 20';
const SECRETLY_UNSAFE = 'a hidden check or a run with a secret seed broke a safety guarantee';
const NO_VERDICT = 'inconclusive when it was graded';

/**
 * An official result as its author sees it: without secret seeds and output. Hidden checks show only their
 * title, points, hint and verdict.
 */
export function forStudent(result: Result): Result {
  const { grading, lab, seed, submission } = result;
  return {
    ...pick(result, RESULT),
    // The hash covers the hidden checks, so it would confirm a correct guess.
    lab: { ...lab, hash: NOT_SHOWN },
    flags: submission.flags ?? [],
    parts: result.parts.map((part) => shownPart(part, result)),
    checks: result.checks.map((check) => (check.hidden ? hiddenCheck : publicCheck)(check, result)),
    ...(result.deductions && { deductions: result.deductions.map((one) => shownDeduction(one, result)) }),
    judgeStarts: 0,
    ...(grading === undefined
      ? {}
      : {
          grading: {
            ...pick(grading, GRADING),
            seeds: [seed],
            hashes: { ...grading.hashes, checks: NOT_SHOWN },
          },
        }),
  };
}

/** An official result as its author sees it after staff revealed the hidden checks of the lab. */
export function revealed(result: Result): Result {
  return { ...result, checks: result.checks.map((check) => ({ ...check, output: '' })) };
}

const NOTHING = { runs: 0, ms: 0, output: '' };

function hiddenCheck(check: CheckResult, result: Result): CheckResult {
  return { ...NOTHING, ...pick(check, HIDDEN_CHECK), id: shownId(check.id, result) };
}

function shownId(id: string, { checks }: Result): string {
  const index = checks.filter(({ hidden }) => hidden).findIndex((check) => check.id === id);
  return index < 0 ? id : `hidden-${index + 1}`;
}

function shownPart(part: Result['parts'][number], result: Result): Result['parts'][number] {
  const { forfeited } = part;
  if (forfeited === undefined || isPublicFinding(forfeited, result)) return part;
  return { ...part, forfeited: { check: shownId(forfeited.check, result), text: SECRETLY_UNSAFE } };
}

/** Students always learn which requirement cost points, but see only public runs. */
function shownDeduction(deduction: Deduction, result: Result): Deduction {
  if (isPublicFinding(deduction, result)) return deduction;
  const { requirement, points, check } = deduction;
  return { requirement, points, check: shownId(check, result) };
}

function isPublicFinding(found: Pick<Deduction, 'check' | 'failure'>, result: Result): boolean {
  const check = result.checks.find(({ id }) => id === found.check);
  return (
    check?.hidden === false && endedPublicly({ ...check, failure: found.failure ?? check.failure }, result)
  );
}

/** Whether a check ended with the public seed. */
export function endedPublicly({ runs, failure }: CheckResult, { seed, grading }: Result): boolean {
  const hasSecretSeeds = grading?.seeds.some((one) => one !== seed) === true;
  if (!hasSecretSeeds) return true;
  // A random check that passed or is inconclusive may have ended with any of its seeds.
  return failure?.seed === undefined ? runs <= 1 : failure.seed === seed;
}

function publicCheck(check: CheckResult, result: Result): CheckResult {
  const { lab } = result;
  const { cause, reason, failure } = check;
  const isPublic = endedPublicly(check, result);
  // The reason why a check did not run may name a hidden check.
  const shownReason = isPublic && reason !== undefined && cause !== 'not-run' ? reason : NO_VERDICT;
  const given = reason === undefined ? {} : { reason: shownReason };
  if (isPublic) return { output: '', ...pick(check, PUBLIC_CHECK), ...given };
  return {
    ...NOTHING,
    ...pick(check, SECRETLY_RUN_CHECK),
    ...given,
    // All submissions that pass have the same number of runs.
    ...(check.verdict === 'pass' ? { runs: check.runs } : {}),
    ...(failure === undefined
      ? {}
      : {
          failure: {
            ...pick(failure, SECRET_FAILURE),
            message: UNDER_SECRET_SEEDS.replace('labN', lab.id),
            counterexample: [],
          },
        }),
  };
}

/** The fields marked `yes`. */
function pick<T extends object, C extends Shown<T>>(
  from: T,
  shown: C,
): Pick<T, { [K in keyof T]: K extends keyof C ? (C[K] extends 'yes' ? K : never) : never }[keyof T]> {
  const entries = Object.entries(from).filter(([name]) => Reflect.get(shown, name) === 'yes');
  return Object.fromEntries(entries) as ReturnType<typeof pick<T, C>>;
}
