import { formatFailure, formatViolation, placeOf } from '../../judging/result/failure-text.ts';
import { wasJudged } from '../../judging/result/final.ts';
import type { CheckFailure, CheckResult, Result } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import { formatDeduction, formatForfeit, formatLimit, sentence } from '../terminal/score-text.ts';

const MAX_COUNTEREXAMPLE_LINES = 60;

/** The checks in scope, even if the submission could not be judged. */
export function checksInScope(result: Result): readonly CheckResult[] {
  if (wasJudged(result) || result.only !== undefined) {
    return result.checks.filter(({ verdict }) => verdict !== 'not-run');
  }
  return result.checks.filter(({ hidden }) => !hidden || result.scope === 'all');
}

/** The place to annotate. That of a hidden check could reveal what it tests. */
export function annotatedPlace({ failure, hidden }: CheckResult) {
  return hidden || failure === undefined ? undefined : placeOf(failure);
}

/** Why a check has other points than its verdict says, or affects those of others. */
function formatCosts({ id, part, earned, chargedFor = [] }: CheckResult, result: Result): string[] {
  const isCut = result.checks.some((check) => check.id === id && check.earned > earned);
  return [
    isCut || result.limit?.check === id ? formatLimit(result) : '',
    ...result.parts.filter((one) => one.id === part).map(formatForfeit),
    ...(result.deductions ?? [])
      .filter(({ requirement }) => chargedFor.includes(requirement))
      .map(formatDeduction),
  ]
    .filter((text) => text !== '')
    .map(sentence);
}

/** A deduction for a wrong step in a check that passed. */
interface WrongStep {
  readonly check: string;
  readonly title: string;
  readonly points: number;
  readonly details: string;
  readonly place: CheckFailure['place'];
}

export function wrongStepsOf({ deductions = [], checks }: Result): WrongStep[] {
  return deductions.flatMap(({ requirement, points, check, failure }) => {
    const { verdict, hidden } = checks.find(({ id }) => id === check) ?? {};
    if (verdict !== 'pass') return [];
    const shown = hidden ? undefined : failure;
    const details =
      shown === undefined
        ? 'A hidden check or a run with a secret seed found a step that breaks it.'
        : runLines(shown, '').join('\n');
    return [
      {
        check,
        title: `Requirement ${requirement} (−${points})`,
        points,
        details,
        place: shown && placeOf(shown),
      },
    ];
  });
}

/** Describes a failure in one line that is safe to print. For a hidden check, only its hint. */
export function formatMessage(check: CheckResult, result: Result): string {
  if (check.verdict === 'pass') return formatCosts(check, result).join(' ');
  if (check.hidden) return check.hint;
  const [problem] = result.problems;
  if (check.verdict === 'not-run' && problem !== undefined) {
    return plainText(`Not judged: ${problem.path}:${problem.line} ${problem.message}`);
  }
  const { failure } = check;
  if (failure === undefined) return `Inconclusive: ${plainText(check.reason ?? 'not run')}`;
  return formatFailure(failure);
}

/** Describes a failure with its first wrong step, place, counterexample and hint. */
export function formatDetails(check: CheckResult, result: Result): string {
  const message = formatMessage(check, result);
  if (check.hidden) return message;
  const lines =
    check.verdict === 'pass'
      ? wrongStepsOf(result)
          .filter((step) => step.check === check.id)
          .map(({ details }) => details)
      : [...runLines(check.failure, check.hint), ...formatCosts(check, result)];
  return [message, ...lines].join('\n');
}

function runLines(failure: CheckFailure | undefined, checkHint: string): string[] {
  const violation = failure && formatViolation(failure);
  const { requirements = [], hint = checkHint } = failure ?? {};
  const place = failure && placeOf(failure);
  const guesses = (failure?.suspects ?? []).map(({ path, line, reason }) =>
    plainText(`Guess: ${path}:${line} ${reason}.`),
  );
  const counterexample = (failure?.counterexample ?? []).map(plainText);
  const omittedCount = counterexample.length - MAX_COUNTEREXAMPLE_LINES;
  // The harm is at the end of the run.
  const keptCount = MAX_COUNTEREXAMPLE_LINES / (failure?.guarantee === undefined ? 1 : 2);
  return [
    ...(violation === undefined ? [] : [violation]),
    ...(place === undefined || guesses.length > 0
      ? guesses
      : [`Where: ${plainText(`${place.path}:${place.line} ${place.fn}`)}`]),
    ...(omittedCount > 0
      ? counterexample.toSpliced(keptCount, omittedCount, `… ${omittedCount} more lines`)
      : counterexample),
    ...requirements.map(({ id, text }) => `Handout: ${id} ${text}`),
    ...(hint === '' ? [] : [`Hint: ${hint}`]),
  ];
}

/** Formats the problems that prevented judging, one per line. */
export function formatProblems(result: Result): string[] {
  return result.problems.map(({ path, line, column, message, instead }) =>
    plainText(`${path}:${line}:${column} ${message}${instead === undefined ? '' : ` ${instead}`}`),
  );
}
