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

/** At most one: the hint that the failure confirmed, a repair, or the place where a loop was stopped. */
export function marksOf(
  { suspects = [], place, cause }: CheckFailure,
  hints: Result['hints'] = [],
): readonly Mark[] {
  for (const { path, line, fn, reason, evidence, isChanged } of suspects) {
    const hint = hints.find((one) => one.evidence === 'ran' && one.path === path && one.line === line);
    if (hint === undefined && evidence === undefined) continue;
    const note = hint?.message ?? `${reason.charAt(0).toUpperCase()}${reason.slice(1)}.`;
    return [{ path, line, fn, note, ...(isChanged && { isChanged }) }];
  }
  if (place === undefined || cause !== 'loop') return [];
  return [{ path: place.path, line: place.line, fn: place.fn, note: 'The run was stopped at this line.' }];
}
