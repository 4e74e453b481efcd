import type { Outcome } from 'harness/runtime';
import type { ExpectedCheck } from '../course/catalogue.ts';
import type { Result } from './result/schema.ts';

/** The progress of the checks of a submission. */
export type Progress =
  | { readonly type: 'planned'; readonly checks: number }
  /** The points are final, but the failure to fix next is not explained yet. */
  | { readonly type: 'scored'; readonly result: Result }
  /** The first stage that fails so far, such as `stage 2`. */
  | { readonly type: 'failing'; readonly stage: string }
  | { readonly type: 'started'; readonly check: ExpectedCheck }
  | {
      /** `repeated`: the run of the option `first`. */
      readonly type: 'ended' | 'repeated';
      readonly check: ExpectedCheck;
      readonly outcome: Outcome;
    };

/** Holds back all progress until structure and types have been checked. */
export class Gate {
  readonly #held: Progress[] = [];
  readonly #onProgress: (progress: Progress) => void;
  #open = false;

  constructor(onProgress: (progress: Progress) => void) {
    this.#onProgress = onProgress;
  }

  tell(progress: Progress): void {
    if (this.#open) this.#onProgress(progress);
    else this.#held.push(progress);
  }

  /** Discards the held progress, because the checks run again. */
  clear(): void {
    this.#held.length = 0;
  }

  open(): void {
    this.#open = true;
    for (const progress of this.#held) this.#onProgress(progress);
  }
}
