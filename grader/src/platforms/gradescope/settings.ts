import type { Lab } from '../../course/catalogue.ts';
import type { Terms } from '../../term/grading/official-result.ts';

export const SETTINGS_FILE = 'autograder.json';

/** One grading of a submission. */
export interface Round {
  readonly lab: Lab;
  readonly seeds: readonly number[];
}

/** Written and read by the same build, because the zip contains the tool. Only root can read it. */
export interface Settings {
  readonly terms: Omit<Terms, 'sandbox' | 'seeds'>;
  /** Checks are stopped after this time. */
  readonly maxMs: number;
  /** Everything that students see at once comes from this round, whose processes know no secrets. */
  readonly open: Round;
  /** All checks, if staff asked for the hidden ones. */
  readonly full?: Round | undefined;
}
