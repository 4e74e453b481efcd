/** What the page asks of the checker, and what it gets back. All values can be sent between workers. */
import type { Outcome, SourceFile } from 'harness/runtime';
import type { ExpectedCheck } from '../../course/catalogue.ts';
import type { PageData } from '../../feedback/viewer/failure-page/page-data.ts';
import type { Result } from '../../judging/result/schema.ts';

export interface CheckOptions {
  /** As after `--only`: a stage such as `stage2`, or a word of the checks to run. Without it, all checks run. */
  readonly only?: string | undefined;
}

export interface Checked {
  /** What `--check --json` prints. The `output` of a check is what the code printed in it. */
  readonly result: Result;
  /** The checks that fail now, and passed before the last edit. */
  readonly passedBefore: readonly string[];
  /** The run of `nextFailure(result)`. Code that is missing, or doesn't load, has none. */
  readonly page: PageData | undefined;
}

export type CheckerEvent =
  /** The checks and the compiler are still being downloaded. */
  | { readonly type: 'loading' }
  | { readonly type: 'planned'; readonly checks: number }
  | { readonly type: 'started'; readonly check: ExpectedCheck }
  | { readonly type: 'ended'; readonly check: ExpectedCheck; readonly verdict: Outcome['verdict'] }
  /** A remark for the user, which is not part of the result. */
  | { readonly type: 'note'; readonly text: string }
  /** The points are final, but the failure to fix next is not explained yet. */
  | { readonly type: 'scored'; readonly result: Result }
  /** The result can be shown. Only type warnings and hints may still be added. */
  | { readonly type: 'explained'; readonly checked: Checked };

/** A check that could not be made. The message is for the visitor, and says what to do. */
export class CheckerError extends Error {}

/**
 * One request runs at a time, and a new one stops the one before. A stopped request rejects at once, with the reason of its signal or
 * an `AbortError`. All other rejections are a `CheckerError`.
 */
export interface Checking {
  /** Resolves once the checker has loaded, or failed to, and has ended the request that waited for that. */
  readonly warmedUp: Promise<unknown>;
  /** `files` are all files of the lab, including the given ones. */
  check(
    files: readonly SourceFile[],
    options: CheckOptions,
    onEvent: (event: CheckerEvent) => void,
    signal: AbortSignal,
  ): Promise<Checked>;
  /**
   * A run of the files of the last result. `name` is that of a failure in `failuresInOrder(result)`, or the id of a check that passed.
   * Without a name, it is the first run that passes. Undefined if there is nothing to draw, as for a check that only calls methods.
   */
  runOf(name: string | undefined, signal: AbortSignal): Promise<PageData | undefined>;
}
