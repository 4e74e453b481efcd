/** Renders the calls of a check that simulates no nodes. */
import { abridged } from '../../plain-text.ts';
import { type Terminal, wrappedLines } from '../../terminal-text.ts';

const INDENT = '  ';
/** An argument can have thousands. The last call has the wrong value. */
const MAX_CHARACTERS = { earlier: 400, last: 1200 };

export function callLines(calls: readonly string[], terminal: Terminal): readonly string[] {
  return calls.flatMap((call, i) => {
    const text = abridged(call, MAX_CHARACTERS[i < calls.length - 1 ? 'earlier' : 'last']);
    const width = terminal.width - 2 * INDENT.length;
    const flat = text.replace(/[\n\t]/g, ' ');
    // A result that doesn't fit beside its call starts a row.
    const parts = flat.length > width ? flat.split(/ {2}(?=→ {2})/) : [flat];
    return parts
      .flatMap((part) => wrappedLines(part, width))
      .map((line, j) => INDENT.repeat(j === 0 ? 1 : 2) + line);
  });
}
