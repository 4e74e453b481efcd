/** The blocks of a screen that explain one failure: a heading, the evidence, the sentence, and the command that repeats it. */
import { hintsOfStage } from '../../course/stage-hints.ts';
import type { CheckResult, Result } from '../../judging/result/schema.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import { shownPath } from '../../submissions/shown-path.ts';
import { labelled, paragraph, row } from '../../terminal-text.ts';
import { explain } from '../explanation/explanation.ts';
import type { TextOptions } from './excerpt-text.ts';
import { failureText } from './explanation-text.ts';
import { costOf, type ReportItem, situationOf, titleOf } from './findings.ts';
import { checkRow, colouredMark } from './overview.ts';

/** The addresses of pages. */
export interface Links {
  /** Of the failure to fix next. */
  readonly failure?: string | undefined;
  readonly example?: string | undefined;
}

export interface FindingOptions extends Pick<TextOptions, 'terminal' | 'source'> {
  /** List all checks, and explain all failures. */
  readonly verbose?: boolean | undefined;
  /** Explain several causes, because the reader can't ask for the next one. */
  readonly isReport?: boolean;
  /** Returns the command that repeats a check. `isSaved`: its failure was saved, by default with its id as `name`. */
  readonly again?: (check: string, isSaved: boolean, name?: string) => string;
  /** The commands of `again` write a page, which the reader has not asked to `--open` yet. */
  readonly hasPages?: boolean;
  /** For a terminal without a shell: the text has these instead of commands and options. */
  readonly links?: Links | undefined;
}

const MAX_PRINTS = 8;

export function findingBlocks(
  finding: ReportItem,
  result: Result,
  options: FindingOptions,
): readonly string[] {
  const { name, check, failure, checks, isWrongStep, isWarning } = finding;
  const { terminal, source, verbose, isReport } = options;
  const { bold, dim } = terminal.colour;
  const label = isWarning
    ? `${colouredMark(terminal, 'warning')} ${bold(name)} (warning)`
    : `${colouredMark(terminal, checks[0]?.verdict ?? 'fail')} ${bold(name)}`;
  const title = `${titleOf(finding)}${checks[0]?.hidden ? dim(' (hidden)') : ''}`;
  const right = costOf(finding, result);
  if (failure === undefined)
    return [row(terminal, `${label}  ${isWrongStep ? title : check.title}`, right, '  ')];
  const others = verbose || isReport ? checks.slice(1).map(({ id }) => id) : [];
  const heading = [
    row(terminal, bold(title), right, '  '),
    ...(others.length > 0 ? [labelled(terminal, 'Same bug', others.join(', '))] : []),
    ...(check.output === '' ? [] : [printsOf(check.output, options)]),
  ].join('\n');
  const pathOf = (path: string): string => shownPath(result.submission.folder, path);
  const explanation = explain(failure, check, { ...result, pathOf });
  const stageId = result.checks.find(({ id }) => id === check.id)?.stage;
  const stage = result.stages?.find(({ id }) => id === stageId);
  const place = stage && hintsOfStage(result.lab.id, stage.title);
  // The editor's preview of a handout ignores the line.
  const hints =
    place && (options.links ? `${place.path}, under “${stage?.title}”` : `${place.path}:${place.line}`);
  const command = nextAction(finding, options);
  const view = { terminal, source, pathOf, hints, isBrief: !verbose && !isReport, hasAllTraffic: verbose };
  const rule = explanation.rule ?? situationOf(failure, check.title);
  return [heading, ...failureText({ ...explanation, rule }, { label, command }, view)];
}

function nextAction(
  { check, name }: ReportItem,
  { links, again, hasPages }: FindingOptions,
): string | undefined {
  if (links?.failure) return `See it: ${links.failure}`;
  const repeat = again?.(check.id, true, name);
  if (links) return repeat && `In a new terminal: ${repeat} --open`;
  return repeat && (hasPages ? `See it: ${repeat} --open` : `Again: ${repeat}`);
}

/** A check without a verdict, or a hidden one of which students see only the title and the hint. */
export function unexplained(
  check: CheckResult,
  result: Result,
  { terminal, again, links }: FindingOptions,
): string {
  const isHidden = check.hidden && check.verdict === 'fail';
  const command = isHidden || links ? undefined : again?.(check.id, false);
  return [
    checkRow(terminal, check, result),
    ...(isHidden
      ? []
      : [paragraph(terminal, `Inconclusive: ${plainText(check.reason ?? 'not run')}.`, '  ')]),
    ...(check.hint === '' || !isHidden ? [] : [labelled(terminal, 'Hint', check.hint)]),
    ...(command === undefined ? [] : [labelled(terminal, 'Again', command)]),
  ].join('\n');
}

/** The last prints are closest to the failure. */
function printsOf(output: string, { terminal, verbose, again, links }: FindingOptions): string {
  if (!verbose && again)
    return terminal.colour.dim(
      paragraph(
        terminal,
        `The ${links?.failure ? 'page' : 'command'} below shows what your code printed.`,
        '  ',
      ),
    );
  const lines = plainText(output.trimEnd()).split('\n');
  const earlierCount = lines.length - MAX_PRINTS;
  const earlier =
    earlierCount > 0 ? [`… ${formatCount(earlierCount, 'earlier line')}; --replay shows all`] : [];
  return labelled(terminal, 'Printed', [...earlier, ...lines.slice(-MAX_PRINTS)].join('\n'));
}
