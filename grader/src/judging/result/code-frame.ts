/** Longer lines are shortened. */
const MAX_WIDTH = 160;
const MAX_BLOCK_LINES = 16;

/**
 * The code at a line (1-based), with its neighbors. If the line opens a block, such as a function, all of a short block. With
 * `column`, a marker shows the position below the line.
 */
export function codeFrame(text: string, line: number, column?: number): string {
  const lines = text.split(/\r?\n/);
  const block = endOfBlock(lines, line);
  const first = Math.max(1, block === undefined || column !== undefined ? line - 1 : line);
  const last = column === undefined ? (block ?? line + 1) : line + 1;
  // A long line is shown around the position.
  const from = Math.max(0, (column ?? 1) - 1 - MAX_WIDTH / 2);
  const shown = lines.slice(first - 1, last).map((whole) => whole.slice(from, from + MAX_WIDTH));
  const indent = Math.min(...shown.filter((code) => code.trim() !== '').map((code) => code.search(/\S/)));
  const width = String(last).length;
  return shown
    .flatMap((code, i) => {
      const number = first + i;
      const row = `${number === line ? '▸' : ' '} ${String(number).padStart(width)} │ ${code.slice(indent)}`;
      if (number !== line || column === undefined) return [row.trimEnd()];
      const before = code.slice(indent, column - 1 - from).replace(/\S/g, ' ');
      return [row.trimEnd(), `  ${' '.repeat(width)} │ ${before}^`];
    })
    .join('\n');
}

/** The lines of a file with these numbers (1-based), in order. Numbers that it doesn't have are skipped. */
export function excerpt(
  lines: readonly string[],
  numbers: readonly number[],
  marked: readonly number[],
): string {
  const shown = numbers
    .filter((number) => lines[number - 1] !== undefined)
    .sort((a, b) => a - b)
    .map((number) => ({
      number,
      code: (lines[number - 1] ?? '').slice(0, MAX_WIDTH).replaceAll('\t', '  '),
    }));
  const indent = Math.min(...shown.map(({ code }) => code.search(/\S/)).filter((column) => column >= 0));
  const width = String(shown.at(-1)?.number).length;
  return shown
    .map(({ number, code }) =>
      `${marked.includes(number) ? '▸' : ' '} ${String(number).padStart(width)} │ ${code.slice(indent)}`.trimEnd(),
    )
    .join('\n');
}

/** The last line to show of the block that a line opens, if it opens one. */
function endOfBlock(lines: readonly string[], line: number): number | undefined {
  const opening = lines[line - 1] ?? '';
  if (!opening.trimEnd().endsWith('{')) return undefined;
  const end = `${' '.repeat(Math.max(0, opening.search(/\S/)))}}`;
  const rest = lines.slice(line, line + MAX_BLOCK_LINES - 1);
  const index = rest.findIndex((code) => code.startsWith(end));
  return line + (index < 0 ? rest.length : index + 1);
}
