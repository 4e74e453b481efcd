import type { Result } from '../../judging/result/schema.ts';
import { formatDeduction, formatForfeit, formatLimit, formatReview } from '../terminal/score-text.ts';
import { formatDetails, formatProblems, formatWarnings } from './check-text.ts';
import { countedChecks } from './counted-checks.ts';

/**
 * Formats `results.json` for Gradescope, which adds up the scores of the tests. Output of the submission is
 * omitted. Hidden checks are visible once grades are published.
 */
export function gradescope(result: Result): string {
  const tests = gradescopeTests(result);
  const output = [
    `${result.lab.id}: ${result.points} of ${result.of} points`,
    ...[formatLimit(result), ...result.parts.map(formatForfeit), formatReview(result)].filter(
      (text) => text !== '',
    ),
    ...(result.deductions ?? []).map((one) => formatDeduction(one, result)),
    ...(result.hiddenNotRun > 0 ? [`${result.hiddenNotRun} hidden points not checked`] : []),
    ...formatProblems(result),
    ...formatWarnings(result),
    ...result.flags,
    ...result.unofficial.map((why) => `Unofficial score: ${why}`),
  ].join('\n');
  return JSON.stringify(
    { output, output_format: 'text', visibility: 'visible', stdout_visibility: 'hidden', tests },
    null,
    2,
  );
}

export interface GradescopeTest {
  readonly score: number;
  readonly max_score: number;
  readonly status: 'passed' | 'failed';
  readonly name: string;
  readonly name_format: 'text';
  readonly number: string;
  readonly output: string;
  readonly output_format: 'text';
  readonly tags: readonly string[];
  readonly visibility: 'visible' | 'after_published';
  readonly extra_data: { readonly id: string; readonly verdict: string };
}

export function gradescopeTests(result: Result): GradescopeTest[] {
  const parts = new Map(result.parts.map(({ id, title }) => [id, title]));
  return countedChecks(result).map((check, i) => ({
    score: check.earned,
    max_score: check.points,
    status: check.verdict === 'pass' ? 'passed' : 'failed',
    name: check.title,
    name_format: 'text',
    number: String(i + 1),
    output: formatDetails(check, result),
    output_format: 'text',
    tags: [parts.get(check.part) ?? check.part],
    visibility: check.hidden ? 'after_published' : 'visible',
    extra_data: { id: check.id, verdict: check.verdict },
  }));
}
