import type { ResultProblem } from '../../judging/result/schema.ts';
import { counted, plainText } from '../../plain-text.ts';
import { firstLines, paragraph, type Terminal, truncated } from '../../terminal-text.ts';

interface ProblemOptions {
  readonly terminal: Terminal;
  readonly pathOf: (path: string) => string;
  readonly verbose?: boolean | undefined;
  /** False in the editor's build task. */
  readonly hasShell?: boolean;
}

const MAX_MESSAGE_ROWS = 3;
const MAX_LISTED = 5;

const KINDS: Readonly<Record<ResultProblem['kind'], string>> = {
  missing: 'missing file',
  syntax: 'syntax error',
  structure: 'not allowed here',
  types: 'type error',
  bundle: 'import',
  submission: 'unreadable submission',
};

/** The errors that block checks: a line for each later one, and then the first with its code and fix. */
export function problemBlocks(problems: readonly ResultProblem[], options: ProblemOptions): string[] {
  const { terminal, verbose, pathOf, hasShell = true } = options;
  const explained = verbose === true ? problems : problems.slice(0, 1);
  const rest = problems.slice(explained.length);
  const blocks = explained.map((problem) => problemBlock(problem, options)).reverse();
  if (rest.length === 0) return blocks;
  const lines = rest.slice(0, MAX_LISTED).map(({ path, line, message }) => {
    const place = line > 0 ? `${pathOf(path)}:${line}` : path;
    return truncated(
      terminal,
      `${terminal.colour.red('✗')} ${plainText(`${place}  ${message}`).split('\n')[0]}`,
    );
  });
  const more = terminal.colour.dim(
    `  ${hasShell ? 'Use --verbose' : 'See Problems'} for the details of ${counted(rest.length, 'more error')}.`,
  );
  return [[...lines, more].join('\n'), ...blocks];
}

function problemBlock(problem: ResultProblem, { terminal, pathOf, verbose }: ProblemOptions): string {
  const { colour } = terminal;
  const at = problem.line > 0 ? `:${problem.line}:${problem.column}` : '';
  const where = problem.path === '' ? '' : `${colour.bold(`${pathOf(problem.path)}${at}`)}  `;
  return [
    ...(problem.frame === undefined ? [] : [...frameLines(terminal, problem.frame), '']),
    `${colour.red('✗')} ${where}${KINDS[problem.kind]}`,
    firstLines(paragraph(terminal, plainText(problem.message), '  '), verbose ? undefined : MAX_MESSAGE_ROWS),
    ...(problem.instead === undefined ? [] : [paragraph(terminal, plainText(problem.instead), '  ')]),
  ].join('\n');
}

function frameLines(terminal: Terminal, frame: string): readonly string[] {
  return plainText(frame)
    .split('\n')
    .map((line) => truncated(terminal, line.startsWith('▸') ? terminal.colour.bold(line) : line));
}
