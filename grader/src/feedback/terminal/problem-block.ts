import type { ResultProblem } from '../../judging/result/schema.ts';
import { abridged, formatCount, plainText } from '../../plain-text.ts';
import { paragraph, type Terminal } from '../../terminal-text.ts';
import { CHECK_MARKS } from '../check-marks.ts';
import { frameLines } from './frame-text.ts';
import { KINDS } from './problem-kinds.ts';

export interface ProblemOptions {
  readonly terminal: Terminal;
  readonly pathOf: (path: string) => string;
  readonly verbose?: boolean | undefined;
  /** False in the editor's build task. */
  readonly hasShell?: boolean;
}

/** In characters. The compiler can quote a type of any size. */
const MAX_MESSAGE = 300;
const MAX_LISTED = 5;

/** The errors that block checks: a line for each later one, and then the first with its code and fix. */
export function problemBlocks(problems: readonly ResultProblem[], options: ProblemOptions): string[] {
  const mark = options.terminal.colour.red(CHECK_MARKS.fail);
  const explained = options.verbose ? problems : problems.slice(0, 1);
  return [
    listOf(problems.slice(explained.length), mark, 'error', options),
    ...explained.toReversed().map((one) => blockOf(one, { mark, title: KINDS[one.kind] }, options)),
  ].filter((block) => block !== '');
}

/** A warning in full. Beside a failure it has only its own line of code, so that a small terminal shows both. */
export function warningBlock(
  warning: ResultProblem,
  isBesideFailure: boolean,
  options: ProblemOptions,
): string {
  const mark = options.terminal.colour.yellow(CHECK_MARKS.warning);
  const title = warning.kind === 'types' ? 'warning: type error' : 'warning';
  if (!isBesideFailure) return blockOf(warning, { mark, title }, options);
  // It may have nothing to do with the failure, so its line has no mark.
  const code = warning.frame
    ?.split('\n')
    .find((line) => line.startsWith('▸'))
    ?.replace('▸', ' ');
  const [head = '', ...advice] = blockOf({ ...warning, frame: undefined }, { mark, title }, options).split(
    '\n',
  );
  return [head, ...(code === undefined ? [] : frameLines(code, options.terminal)), ...advice].join('\n');
}

/** A line for each of the first warnings. */
export function warningList(warnings: readonly ResultProblem[], options: ProblemOptions): string {
  return listOf(warnings, options.terminal.colour.yellow(CHECK_MARKS.warning), 'warning', options);
}

function listOf(
  problems: readonly ResultProblem[],
  mark: string,
  noun: string,
  options: ProblemOptions,
): string {
  const { terminal, pathOf, hasShell = true } = options;
  if (problems.length === 0) return '';
  const lines = problems.slice(0, MAX_LISTED).map(({ path, line, message }) => {
    const place = line > 0 ? `${pathOf(path)}:${line}` : path;
    const text = abridged(message.split('\n')[0] ?? '', MAX_MESSAGE);
    return paragraph(terminal, plainText(`${place}  ${text}`), '  ', `${mark} `);
  });
  const more = terminal.colour.dim(
    `  ${hasShell ? 'Use --verbose' : 'See Problems'} for the details of ${formatCount(problems.length, `more ${noun}`)}.`,
  );
  return [...lines, more].join('\n');
}

function blockOf(
  problem: ResultProblem,
  { mark, title }: { readonly mark: string; readonly title: string },
  { terminal, pathOf, verbose }: ProblemOptions,
): string {
  const at = problem.line > 0 ? `:${problem.line}:${problem.column}` : '';
  const where = problem.path === '' ? '' : `${terminal.colour.bold(`${pathOf(problem.path)}${at}`)}  `;
  const message = verbose ? problem.message : abridged(problem.message, MAX_MESSAGE);
  return [
    ...(problem.frame === undefined ? [] : [...frameLines(problem.frame, terminal), '']),
    `${mark} ${where}${title}`,
    paragraph(terminal, plainText(message), '  '),
    ...(problem.instead === undefined ? [] : [paragraph(terminal, plainText(problem.instead), '  ')]),
  ].join('\n');
}
