/** Renders the student's code behind a failure: a few lines with their values, from at most three places. */
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { abridged, plainText } from '../../plain-text.ts';
import { paragraph, type Terminal, wrappedLines } from '../../terminal-text.ts';
import { captionOf, lineLabel } from '../explanation/excerpt-labels.ts';
import type { Explanation } from '../explanation/explanation.ts';

export interface TextOptions {
  readonly terminal: Terminal;
  /** Returns a path that students can open, for a path in the submission. */
  readonly pathOf?: ((path: string) => string) | undefined;
  /** Where the handout has the hints for the failure's stage. */
  readonly hints?: string | undefined;
  /** Returns the text of a student's file, if its code should be shown. */
  readonly source?: ((path: string) => string | undefined) | undefined;
}

type Place = Explanation['chain'][number];
type Line = Place['lines'][number];
type Mark = Explanation['marks'][number];

const INDENT = '  ';
const GAP = 3;
const MIN_CODE = 20;
const MAX_PLACES = 3;
const MAX_VALUE_CHARACTERS = 300;

/** A paragraph for each place. The one that matters most comes last, next to the sentence. */
export function excerptText(
  { chain, marks: [mark] }: Pick<Explanation, 'chain' | 'marks'>,
  options: TextOptions,
): string[] {
  if (mark === undefined)
    return chain
      .slice(0, MAX_PLACES)
      .reverse()
      .map((place) => placeText(place, mark, options));
  // A mark has better evidence than any other place.
  const isOwn = (line: Line): boolean => isAt(line, mark) && (line.fn === undefined || line.rank === 0);
  const around = chain.find(({ lines }) => lines.some(isOwn));
  return [placeText(around ?? placeOf(mark, options), mark, options)];
}

function isAt({ path, line }: Line, mark: Mark | undefined): boolean {
  return path === mark?.path && line === mark.line;
}

function placeOf({ path, line, fn }: Mark, { source }: TextOptions): Place {
  const code = plainText(source?.(path)?.split(/\r?\n/)[line - 1]?.trim() ?? '');
  return { text: fn && `in ${fn}`, lines: [{ path, line, code, values: [], rank: 0 }] };
}

function placeText(
  place: Place,
  mark: Mark | undefined,
  { terminal, pathOf = plainText }: TextOptions,
): string {
  const { dim, yellow } = terminal.colour;
  const main = mark ?? place.lines.toSorted((a, b) => a.rank - b.rank)[0];
  if (main === undefined) return paragraph(terminal, place.text, INDENT);
  const location = `${INDENT}${pathOf(main.path)}:${main.line}`;
  const heading = location + dim(place.text && `, ${captionOf(place)}`);
  // In a stored result, a place can have lines of several files.
  const lines = place.lines.filter(({ path, code, fn }) => (fn || path === main.path) && code !== '');
  return [
    // A path that we wrap can't be clicked.
    ...(stringWidth(heading) <= terminal.width
      ? [heading]
      : [dim(paragraph(terminal, captionOf(place), INDENT)), location]),
    ...codeRows(lines, main.path, mark, terminal),
    ...(mark ? [yellow(paragraph(terminal, mark.note, INDENT))] : []),
  ].join('\n');
}

/** The values line up beside the code, or stand below a line that leaves no room. */
function codeRows(
  lines: readonly Line[],
  path: string,
  mark: Mark | undefined,
  { width, colour }: Terminal,
): string[] {
  const labelOf = (line: Line): string => lineLabel(line, path);
  const labelWidth = Math.max(0, ...lines.map((line) => labelOf(line).length));
  const blank = ' '.repeat(INDENT.length + labelWidth + ' │ '.length);
  const room = Math.max(MIN_CODE, width - blank.length);
  const wrap = ({ code }: Line): string[] =>
    wrapAnsi(code.replaceAll('\t', INDENT), room, { hard: true, trim: false }).split('\n');
  const column = Math.max(...lines.flatMap(wrap).map((row) => stringWidth(row))) + GAP;
  return lines.flatMap((line) => {
    const rows = wrap(line);
    const values = abridged(line.values.join(', '), MAX_VALUE_CHARACTERS);
    const startOf = (text: string): number => Math.min(column, room - stringWidth(text));
    const gap = startOf(values) - stringWidth(rows.at(-1) ?? '');
    if (values !== '' && gap >= GAP) rows.push(rows.pop() + ' '.repeat(gap) + colour.cyan(values));
    else if (values !== '')
      rows.push(...wrappedLines(values, room).map((row) => ' '.repeat(startOf(row)) + colour.cyan(row)));
    const gutter =
      (isAt(line, mark) ? '▸ ' : INDENT) + colour.dim(`${labelOf(line).padStart(labelWidth)} │ `);
    return rows.map((row, i) => ((i === 0 ? gutter : blank) + row).trimEnd());
  });
}
