/** Chooses the implementations and styles that the law is tested on. */
import fc from 'fast-check';
import { type Implementation, implementations } from '../../src/authoring/audit/runs/implementations.ts';
import type { Lab } from '../../src/course/catalogue.ts';
import { STYLES, type Style } from './restyle.ts';

export interface Sample {
  readonly original: Implementation;
  readonly styles: readonly Style[];
}

/** The reference comes first. */
export function correctSolutions(lab: Lab): Implementation[] {
  return implementations(lab).filter(({ kind }) => kind === 'reference' || kind === 'variant');
}

/** The unsafe mutants. Lab 3 has none, so there it returns those that are limited because they are stuck. */
export function limitedMutants(lab: Lab): Implementation[] {
  const wanted = lab.manifest.id === 'lab3' ? 'stuck' : 'unsafe';
  return implementations(lab).filter((one) => one.kind === 'mutant' && one.class === wanted && !one.isMissed);
}

/** Draws `count` different combinations of styles. The implementations take turns, in a drawn order. */
export function drawSamples(from: Implementation[], count: number, seed: number): Sample[] {
  const orders = fc.shuffledSubarray(from, { minLength: from.length });
  // `sentinel` alone would leave some solutions unchanged.
  const combination = fc.subarray(STYLES, { minLength: 2 });
  const lists = fc.uniqueArray(combination, { minLength: count, maxLength: count, selector: String });
  const [[order, list]] = fc.sample(fc.tuple(orders, lists), { seed, numRuns: 1, unbiased: true });
  return list.map((styles, i) => ({ original: order[i % order.length], styles }));
}
