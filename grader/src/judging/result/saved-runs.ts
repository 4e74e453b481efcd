/** A saved failure has two runs: the original one that the check drew, and the shrunk one that the report showed. */
import { choicesAlong, type Replay } from 'harness/core';
import type { ExpectedCheck } from '../../course/catalogue.ts';
import type { SavedFailure } from './failure-record.ts';

/** The run that the report of a saved failure showed, if it can be repeated on its own. */
export function shownReplay(
  { failure }: SavedFailure,
  kind: ExpectedCheck['kind'] | undefined,
): Replay | undefined {
  const { replay, run, guarantee } = failure;
  const whole = { values: [], lost: [], stopAtViolation: false };
  if (replay !== undefined || kind === 'property') return replay;
  if (kind !== 'exploration') return whole;
  // Other failures of a search don't show in their trace. It lacks a step that threw.
  const isShown =
    failure.kind === 'property' && (guarantee?.kind === 'safety' || run?.firstViolation !== undefined);
  return isShown && run?.trace !== undefined ? { ...whole, path: choicesAlong(run.trace) } : undefined;
}

/**
 * A saved failure with the original run instead of the shrunk one. Scripted checks always run the same way,
 * so they need no values.
 */
export function asDrawn<T extends Pick<SavedFailure, 'failure'>>(saved: T): T {
  const { replay, ...failure } = saved.failure;
  if (replay === undefined || replay.path !== undefined) return saved;
  const values = replay.drawn ?? replay.values;
  if (values.length === 0) return { ...saved, failure };
  return { ...saved, failure: { ...failure, replay: { values, lost: [], stopAtViolation: false } } };
}
