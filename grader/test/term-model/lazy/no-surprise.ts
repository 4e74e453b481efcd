/** Law 11. Deadlines are at night, work comes around noon, and students read their pages on the next morning. */
import { expect } from 'vitest';
import type { Reach } from '../laws/reach.ts';
import { timeIn } from '../laws/screen.ts';
import { type Login, STUDENTS, timeOf } from '../laws/terms.ts';
import type { LabId } from '../world.ts';
import type { Assistant } from './assistant.ts';
import { checkNamedCosts, checkPaidCost } from './named-costs.ts';
import { canPublish, personalPage, verdictOf } from './pages.ts';
import { datesOf, gradeOf, resultsSoFar, worksOf } from './truth.ts';

/** Returns the check for each morning of one term. */
export function noSurprise(reach: Reach): (assistant: Assistant) => void {
  const yesterday = new Map<Login, string>();
  return (assistant) => {
    const { play, term } = assistant;
    checkReaders(assistant);
    for (const who of term.isDiligent || term.hasCron ? STUDENTS : []) {
      if (!canPublish(play, who)) {
        yesterday.delete(who);
        continue;
      }
      const isFetched = (lab: LabId) => !play.repositoryOf({ who, lab }).isUnreachable;
      const labs = term.labs.filter((lab) => datesOf(assistant, who, lab).due < Date.now() && isFetched(lab));
      for (const lab of labs) checkVerdict(assistant, who, lab, reach);
      if (Date.now() > play.due.lab3) checkDeadlines(assistant, who);
      // All labs share the slip days, so a doubt about one is a doubt about each cost.
      const isClear = term.labs.every(
        (lab) => isFetched(lab) && (Date.now() < play.due[lab] || play.lab(who, lab).open === ''),
      );
      if (isClear) {
        for (const lab of labs)
          if (verdictOf(play, who, lab) === false) checkNamedCosts(assistant, who, lab, reach);
        checkPaidCost(assistant, who, yesterday.get(who) ?? '', reach);
      }
      yesterday.set(who, isClear ? personalPage(play, who) : '');
    }
  };
}

function checkReaders({ play }: Assistant): void {
  for (const { text, place, readers, isPublic } of play.world.written.splice(0)) {
    expect(isPublic, `${place} is public`).toBeFalsy();
    if (readers.length > 1 && !place.endsWith('rules.md'))
      expect(text, `${place}, which a group reads`).not.toMatch(/it costs|You have \d+ free|Your deadline/);
  }
}

function checkDeadlines(assistant: Assistant, who: Login): void {
  const [, list = ''] = personalPage(assistant.play, who).split('## Your deadlines');
  const { labs } = assistant.term;
  expect(
    list
      .match(/^- Lab \d: .*/gm)
      ?.slice(0, labs.length)
      .map(timeIn),
    `the deadlines that ${who} reads`,
  ).toEqual(labs.map((lab) => datesOf(assistant, who, lab).due));
}

function checkVerdict(assistant: Assistant, who: Login, lab: LabId, reach: Reach): void {
  const { play, term } = assistant;
  const { due, cutoff } = datesOf(assistant, who, lab);
  const times = worksOf(assistant, who, lab).map(timeOf);
  const since = Math.max(due, ...times.filter((at) => at <= Math.min(cutoff, Date.now())));
  const lastRun = play.commands.findLast(({ args }) => args[0] === 'deadline').at;
  const cause = since > due ? 'late push' : 'deadline';
  expect(lastRun, `a run within a day of ${who}'s ${cause} in ${lab}`).toBeGreaterThan(since);

  const read = verdictOf(play, who, lab);
  const { open, status } = play.lab(who, lab);
  if (open !== '' && !/^the resit runs until [^;]*$/.test(open)) {
    if (status === 'draft') expect(read, `the verdict of ${who}, who is held back in ${lab}`).toBeUndefined();
    reach('held back');
    return;
  }
  const verdicts = resultsSoFar(assistant, who).map(
    (results) => gradeOf(term.rules, results).lines[term.labs.indexOf(lab)].passed,
  );
  expect(verdicts, `what ${who} reads about ${lab} after her ${cause}`).toContain(read);
  reach(`${read ? 'passes' : 'fails'} after the ${cause}`);
}
