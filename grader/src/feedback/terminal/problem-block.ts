import type { ResultProblem } from '../../judging/result/schema.ts';
import { counted, plainText } from '../../plain-text.ts';
import { paragraph, type Terminal, truncated } from '../../terminal-text.ts';
import { frameLines } from './explanation-text.ts';

interface ProblemOptions {
  readonly terminal: Terminal;
  readonly pathOf: (path: string) => string;
  readonly verbose?: boolean | undefined;
  /** Explain only the first one. */
  readonly isBrief?: boolean | undefined;
}

const MAX_EXPLAINED = 2;
const MAX_LISTED = 5;

const KINDS: Readonly<Record<ResultProblem['kind'], string>> = {
  missing: 'missing file',
  syntax: 'syntax error',
  structure: 'not allowed here',
  types: 'type error',
  bundle: 'import',
  submission: 'unreadable submission',
};

/** The errors that block checks: the first ones with their code and fix, and a line for each of the next. */
export function problemBlocks(problems: readonly ResultProblem[], options: ProblemOptions): string[] {
  const { terminal, verbose, isBrief, pathOf } = options;
  const explained = verbose === true ? problems : problems.slice(0, isBrief ? 1 : MAX_EXPLAINED);
  const rest = problems.slice(explained.length);
  const blocks = explained.map((problem) => problemBlock(problem, options));
  if (rest.length === 0) return blocks;
  const lines = rest.slice(0, isBrief ? 1 : MAX_LISTED).map(({ path, line, message }) => {
    const place = line > 0 ? `${pathOf(path)}:${line}` : path;
    return truncated(
      terminal,
      `${terminal.colour.red('✗')} ${plainText(`${place}  ${message}`).split('\n')[0]}`,
    );
  });
  const more = terminal.colour.dim(
    `  Use --verbose for the details of ${counted(rest.length, 'more error')}.`,
  );
  return [...blocks, [...lines, more].join('\n')];
}

function problemBlock(problem: ResultProblem, { terminal, pathOf }: ProblemOptions): string {
  const { colour } = terminal;
  const at = problem.line > 0 ? `:${problem.line}:${problem.column}` : '';
  const where = problem.path === '' ? '' : `${colour.bold(`${pathOf(problem.path)}${at}`)}  `;
  return [
    `${colour.red('✗')} ${where}${KINDS[problem.kind]}`,
    paragraph(terminal, plainText(problem.message), '  '),
    ...(problem.instead === undefined ? [] : [paragraph(terminal, plainText(problem.instead), '  ')]),
    ...(problem.frame === undefined ? [] : frameLines(terminal, problem.frame)),
  ].join('\n');
}
