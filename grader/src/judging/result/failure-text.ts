/** How all reports describe a failed check. */
import { plainText } from '../../plain-text.ts';
import type { CheckFailure } from './schema.ts';

type Place = NonNullable<CheckFailure['place']>;

/** What went wrong, such as `the leader at the start: expected 2, was 1`. */
export function formatFailure({ kind, message, expected, received }: CheckFailure): string {
  const values =
    kind === 'expectation' && expected !== undefined ? `: expected ${expected}, was ${received}` : '';
  return plainText(message + values);
}

/** The step after which a safety guarantee is broken. Its trace ends there. */
export function harmOf({
  guarantee,
  run,
  history,
}: CheckFailure): { readonly step: number; readonly text: string } | undefined {
  const step = (run?.evidence?.steps.find(({ role }) => role === 'harm') ?? run?.trace?.steps.at(-1))?.step;
  // A history is wrong as a whole.
  return guarantee?.kind === 'safety' && history === undefined && step !== undefined
    ? { step, text: guarantee.text }
    : undefined;
}

/** Where the code threw, or requested the wrong effect, with its callers. */
export function placesOf({ place, run }: CheckFailure): readonly Place[] {
  return place === undefined ? (run?.firstViolation?.places ?? []) : [place];
}

/** The place to look at first. Without a better one, it is the function that the check called last. */
export function placeOf(failure: CheckFailure): Place | undefined {
  const [suspect] = failure.place === undefined ? (failure.suspects ?? []) : [];
  if (suspect !== undefined) return { path: suspect.path, line: suspect.line, column: 1, fn: suspect.fn };
  return placesOf(failure)[0] ?? failure.lastCall;
}
