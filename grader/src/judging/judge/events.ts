/** What a check tells its caller on the way. Nothing in `judging/` prints. */
import type { Outcome } from 'harness/runtime';
import type { ExpectedCheck } from '../../course/catalogue.ts';
import type { Code } from '../load/load.ts';
import type { Result } from '../result/schema.ts';

export type Progress =
  | { readonly type: 'planned'; readonly checks: number }
  | { readonly type: 'started'; readonly check: ExpectedCheck }
  | { readonly type: 'ended'; readonly check: ExpectedCheck; readonly outcome: Outcome }
  /** The verdict on the saved failure that was repeated before all checks. */
  | { readonly type: 'repeated'; readonly check: ExpectedCheck; readonly outcome: Outcome }
  /** The first stage that fails so far, such as `stage 2`. */
  | { readonly type: 'failing'; readonly stage: string }
  /** The points are final, but the failure to fix next is not explained yet. */
  | { readonly type: 'scored'; readonly result: Result };

export type CheckEvent =
  | Progress
  /** The structure is checked. This comes before the progress of any single check. */
  | { readonly type: 'loaded'; readonly code: Code }
  /** A remark for the user, which is not part of the result. */
  | { readonly type: 'note'; readonly text: string };

/** Whoever waits for a check. */
export interface Listener {
  readonly report: (event: CheckEvent) => void;
  /** Stops the check, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}
