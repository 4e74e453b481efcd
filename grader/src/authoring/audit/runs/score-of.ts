import type { Outcome } from 'harness/runtime';
import type { Lab } from '../../../course/catalogue.ts';
import { reportOutcome } from '../../../judging/load/locate.ts';
import { type Score, score } from '../../../judging/points/score.ts';

/** The score in a course with the safety limit. A check without an outcome earns nothing. */
export function scoreOf(lab: Lab, outcomes: Iterable<Outcome>, passAbove: number): Score {
  const findings = {
    outcomes: [...outcomes].map((outcome) => reportOutcome(outcome)),
    declared: lab.expected.map(({ id }) => id),
  };
  return score(lab, lab.expected, findings, { passAbove, safetyLimit: true });
}
