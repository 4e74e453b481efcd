/** Finds the checks that `--only` or a saved failure names. */

import { commandLine } from '#host';
import type { ExpectedCheck, JudgedLab } from '../../course/catalogue.ts';
import { successorOf } from '../../files/formats/replaced-checks.ts';
import { UsageError } from '../../usage-error.ts';
import type { SavedFailure } from '../result/failure-record.ts';

type Stage = NonNullable<JudgedLab['manifest']['stages']>[number];

/** The checks that `--only` selects, or all of them. Throws `UsageError` if it selects none. */
export function chooseChecks(lab: JudgedLab, only: string | undefined): readonly ExpectedCheck[] {
  if (only === undefined) return lab.expected;
  const wanted = only.toLowerCase();
  // The text must start a word: `tp-` doesn't select `http-counter`.
  const splitsWord = (before: string) => /[a-z0-9]{2}$/.test(before + wanted.charAt(0));
  const matches = (text: string) => !text.toLowerCase().split(wanted).slice(0, -1).every(splitsWord);
  const stage = stageNamed(lab, only);
  const chosen = lab.expected.filter((check) =>
    stage === undefined ? [check.id, check.title, check.part].some(matches) : check.stage === stage.id,
  );
  if (chosen.length > 0) return chosen;
  const list = lab.expected.map((check) => check.id).join('\n  ');
  throw new UsageError(`--only ${only} matches no check of this lab. The checks are:\n  ${list}`);
}

/** The stage that `--only` names, as in `stage2`. */
export function stageNamed({ manifest }: JudgedLab, only: string | undefined): Stage | undefined {
  return manifest.stages?.find((_, index) => only?.toLowerCase() === `stage${index + 1}`);
}

/** If another check has replaced that of a saved failure, the failure becomes an outdated one of that check, which then runs whole. */
export function withCurrentCheck({ expected }: JudgedLab, saved: SavedFailure): SavedFailure {
  const has = (check: string): boolean => expected.some(({ id }) => id === check);
  const successor = successorOf(saved.lab, saved.check);
  if (has(saved.check) || successor === undefined || !has(successor)) return saved;
  const { replay: _, ...failure } = saved.failure;
  return { ...saved, check: successor, failure, isOutdated: true };
}

/** The check that found a saved failure. Throws `UsageError` if this lab doesn't have it. */
export function checkOfFailure(
  { manifest, expected }: JudgedLab,
  { lab, check }: SavedFailure,
): ExpectedCheck {
  if (lab !== manifest.id)
    throw new UsageError(`This is a failure of ${lab}. Repeat it with:  ${commandLine(lab, '--replay')} …`);
  const found = expected.find(({ id }) => id === check);
  if (found === undefined)
    throw new UsageError(`This is a failure of the check ${check}, which is not in this repository.`);
  return found;
}
