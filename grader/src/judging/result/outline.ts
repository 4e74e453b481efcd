import type { Structure } from 'harness/runtime';

/** The functions and methods of a submission. */
export type Outline = Structure['outline'];

/** The innermost function around a line. */
export function functionAt(
  { path, line }: { readonly path: string; readonly line: number },
  outline: Outline,
): Outline[number] | undefined {
  return outline.findLast((one) => one.path === path && one.line <= line && line <= one.endLine);
}
