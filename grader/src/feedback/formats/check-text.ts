import { Chalk } from 'chalk';
import { isWarning } from '../../judging/points/deductions.ts';
import { placeOf } from '../../judging/result/failure-text.ts';
import { wasJudged } from '../../judging/result/final.ts';
import { marksOf } from '../../judging/result/marks.ts';
import { withAdvice, withPlace } from '../../judging/result/problem-text.ts';
import type { CheckFailure, CheckResult, Result, ResultProblem } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import { explain, sentenceOf } from '../explanation/explanation.ts';
import { explanationText } from '../terminal/explanation-text.ts';
import { formatDeduction, formatForfeit, formatLimit, sentence } from '../terminal/score-text.ts';

const PLAIN = { width: 100, colour: new Chalk({ level: 0 }) };

/** The checks in scope, even if the submission could not be judged. */
export function checksInScope(result: Result): readonly CheckResult[] {
  if (wasJudged(result) || result.only !== undefined) {
    return result.checks.filter(({ verdict }) => verdict !== 'not-run');
  }
  return result.checks.filter(({ hidden }) => !hidden || result.scope === 'all');
}

/** The place to annotate. That of a hidden check could reveal what it tests. */
export function annotatedPlace({ failure, hidden }: CheckResult, result: Result): CheckFailure['place'] {
  return hidden || failure === undefined ? undefined : (shownPlace(failure, result) ?? placeOf(failure));
}

/** The line of code that the report ranks first, if it shows any. */
export function shownPlace(failure: CheckFailure, { hints }: Result): CheckFailure['place'] {
  const lines = (failure.chain ?? []).flatMap(({ lines }) => lines).sort((a, b) => a.rank - b.rank);
  const [first] = [...marksOf(failure, hints), ...lines];
  return first && { path: first.path, line: first.line, column: 1, fn: '' };
}

/** Why a check has other points than its verdict says, or affects those of others, and its warnings. */
function formatCosts({ id, part, earned, chargedFor = [] }: CheckResult, result: Result): string[] {
  const isCut = result.checks.some((check) => check.id === id && check.earned > earned);
  return [
    isCut || result.limit?.check === id ? formatLimit(result) : '',
    ...result.parts.filter((one) => one.id === part).map(formatForfeit),
    ...(result.deductions ?? [])
      .filter((one) => chargedFor.includes(one.requirement) || (one.check === id && isWarning(one, result)))
      .map((one) => formatDeduction(one, result)),
  ]
    .filter((text) => text !== '')
    .map(sentence);
}

/** A wrong step in a check that passed. */
interface WrongStep {
  readonly check: string;
  readonly title: string;
  readonly points: number;
  readonly isWarning: boolean;
  readonly details: string;
  readonly place: CheckFailure['place'];
}

export function wrongStepsOf(result: Result): WrongStep[] {
  const { deductions = [], checks } = result;
  return deductions.flatMap((deduction) => {
    const { requirement, points, check, failure } = deduction;
    const { verdict, hidden } = checks.find(({ id }) => id === check) ?? {};
    if (verdict !== 'pass') return [];
    const shown = hidden ? undefined : failure;
    const details =
      shown === undefined
        ? 'A hidden check or a run with a secret seed found a step that breaks it.'
        : formatExplanation(shown, undefined, result);
    const isOnlyWarning = isWarning(deduction, result);
    const cost = isOnlyWarning ? 'warning' : points === 0 ? 'dangerous' : `−${points}`;
    return [
      {
        check,
        isWarning: isOnlyWarning,
        title: `Requirement ${requirement} (${cost})`,
        points,
        details,
        place: shown && (shownPlace(shown, result) ?? placeOf(shown)),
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
    return plainText(`Not judged: ${withPlace(problem)}`);
  }
  const { failure } = check;
  if (failure === undefined) return `Inconclusive: ${plainText(check.reason ?? 'not run')}`;
  return plainText(sentenceOf(failure, check.title));
}

/** Explains a failure as the terminal does, with what it costs. */
export function formatDetails(check: CheckResult, result: Result): string {
  const { hidden, verdict, failure, id } = check;
  if (hidden) return formatMessage(check, result);
  const lines =
    verdict === 'pass'
      ? [
          formatMessage(check, result),
          ...wrongStepsOf(result).flatMap((step) => (step.check === id ? step.details : [])),
        ]
      : [
          failure ? formatExplanation(failure, check, result) : formatMessage(check, result),
          ...formatCosts(check, result),
        ];
  return lines.filter((line) => line !== '').join('\n\n');
}

function formatExplanation(failure: CheckFailure, check: CheckResult | undefined, result: Result): string {
  const source = (path: string): string | undefined =>
    result.grading?.code?.find((one) => one.path === path)?.text;
  return explanationText(explain(failure, check, result), { terminal: PLAIN, source })
    .filter((text) => text !== '')
    .join('\n\n')
    .replace(/^ {2}/gm, '');
}

/** Formats the problems that prevented judging, one per line. */
export function formatProblems(result: Result): string[] {
  return result.problems.map(formatProblem);
}

/** Formats type errors and the like, one per line. */
export function formatWarnings({ warnings = [] }: Result): string[] {
  return warnings.map((warning) => `Warning: ${formatProblem(warning)}`);
}

function formatProblem({ path, line, column, message, instead }: ResultProblem): string {
  return plainText(withAdvice(line > 0 ? `${path}:${line}:${column} ${message}` : message, instead));
}
