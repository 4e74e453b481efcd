import { FULL_POINTS } from '../../course/catalogue.ts';
import { highestFailing, markText } from '../../course/policy/pass-mark.ts';
import { formatProblems } from '../../feedback/formats/check-text.ts';
import { type GradescopeTest, gradescopeTests } from '../../feedback/formats/gradescope.ts';
import {
  formatDeduction,
  formatForfeit,
  formatReview,
  sentence,
} from '../../feedback/terminal/score-text.ts';
import { forStudent } from '../../judging/result/audience.ts';
import type { Result } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';

type State = 'graded' | 'incomplete' | 'rejected' | 'failed' | 'out-of-time';

/** Gradescope's `results.json`. */
export interface Results {
  /** Out of 100. It overrides the sum of the tests. Absent if the cause of a failure may not be the submission. */
  readonly score?: number;
  readonly output: string;
  readonly output_format: 'text';
  readonly stdout_visibility: 'hidden';
  readonly tests: readonly Partial<GradescopeTest>[];
  readonly extra_data: { readonly state: State };
}

const NOT_GRADED = {
  failed: 'The autograder failed. Tell the course staff, who can run it again.',
  'out-of-time':
    'The checks did not finish in time: either your code or the machine is slow. Tell the course staff, who can allow more time.',
};

export function notGraded(state: keyof typeof NOT_GRADED): Results {
  const output = `NOT GRADED. This is not a score of 0. ${NOT_GRADED[state]}`;
  // An empty list of tests would add up to 0.
  return resultsWith(state, [output], [{ name: 'Not graded', status: 'failed', output }]);
}

/** For an upload without the lab's files. */
export function rejected(reason: string): Results {
  return { score: 0, ...resultsWith('rejected', [plainText(reason)], []) };
}

/** `open` is the result of the public checks. If there is a `full` one, it decides the score and is shown after publication. */
export function resultsOf(open: Result, full: Result | undefined, isOutOfTime: boolean): Results {
  // If the time ran out in the first round, the second has no outcomes.
  const counted = full === undefined || (full.provisional && full.points < open.points) ? open : full;
  const isComplete = !(full ?? open).provisional;
  const isEndless = [open, full].some((one) => one?.checks.some(({ failure }) => failure?.cause === 'loop'));
  if (!isComplete && !(isOutOfTime && isEndless)) return notGraded(isOutOfTime ? 'out-of-time' : 'failed');

  const score = scoreOf(counted, (full ?? open).of, isComplete);
  const state = isComplete ? 'graded' : 'incomplete';
  const summary = [
    `Score: ${score} of ${FULL_POINTS}, before any late penalty. You need ${markText(counted)} to pass.`,
    ...(isComplete ? [] : [formatIncomplete(counted)]),
  ];
  const publicPoints = `Public checks: ${open.pointsBeforeLimit ?? open.points} of ${open.of} points`;
  if (full === undefined) {
    const scale =
      open.of === FULL_POINTS
        ? []
        : [`${publicPoints}, scaled to ${FULL_POINTS}. No hidden checks run here.`];
    return { score, ...resultsWith(state, [...summary, ...scale, ...notesOf(open)], testsOf(open)) };
  }
  const later = [
    { name: 'Score', output: [...summary, ...notesOf(counted)].join('\n') },
    ...testsOf(counted),
  ];
  return {
    score,
    ...resultsWith(
      state,
      [
        `${publicPoints}. Your score includes hidden checks, and is shown when grades are published.`,
        ...notesOf(open),
      ],
      [
        ...testsOf(open).map(({ score: _, max_score: __, ...test }) => ({
          ...test,
          name: `Preview: ${test.name}`,
        })),
        ...later.map((test) => ({ ...test, visibility: 'after_published' as const })),
      ],
    ),
  };
}

/** The limit applies after scaling: 60 of 70 points would otherwise be a pass. */
function scoreOf(result: Result, of: number, isComplete: boolean): number {
  const scaled = Math.floor(((result.pointsBeforeLimit ?? result.points) * FULL_POINTS) / of);
  // A check that didn't run could have set the limit.
  const isLimited = result.limit !== undefined || (!isComplete && result.safetyLimit === true);
  return isLimited ? Math.min(scaled, highestFailing(result)) : scaled;
}

function formatIncomplete(result: Result): string {
  const limit = result.safetyLimit === true ? `, and the score is limited to ${highestFailing(result)}` : '';
  return `Your code has an endless loop, and the time ran out. Checks that did not run earn no points${limit}.`;
}

function notesOf(result: Result): string[] {
  const shown = forStudent(result);
  const { limit, parts, deductions = [], flags, submission } = shown;
  return [
    limit
      ? sentence(
          `The score is limited to ${limit.points} of ${FULL_POINTS} until this is fixed: ${plainText(limit.text)} (check ${limit.check})`,
        )
      : '',
    ...parts.map(formatForfeit),
    formatReview(shown),
    ...deductions.map((one) => formatDeduction(one, shown)),
    ...formatProblems(result),
    ...flags,
    submission.folder === '.' ? '' : `Graded folder: ${plainText(submission.folder)}`,
  ].filter((line) => line !== '');
}

/** Each check shows its own points, because the limit is in the score. */
function testsOf(result: Result): GradescopeTest[] {
  return gradescopeTests({ ...forStudent(result), limit: undefined });
}

function resultsWith(state: State, lines: readonly string[], tests: Results['tests']): Results {
  return {
    output: lines.join('\n'),
    output_format: 'text',
    stdout_visibility: 'hidden',
    tests: tests.map((test, i) => ({ ...test, number: String(i + 1) })),
    extra_data: { state },
  };
}
