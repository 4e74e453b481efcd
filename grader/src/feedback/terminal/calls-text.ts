/** Renders the calls of a check that simulates no nodes. */
import { counted } from '../../plain-text.ts';
import { abridged, type Terminal } from '../../terminal-text.ts';

const INDENT = '  ';
const MAX_CALLS = 12;
const MAX_CALL_LINES = 4;

/** The first calls make the objects, and the last ones fail. `lines` is the limit for one call. */
export function callLines(
  calls: readonly string[],
  terminal: Terminal,
  { rows, lines }: { readonly rows: number; readonly lines: number },
): readonly string[] {
  if (rows === 0) return [];
  const count = Math.min(rows, MAX_CALLS);
  const omittedCount = calls.length - count;
  const shown =
    omittedCount > 1
      ? calls.toSpliced(Math.floor(count / 3), omittedCount, `… ${counted(omittedCount, 'more line')} …`)
      : calls;
  return shown.flatMap((call, i) => {
    // The last call has the wrong value.
    const maxLines = i < shown.length - 1 ? Math.min(lines, MAX_CALL_LINES) : lines;
    return abridged(call.replace(/[\n\t]/g, ' '), terminal.width - 2 * INDENT.length, maxLines).map(
      (line, j) => INDENT.repeat(j === 0 ? 1 : 2) + line,
    );
  });
}
