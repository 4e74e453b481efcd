import type { Structure } from 'harness/core';

/** The functions and methods of a submission. */
export type Outline = Structure['outline'];

/** The innermost function around a line. One that begins after `column` doesn't count. */
export function functionAt(
  {
    path,
    line,
    column = Infinity,
  }: { readonly path: string; readonly line: number; readonly column?: number },
  outline: Outline,
): Outline[number] | undefined {
  const hasBegun = (one: Outline[number]): boolean =>
    one.line < line || (one.line === line && !(one.column > column));
  return outline.findLast((one) => one.path === path && hasBegun(one) && line <= one.endLine);
}
