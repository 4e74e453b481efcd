/** Renders the chain of a failure: lines of code with their values, under a sentence for each step. */
import type { Chain } from 'harness/trace';
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { abridged, paragraph, type Terminal } from '../../terminal-text.ts';

type Line = Chain[number]['lines'][number];

const INDENT = '  ';
const GAP = 2;
const MIN_CODE = 24;
const MAX_WRAPPED = 4;

/** Shows the `count` lines with the lowest ranks. */
export function chainLines(
  chain: Chain,
  terminal: Terminal,
  count: number,
  pathOf: (path: string) => string = String,
): readonly string[] {
  if (count === 0) return [];
  const isShown = ({ rank }: Line): boolean => rank < count;
  const placeOf = ({ line }: Line): string => String(line);
  const places = chain.flatMap(({ lines }) => lines.filter(isShown).map(placeOf));
  const width = INDENT.length + 1 + Math.max(0, ...places.map((place) => stringWidth(place)));
  const { dim, cyan } = terminal.colour;
  const room = Math.max(MIN_CODE, terminal.width - width - ' │ '.length);
  const rowsOf = (line: Line): readonly string[] => {
    const code = wrapAnsi(line.code.replaceAll('\t', ' '), room, { hard: true }).split('\n');
    const text = line.values.join(', ');
    const spare = room - stringWidth(code.at(-1) ?? '') - stringWidth(text);
    const below = abridged(text, room, MAX_WRAPPED).map(
      (one) => ' '.repeat(room - stringWidth(one)) + cyan(one),
    );
    const beside =
      text === '' ? code : code.with(-1, code.at(-1) + ' '.repeat(Math.max(0, spare)) + cyan(text));
    return (text === '' || spare >= GAP ? beside : [...code, ...below]).map(
      (row, i) => dim(`${(i === 0 ? placeOf(line) : '').padStart(width)} ${i === 0 ? '│' : ' '} `) + row,
    );
  };
  let lastPath = '';
  const withPath = (line: Line): readonly string[] => {
    const heading = line.path === lastPath ? [] : [`${INDENT}${pathOf(line.path)}:${line.line}`];
    lastPath = line.path;
    return [...heading, ...rowsOf(line)];
  };
  return chain.flatMap(({ text, lines }) =>
    lines.length > 0 && !lines.some(isShown)
      ? []
      : [paragraph(terminal, text, INDENT), ...lines.filter(isShown).flatMap(withPath)],
  );
}
