/** Which checks have their prints above the result. All checks of a stage together would print thousands of lines. */
import type { Lab } from '../../course/catalogue.ts';
import { currentFinding } from '../../feedback/terminal/findings.ts';
import { chooseChecks } from '../../judging/plan/choose-checks.ts';
import type { CheckResult, Result } from '../../judging/result/schema.ts';

/** The one check that `--only` names. An id counts even if it is also part of other ids. */
export function namedCheck(lab: Lab, only: string | undefined): string | undefined {
  if (only === undefined) return undefined;
  const chosen = chooseChecks(lab, only);
  return chosen.find(({ id }) => chosen.length === 1 || id === only.toLowerCase())?.id;
}

/** Without `--verbose`: the named check, and the failed one that the result explains. */
export function printingChecks(result: Result, named: string | undefined): readonly CheckResult[] {
  const explained = currentFinding(result)?.check.id;
  return result.checks.filter(({ id, verdict }) => id === named || (id === explained && verdict !== 'pass'));
}
