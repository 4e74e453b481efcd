import { labName } from '../../course/policy/lab-id.ts';
import { gravestChecks, isNotBegun, isPremature } from '../../judging/points/limit.ts';
import { wasJudged } from '../../judging/result/final.ts';
import { causesOf } from '../../judging/result/same-cause.ts';
import type { CheckResult, Result } from '../../judging/result/schema.ts';
import { CHECK_MARKS, markBeside } from '../check-marks.ts';
import { formatDeadline, formatForfeit, formatScore } from '../terminal/score-text.ts';
import { checksInScope, formatDetails, formatProblems, formatWarnings, wrongStepsOf } from './check-text.ts';
import { escapeInline, formatCodeBlock } from './markdown-text.ts';

/** GitHub shows no summary at all above 1,024 KiB for a step. This leaves room for the output of others. */
export const MAX_BYTES = 1_000_000;

interface MarkdownOptions {
  /** For a page with its own title and score. It also states the limit, which staff may have lifted. */
  readonly hasTitle?: boolean;
  /** Markdown to add after the details of a failed check. `others` failed for the same cause. */
  readonly after?: (check: CheckResult, others: readonly CheckResult[]) => string;
}

/**
 * Formats results as a step summary: points by part, outlook, days late, and the smallest counterexample of
 * each cause of failures. The most valuable failures come first, up to `MAX_BYTES` of UTF-8.
 */
export function markdown(
  results: readonly Result[],
  { hasTitle = false, after = () => '' }: MarkdownOptions = {},
): string {
  const headers = results.map((result) => formatHeader(result, hasTitle));
  const details = results
    .flatMap((result) => {
      const open = checksInScope(result)
        .filter((check) => !isPremature(check, result))
        .filter(({ verdict }) => verdict !== 'pass' && verdict !== 'not-run')
        .filter(({ failure }) => failure?.kind !== 'not-implemented' && failure?.kind !== 'blocked');
      const gravest = gravestChecks(result);
      const causes = causesOf(open, gravest);
      const isExplained = new Set(causes.flatMap(({ others }) => others));
      const failures = open
        .filter((check) => !isExplained.has(check))
        .map((check) => {
          const others = causes.find((cause) => cause.check.id === check.id)?.others ?? [];
          const titles = others.map(({ title }) => escapeInline(title)).join('; ');
          const same = others.length === 0 ? '' : `\n\nThese checks fail for the same reason: ${titles}`;
          // The gravest failure comes first, but a simpler one may have the lines of code.
          const withCode = [check, ...others].find(
            ({ hidden, failure }) => !hidden && failure?.chain?.length,
          );
          const code =
            withCode === undefined || withCode === check
              ? ''
              : `\n\n${formatCheck(withCode, { ...result, limit: undefined })}`;
          return {
            isHidden: check.hidden,
            isWarning: false,
            rank: gravest.toReversed().indexOf(check.id),
            lost: [check, ...others].reduce((sum, { points, earned }) => sum + points - earned, 0),
            text: `${formatCheck(check, hasTitle ? { ...result, limit: undefined } : result)}${same}${after(check, others)}${code}`,
          };
        });
      const wrongSteps = wrongStepsOf(result).map(({ title, points, isWarning, details }) => ({
        ...{ isHidden: false, isWarning, rank: -1, lost: points },
        text: `### ${isWarning ? `${CHECK_MARKS.warning} ` : ''}${escapeInline(title)}\n\n${formatCodeBlock(details)}`,
      }));
      return [...failures, ...wrongSteps];
    })
    .sort(
      (a, b) =>
        Number(a.isWarning) - Number(b.isWarning) ||
        Number(a.isHidden) - Number(b.isHidden) ||
        b.rank - a.rank ||
        b.lost - a.lost,
    )
    .map(({ text, isHidden }, i, all) =>
      isHidden && all[i - 1]?.isHidden !== true ? `### Hidden checks\n\n${text}` : text,
    );
  const kept: string[] = [];
  let room = MAX_BYTES - Buffer.byteLength(headers.join('\n')) - 200;
  for (const text of details) {
    const size = Buffer.byteLength(text) + 2;
    if (size > room) break;
    room -= size;
    kept.push(text);
  }
  const omittedCount = details.length - kept.length;
  const more =
    omittedCount > 0
      ? [`… and ${omittedCount} more failures. Run \`--check\` on your machine to see all.`]
      : [];
  return `${[...headers, ...kept, ...more].join('\n\n')}\n`;
}

function formatHeader(result: Result, hasTitle: boolean): string {
  const unwritten = [
    ...new Set(
      result.checks.flatMap(({ failure }) => (failure?.kind === 'not-implemented' ? [failure.message] : [])),
    ),
  ];
  const deadline = formatDeadline(result);
  const warnings = formatWarnings(result);
  const title = `${labName(result.lab.id)}: ${result.lab.title}`;
  const score = formatScore(result);
  return [
    ...(hasTitle ? [] : [`## ${escapeInline(title)}`, '', score && `**${escapeInline(score)}**`]),
    ...result.parts
      .filter(({ id }) => result.only === undefined && !isNotBegun(id, result))
      .map(formatForfeit)
      .flatMap((text) => (text === '' ? [] : ['', escapeInline(text)])),
    ...(deadline === '' ? [] : ['', escapeInline(deadline)]),
    ...result.unofficial.flatMap((why) => ['', `Unofficial score: ${escapeInline(why)}.`]),
    ...result.flags.flatMap((flag) => ['', `Note: ${escapeInline(flag)}`]),
    ...(result.problems.length > 0
      ? ['', 'Fix this first:', '', formatCodeBlock(formatProblems(result).join('\n'))]
      : []),
    ...(warnings.length > 0 ? ['', formatCodeBlock(warnings.join('\n'))] : []),
    ...(wasJudged(result)
      ? [
          '',
          '| part | points | of |',
          '| --- | ---: | ---: |',
          ...result.parts
            .filter(({ of }) => of > 0)
            .map((part) => `| ${escapeInline(part.title)} | ${part.points} | ${part.of} |`),
        ]
      : []),
    ...(unwritten.length > 0
      ? ['', 'To do:', '', ...unwritten.map((message) => `- ${escapeInline(message)}`)]
      : []),
  ].join('\n');
}

function formatCheck(check: CheckResult, result: Result): string {
  const symbol = CHECK_MARKS[markBeside(check.verdict, [check], result)];
  // Above an explanation, the title could blame code that is right.
  const name = check.hidden ? check.title : `Check ${check.id}`;
  const points = check.points === 0 ? '' : ` (${check.earned} of ${check.points})`;
  const title = `${symbol} ${escapeInline(name)}${points}`;
  const details = formatDetails(check, result);
  // Students see only a hint.
  return check.hidden
    ? `- ${title}: ${escapeInline(details)}`
    : `### ${title}\n\n${formatCodeBlock(details)}`;
}
