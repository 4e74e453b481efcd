import { expect } from 'vitest';
import { verdictOf, personalPage } from './pages.ts';
import { DAY } from '../world.ts';
import { datesOf, gradeOf, resultsSoFar } from './truth.ts';
export function checkCosts(a, who, lab, reach) {
  const { due, cutoff } = datesOf(a, who, lab);
  if (!a.term.labs.includes('lab3') || verdictOf(a.play, who, lab) !== false || Date.now() > cutoff) return;
  if (resultsSoFar(a, who).every((r) => gradeOf(a.term.rules, r.with(a.term.labs.indexOf(lab), {work: undefined, points: 100, days: Math.ceil((Date.now()-due)/DAY)})).passed))
    expect(personalPage(a.play, who), 'the cost of a repair').toMatch(/cost/);
}
