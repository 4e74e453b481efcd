/** The lines that a write changed in a table or log. With them, it can be undone even if someone has edited other lines since. */
import * as z from 'zod';

/** Whole lines, with one character for each byte, so that any encoding stays as it is. */
export const ChangedLines = z.object({ removed: z.string(), added: z.string(), header: z.string() });
export type ChangedLines = z.infer<typeof ChangedLines>;

/** From the first line that differs to the last. Undefined if the file has no rows, or its columns changed. */
export function changedLines(
  path: string,
  before: Buffer | undefined,
  after: Buffer,
): ChangedLines | undefined {
  if (!/\.(csv|jsonl)$/.test(path)) return undefined;
  const next = linesOf(after);
  const header = path.endsWith('.csv') ? next.splice(0, 1).join('') : '';
  const old = before === undefined ? [] : linesOf(before);
  if (header !== '' && before !== undefined && old.shift() !== header) return undefined;
  let start = 0;
  while (start < old.length && old[start] === next[start]) start++;
  while (old.length > start && next.length > start && old.at(-1) === next.at(-1)) {
    old.pop();
    next.pop();
  }
  return { removed: old.slice(start).join(''), added: next.slice(start).join(''), header };
}

/** Undefined unless the file still has the same columns, and the added lines exactly once. */
export function withoutChange(current: Buffer, { removed, added, header }: ChangedLines): Buffer | undefined {
  const text = `\n${current.toString('latin1')}`;
  const start = text.indexOf(`\n${added}`);
  if (!added.endsWith('\n') || !text.startsWith(header, 1)) return undefined;
  if (start < 0 || start !== text.lastIndexOf(`\n${added}`)) return undefined;
  const rest = text.slice(start + 1 + added.length);
  // The last line of the earlier file may have had no line break.
  const restored = rest === '' ? removed : removed.replace(/[^\n]$/, '$&\n');
  return Buffer.from(text.slice(1, start + 1) + restored + rest, 'latin1');
}

function linesOf(content: Buffer): string[] {
  return content.toString('latin1').match(/[^\n]*\n|[^\n]+/g) ?? [];
}
