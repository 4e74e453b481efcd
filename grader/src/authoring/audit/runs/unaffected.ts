/** A check that calls no changed function runs exactly as it does with the reference, so it needn't run again. */
import { type Bundles, changedFunctions, hasFinding, type Outcome } from 'harness/runtime';
import type { Lab } from '../../../course/catalogue.ts';
import { modeOf } from '../../../course/mode-of.ts';
import type { Outcomes } from './judge-many.ts';

/** Returns a function that finds the checks that a changed reference passes for this reason. `reference` was judged with `listsCalls`. */
export function unaffectedChecks(
  lab: Lab,
  reference: { readonly bundles: Bundles; readonly outcomes: Outcomes },
): (bundles: Bundles) => Outcomes {
  const modes = [...reference.bundles].map(([mode, { code }]) => ({
    mode,
    compare: changedFunctions(code),
    clean: [...reference.outcomes.values()].filter((one) => modeOf(lab, one.id) === mode && isClean(one)),
  }));
  return (bundles) => {
    const outcomes = modes.flatMap(({ mode, compare, clean }) => {
      const bundle = bundles.get(mode);
      const changed = bundle && compare(bundle.code);
      return clean.filter(({ calls }) => calls && changed?.every((site) => !calls.includes(site)));
    });
    return new Map(outcomes.map((outcome) => [outcome.id, outcome]));
  };
}

function isClean(outcome: Outcome): boolean {
  return outcome.verdict === 'pass' && !hasFinding(outcome, 'wrong-step');
}
