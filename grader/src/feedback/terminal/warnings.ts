/** Which warnings a screen explains. A type error is often the cause of a failure, so the student sees one beside it. */
import type { CheckFailure, Result } from '../../judging/result/schema.ts';
import { likelyCauses } from '../explanation/likely-causes.ts';
import { type ProblemOptions, warningBlock, warningList } from './problem-block.ts';

interface WarningBlocks {
  /** A line for each warning that isn't explained. It stands above the failure. */
  readonly listed: string;
  /** These stand below the failure. */
  readonly explained: readonly string[];
}

/** Explains one warning: the likeliest cause of the `failure` on the screen. Errors that block checks take its place. */
export function warningBlocks(
  { warnings = [], problems }: Result,
  failure: CheckFailure | undefined,
  options: ProblemOptions,
): WarningBlocks {
  const sorted = likelyCauses(warnings, failure);
  if (options.verbose) {
    const all = [...new Set([...sorted, ...warnings])];
    return { listed: '', explained: all.map((warning) => warningBlock(warning, false, options)) };
  }
  const explained = sorted.slice(0, problems.length === 0 ? 1 : 0);
  return {
    listed: warningList(sorted.slice(explained.length), options),
    explained: explained.map((warning) => warningBlock(warning, failure !== undefined, options)),
  };
}
