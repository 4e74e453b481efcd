/** The lines that reports mark. A wrong mark sends students to the wrong code, so each needs evidence. */
import type { CheckFailure, Result } from './schema.ts';

/** A line to look at. `note` gives the evidence in a sentence. */
export interface Mark {
  readonly path: string;
  readonly line: number;
  readonly fn: string;
  readonly note: string;
  /** The line was edited since the last check. */
  readonly isChanged?: boolean | undefined;
}

const MAX_MARKS = 2;

/** The most likely line comes first. `hints` are the slips that reading the code found. */
export function marksOf({ suspects = [] }: CheckFailure, _hints: Result['hints'] = []): readonly Mark[] {
  return suspects
    .slice(0, MAX_MARKS)
    .map(({ path, line, fn, reason }) => ({ path, line, fn, note: `This line ${reason}.` }));
}
