import type { Lab } from '../../course/catalogue.ts';
import type { Findings } from '../hints/find-hints.ts';
import type { CheckEvent, Listener } from '../judge/events.ts';
import type { Code } from '../load/load.ts';
import { findWarnings, type TypeCheck, type Warnings } from '../load/warnings.ts';
import type { ExplainPlan } from '../plan/plan.ts';
import { searchHints } from './with-hints.ts';

/**
 * Reads the code while the judges run it, because this process has little else to do then. It looks for type errors once the code is
 * loaded, and for hints once a check fails.
 */
export class Review {
  readonly #lab: Lab;
  readonly #followsFailure: boolean;
  readonly #findTypeErrors: TypeCheck;
  readonly #stop = new AbortController();
  #started: { readonly code: Code; readonly warnings: Promise<Warnings> } | undefined;
  #hints: Promise<Findings> | undefined;

  constructor(lab: Lab, { followsFailure }: ExplainPlan, findTypeErrors: TypeCheck) {
    this.#findTypeErrors = findTypeErrors;
    this.#lab = lab;
    this.#followsFailure = followsFailure;
  }

  /** Returns a listener that passes each event to `listener`, and to this review. */
  joining(listener: Listener): Listener {
    const report = (event: CheckEvent): void => {
      listener.report(event);
      this.#take(event);
    };
    return { ...listener, report };
  }

  warnings(): Promise<Warnings> {
    if (this.#started === undefined) throw new Error('the code is not loaded yet');
    return this.#started.warnings;
  }

  /** The search for hints, if a failing check has started it. */
  get earlyHints(): Promise<Findings> | undefined {
    return this.#hints;
  }

  stop(): void {
    this.#stop.abort();
  }

  #take(event: CheckEvent): void {
    if (event.type === 'loaded') {
      const { code } = event;
      const warnings = awaitedLater(
        findWarnings(code.files, this.#lab, code, this.#findTypeErrors, this.#stop.signal),
      );
      this.#started = { code, warnings };
    } else if (
      event.type === 'failing' &&
      this.#followsFailure &&
      this.#started?.code.problems.length === 0
    ) {
      const { files } = this.#started.code;
      this.#hints ??= awaitedLater(
        this.warnings().then(({ warnings }) => searchHints(files, this.#lab, warnings)),
      );
    }
  }
}

/** Keeps a rejection from ending the process before the promise is awaited. */
function awaitedLater<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => {});
  return promise;
}
