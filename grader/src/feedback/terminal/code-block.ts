/** Chooses the few lines of a student's code that are shown with a failure. */
import { endOfBlock, excerpt } from '../../judging/result/code-frame.ts';
import { placeOf, placesOf } from '../../judging/result/failure-text.ts';
import type { CheckFailure } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import { heightOf, paragraph, type Terminal, truncated } from '../../terminal-text.ts';
import type { CodeHint, Source } from './advice.ts';

export interface CodeOptions {
  readonly terminal: Terminal;
  /** Returns a path that students can open, for a path in the submission. */
  readonly pathOf: (path: string) => string;
  /** Returns the text of a student's file, if its code should be shown. */
  readonly source?: Source | undefined;
  /** The slips that belong to this failure. */
  readonly hints?: readonly CodeHint[];
}

interface Spot {
  readonly path: string;
  readonly line: number;
  readonly endLine?: number | undefined;
  readonly fn: string;
  readonly note: string;
}

/** A line of code that is shown because of a spot. */
interface Row {
  readonly spot: Spot;
  readonly line: number;
}

const INDENT = '  ';
const MAX_CODE_LINES = 20;
const MAX_DISTANCE = 5;
const MAX_SPOTS = 6;
const UNKNOWN = "We don't know which line causes this.";
const GUESSES = 'The marked lines are guesses, the most likely first.';

/** Formats the suspected code in at most `height` lines. The most likely line is shown in any case. */
export function codeBlock(failure: CheckFailure, height: number, options: CodeOptions): string {
  const spots = spotsOf(failure, options.hints ?? []);
  if (spots.length === 0) {
    const isAboutCode = failure.kind !== 'check' && failure.kind !== 'missing-export';
    return isAboutCode ? paragraph(options.terminal, UNKNOWN, INDENT) : '';
  }
  // Only an endless loop is stopped at its own line.
  const heading =
    failure.cause === 'loop'
      ? []
      : [paragraph(options.terminal, options.terminal.colour.dim(GUESSES), INDENT)];
  const files = new Map(spots.map(({ path }) => [path, options.source?.(path)?.split(/\r?\n/) ?? []]));
  const rows: Row[] = [];
  const add = (spot: Spot, line: number): void => {
    if (rows.length === MAX_CODE_LINES) return;
    if (rows.some((row) => row.spot.path === spot.path && row.line === line)) return;
    rows.push({ spot, line });
    if (rows.length > 1 && heightOf(format(rows, files, options)) + heading.length > height) rows.pop();
  };
  for (const spot of spots) add(spot, spot.line);
  const wanted = rows.flatMap(({ spot }, rank) =>
    // More likely spots get more of the remaining lines.
    surroundings(spot, files.get(spot.path) ?? []).map((line, i) => ({
      spot,
      line,
      cost: (i + 1) * (rank + 1),
    })),
  );
  for (const { spot, line } of wanted.sort((a, b) => a.cost - b.cost)) add(spot, line);
  return [...heading, format(rows, files, options)].join('\n');
}

function spotsOf(failure: CheckFailure, hints: readonly CodeHint[]): readonly Spot[] {
  const { run, cause, suspects } = failure;
  // If nodes came to a standstill, the last call into the code means nothing.
  const place = run === undefined || cause !== undefined ? placeOf(failure) : placesOf(failure)[0];
  const suspected =
    suspects?.map(({ reason, ...at }) => {
      const subject = (at.endLine ?? at.line) > at.line ? `The code from line ${at.line}` : `Line ${at.line}`;
      return { ...at, note: `${subject} ${reason}.` };
    }) ?? (place === undefined ? [] : [{ ...place, note: '' }]);
  const slips = hints.map(({ message, ...at }) => ({ ...at, endLine: at.line, fn: '', note: message }));
  return [...slips, ...suspected].slice(0, MAX_SPOTS);
}

/** The other lines that help to understand a spot, the most useful first. */
function surroundings({ line, endLine }: Spot, lines: readonly string[]): number[] {
  const count = Math.min(MAX_CODE_LINES, (endLine ?? endOfBlock(lines, line) ?? line) - line);
  const numbers =
    count > 0
      ? Array.from({ length: count }, (_, i) => line + 1 + i)
      : neighbors(line, lines, endLine === undefined ? MAX_DISTANCE : 1);
  return numbers.filter((number) => (lines[number - 1] ?? '').trim() !== '');
}

/** The nearest lines first, up to an empty line on each side. */
function neighbors(line: number, lines: readonly string[], distance: number): number[] {
  const numbers: number[] = [];
  for (const direction of [-1, 1])
    for (let i = 1; i <= distance && lines[line + i * direction - 1]?.trim(); i++)
      numbers.push(line + i * direction);
  return numbers.sort((a, b) => Math.abs(a - line) - Math.abs(b - line));
}

/** The spots of one function share a heading and an excerpt. */
function format(
  rows: readonly Row[],
  files: ReadonlyMap<string, readonly string[]>,
  { terminal, pathOf }: CodeOptions,
): string {
  const isTogether = (a: Spot, b: Spot): boolean =>
    a === b || (a.path === b.path && a.fn === b.fn && a.fn !== '');
  const spots = [...new Set(rows.map(({ spot }) => spot))];
  return spots
    .flatMap((first) => {
      const group = spots.filter((spot) => isTogether(first, spot));
      if (group[0] !== first) return [];
      const numbers = rows.filter(({ spot }) => group.includes(spot)).map(({ line }) => line);
      const code = excerpt(
        files.get(first.path) ?? [],
        numbers,
        group.map(({ line }) => line),
      );
      return [
        paragraph(
          terminal,
          `${pathOf(first.path)}:${first.line}  ${terminal.colour.dim(plainText(first.fn))}`.trimEnd(),
          INDENT,
        ),
        ...(code === '' ? [] : frameLines(terminal, code)),
        ...group.flatMap(({ note }) =>
          note === '' ? [] : paragraph(terminal, terminal.colour.yellow(plainText(note)), INDENT + INDENT),
        ),
      ];
    })
    .join('\n');
}

/** Indents a code frame and cuts lines that are too long. */
export function frameLines(terminal: Terminal, frame: string): readonly string[] {
  return plainText(frame)
    .split('\n')
    .map((line) => truncated(terminal, INDENT + line))
    .map((line) => (line.startsWith(`${INDENT}▸`) ? terminal.colour.bold(line) : line));
}
