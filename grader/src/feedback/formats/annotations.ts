import { groupsOf } from 'harness/trace';
import { gravestChecks, isPremature } from '../../judging/points/limit.ts';
import { wasJudged } from '../../judging/result/final.ts';
import { causesOf, mayCause } from '../../judging/result/same-cause.ts';
import type { CheckFailure, CheckResult, Result, ResultProblem } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import { annotatedPlace, checksInScope, formatDetails, shownPlace, wrongStepsOf } from './check-text.ts';
import { countedChecks } from './counted-checks.ts';

/** GitHub shows at most 10 annotations of each kind for a step. */
const MAX_PER_KIND = 10;

interface Annotation {
  readonly kind: 'error' | 'warning' | 'notice';
  /** Lost points. The most valuable annotations are shown. */
  readonly weight: number;
  readonly title: string;
  readonly text: string;
  readonly file?: string;
  readonly line?: number;
  readonly column?: number;
}

/**
 * Formats failures as workflow commands, which GitHub shows next to the student's code. `folderOf` returns
 * the folder of a lab, relative to the repository. The total of `scored` is reported to GitHub Classroom.
 */
export function annotations(
  results: readonly Result[],
  folderOf: (result: Result) => string,
  scored: readonly Result[] = [],
): string[] {
  const all = [
    ...scoreNotices(scored),
    ...results.flatMap((result) => toAnnotations(result, folderOf(result))),
  ];
  return (['error', 'warning', 'notice'] as const).flatMap((kind) =>
    all
      .filter((one) => one.kind === kind)
      .sort((a, b) => b.weight - a.weight)
      .slice(0, MAX_PER_KIND)
      .map(formatCommand),
  );
}

/** Classroom parses these titles and texts. They outweigh all other notices, so that the limit never drops them. */
function scoreNotices(results: readonly Result[]): Annotation[] {
  const checks = results.flatMap(countedChecks);
  const totalPoints = checks.reduce((sum, { earned }) => sum + earned, 0);
  const maxPoints = checks.reduce((sum, { points }) => sum + points, 0);
  if (maxPoints === 0) return [];
  const notice = { kind: 'notice', weight: Number.MAX_SAFE_INTEGER } as const;
  return [
    { ...notice, title: 'Autograding complete', text: `Points ${totalPoints}/${maxPoints}` },
    { ...notice, title: 'Autograding report', text: JSON.stringify({ totalPoints, maxPoints }) },
  ];
}

function toAnnotations(result: Result, folder: string): Annotation[] {
  const at = (path: string) => (path === '' ? {} : { file: `${folder}/${path}` });
  const annotate = (kind: Annotation['kind'], title: string, problem: ResultProblem): Annotation => {
    const { path, line, column, message, instead } = problem;
    return {
      kind,
      weight: kind === 'error' ? result.of : 0,
      title: `${result.lab.id}: ${title}`,
      text: plainText(`${message}${instead === undefined ? '' : `\n${instead}`}`),
      ...at(path),
      ...(line > 0 ? { line, column } : {}),
    };
  };
  const problems = [
    ...result.problems.map((problem) => annotate('error', 'fix this first', problem)),
    ...(result.warnings ?? []).map((warning) => annotate('warning', 'warning', warning)),
  ];
  if (!wasJudged(result)) return problems;
  const checks = checksInScope(result).filter(
    ({ verdict, failure }) => verdict !== 'pass' && failure?.kind !== 'blocked',
  );
  const unwritten = checks.filter(({ failure }) => failure?.kind === 'not-implemented');
  const failed = checks.filter((check) => !unwritten.includes(check) && !isPremature(check, result));
  const placed = (place: CheckFailure['place']) =>
    place && { ...at(place.path), line: place.line, column: place.column };
  return [
    ...problems,
    ...failed.map(
      (check): Annotation => ({
        kind: check.verdict === 'fail' ? 'error' : 'warning',
        weight: gravestChecks(result).includes(check.id) ? result.of : check.points - check.earned,
        title: `${check.hidden ? check.title : `Check ${check.id}`}${check.points === 0 ? '' : ` (${check.earned} of ${check.points} points)`}`,
        text: formatDetails(check, result),
        ...placed(annotatedPlace(explaining(check, failed, result), result)),
      }),
    ),
    ...wrongStepsOf(result).map(
      ({ title, points, isWarning, details, place }): Annotation => ({
        ...{ kind: 'warning', weight: isWarning ? -1 : points, title, text: details },
        ...placed(place),
      }),
    ),
    // One for each function that is not implemented yet.
    ...groupsOf(unwritten, ({ failure }) => failure?.message ?? '').map((same): Annotation => {
      const weight = same.reduce((sum, { points }) => sum + points, 0);
      const text = `${plainText(same[0].failure?.message ?? '')}. It is worth ${weight} points.`;
      return { kind: 'notice', weight, title: 'To do', text, ...placed(annotatedPlace(same[0], result)) };
    }),
  ];
}

/** The check whose code the report shows for this failure. It does so for only one failure of a cause. */
function explaining(check: CheckResult, failed: readonly CheckResult[], result: Result): CheckResult {
  const { failure, hidden } = check;
  if (hidden || failure === undefined) return check;
  const explains = (one: CheckResult): boolean =>
    !one.hidden &&
    one.failure !== undefined &&
    shownPlace(one.failure, result) !== undefined &&
    (causesOf([one, check]).length === 1 || (failure.run !== undefined && mayCause(one.failure, failure)));
  return [check, ...failed].find(explains) ?? check;
}

function formatCommand({ kind, title, text, file, line, column }: Annotation): string {
  const properties = Object.entries({ file, line, col: column, title })
    .flatMap(([key, value]) => (value === undefined ? [] : [`${key}=${escapeProperty(String(value))}`]))
    .join(',');
  return `::${kind} ${properties}::${escapeMessage(text)}`;
}

/** Escapes line ends, after which another command could begin. */
function escapeMessage(text: string): string {
  return text.replace(/%/g, '%25').replace(/\r/g, '%0D').replace(/\n/g, '%0A');
}

function escapeProperty(text: string): string {
  return escapeMessage(plainText(text)).replace(/:/g, '%3A').replace(/,/g, '%2C');
}
