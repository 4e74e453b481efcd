/** Law 11. Deadlines are at night, work comes around noon, and students read their pages on the next morning. */
import { expect } from 'vitest';
import type { Reach } from '../laws/reach.ts';
import { type Login, STUDENTS, timeOf } from '../laws/terms.ts';
import type { LabId } from '../world.ts';
import type { Assistant } from './assistant.ts';
import { checkCosts } from './named-costs.ts';
import { verdictOf } from './pages.ts';
import { datesOf, gradeOf, resultsSoFar, worksOf } from './truth.ts';

export function checkNoSurprise(assistant: Assistant, reach: Reach): void {
  const { play, term } = assistant;
  if (!term.isDiligent) return;
  for (const who of STUDENTS)
    for (const lab of term.labs) {
      if (Date.now() < datesOf(assistant, who, lab).due || play.repositoryOf({ who, lab }).isUnreachable) continue;
      checkVerdict(assistant, who, lab, reach);
      checkCosts(assistant, who, lab, reach);
    }
}

export function checkVerdict(assistant: Assistant, who: Login, lab: LabId, reach: Reach): void {
  const { play, term } = assistant;
  const { due, cutoff } = datesOf(assistant, who, lab);
  const times = worksOf(assistant, who, lab).map(timeOf);
  const since = Math.max(due, ...times.filter((at) => at <= Math.min(cutoff, Date.now())));
  const lastRun = play.commands.findLast(({ args }) => args[0] === 'deadline').at;
  const cause = since > due ? 'late push' : 'deadline';
  expect(lastRun, `a run within a day of ${who}'s ${cause} in ${lab}`).toBeGreaterThan(since);

  const read = verdictOf(play, who, lab);
  const { open, status } = play.lab(who, lab);
  if (open !== '') {
    if (status === 'draft') expect(read, `the verdict of ${who}, who is held back in ${lab}`).toBeUndefined();
    return reach('held back');
  }
  const verdicts = resultsSoFar(assistant, who).map(
    (results) => gradeOf(term.rules, results).lines[term.labs.indexOf(lab)].passed,
  );
  expect(verdicts, `what ${who} reads about ${lab} after her ${cause}`).toContain(read);
  reach(`${read ? 'passes' : 'fails'} after the ${cause}`);
}
