/** Law 8. `Assistant.finish` has checked that the next steps end. */
import { expect } from 'vitest';
import type { Reach } from '../laws/reach.ts';
import { STUDENTS } from '../laws/terms.ts';
import { DAY, LAST_DAY } from '../world.ts';
import type { Assistant } from './assistant.ts';

export function checkPublished(assistant: Assistant) {
  const { play, term } = assistant;
  expect(assistant.report().isFinal, 'all grades are final').toBe(true);
  for (const who of STUDENTS)
    for (const lab of term.labs) {
      const { score, released, owner, passed } = play.lab(who, lab);
      expect(released, `${who}'s released score in ${lab}`).toBe(score);
      if (score === '') continue;
      const [page, scores] =
        term.platform === 'github'
          ? [
              play.repositoryOf({ who, lab }).pages.get(`${lab}.md`),
              play.repositoryOf({ who, lab: 'lab3' }).pages.get('scores.md'),
            ]
          : [`${lab}.md`, 'scores.md'].map((name) =>
              play.office.read(`feedback/${lab}/sources/${who}/${name}`),
            );
      const members = STUDENTS.map((one) => play.lab(one, lab)).filter((one) => one.owner === owner);
      if (members.every((one) => one.score === score && one.passed === passed))
        expect(page ?? '', `${who}'s page of ${lab}`).toContain(`**${Number(score)} of 100`);
      // On GitHub, only an individual lab has a place for personal pages.
      if (term.platform !== 'github' || term.labs.includes('lab3'))
        expect(scores ?? '', `${who}'s scores.md`).toMatch(
          new RegExp(`^\\| Lab ${lab.slice(3)} \\| ${Number(score)}\\b`, 'm'),
        );
    }
}

/** Feedback names hidden checks. The assistant never types `--early`, so no command makes a first release during the free slip days. */
export function checkNothingIsEarly({ play, term }: Assistant) {
  const lines = play.office.read('releases.jsonl').split('\n').filter(Boolean);
  for (const lab of term.labs) {
    const first = lines.map((line) => JSON.parse(line)).find((one) => one.lab === lab);
    if (first === undefined) continue;
    const { free, maxLateDays = free } = term.rules.slipDays;
    const freeUntil = Math.min(play.due[lab] + Math.min(free, maxLateDays) * DAY, LAST_DAY);
    expect(Date.parse(first.at), `the first release of ${lab}`).toBeGreaterThan(freeUntil);
  }
}

export function checkNoDecisions({ play, term, taken }: Assistant, reach: Reach) {
  expect(taken, 'decisions in an ordinary term').toEqual([]);
  if (play.works.some(({ day }) => day > 0)) reach('improvement on a slip day');
  expect(
    play.commands.filter(({ args }) => args[0] === 'complete'),
    'confirmations in an ordinary term',
  ).toEqual([]);
  if (term.platform !== 'github') reach('final download');
}
