/** Law 15. */
import { expect } from 'vitest';
import type { Reach } from '../../laws/reach.ts';
import { isWaiting } from '../../laws/screen.ts';
import { STUDENTS } from '../../laws/terms.ts';
import { DAY } from '../../world.ts';
import type { Assistant } from '../assistant.ts';
import { datesOf, gradeOf, labPartOf, resultsSoFar } from '../truth.ts';
import { chancesIn, endsSoon } from './chances.ts';

const mailedSince = ({ cron }: Assistant, time: number): string =>
  cron
    .mailsSince(time)
    .map(({ errors }) => errors)
    .join('\n');

export function checkLastChancesAreMailed(assistant: Assistant, reach: Reach): void {
  for (const { who, last } of chancesIn(assistant).filter(endsSoon)) {
    expect(mailedSince(assistant, last - 3 * DAY), `the mails before ${who}'s last chance`).toMatch(
      new RegExp(`\\b${who}\\b`),
    );
    reach('mailed last chance');
  }
}

export function checkHoldsAreMailed(assistant: Assistant, reach: Reach): void {
  const { play, term } = assistant;
  const mails = mailedSince(assistant, Date.now() - 7 * DAY);
  for (const lab of term.labs.filter((one) => play.due[one] < Date.now()))
    for (const who of STUDENTS) {
      const causes = play
        .lab(who, lab)
        .open.split('; ')
        .filter((one) => one !== '' && !isWaiting(one));
      // Staff are asked about a branch only if the lab fails.
      const fails =
        datesOf(assistant, who, lab).due < Date.now() &&
        resultsSoFar(assistant, who).every(
          (results) => !gradeOf(term.rules, results).lines[term.labs.indexOf(lab)].passed,
        );
      const isOnBranch =
        fails && play.hasUnmergedWork(who, lab) && !play.repositoryOf({ who, lab }).isUnreachable;
      if (causes.length === 0 && !isOnBranch) continue;
      expect(mails, `the mails while ${who} is held back in ${lab}: ${causes}`).toMatch(
        new RegExp(`\\b(${who}|${play.ownerOf(who, lab)})\\b.*: .*${isOnBranch ? 'branch' : ''}`),
      );
      reach('mailed hold');
    }
}

export function checkLateFailuresAreConfirmed(assistant: Assistant, reach: Reach): void {
  const { play, term } = assistant;
  for (const who of STUDENTS.filter((one) => play.grade(one).letter !== '')) {
    const isLostToDays = resultsSoFar(assistant, who).every((results) => {
      const punctual = results.map((one) => ({ ...one, days: 0 }));
      return (
        !gradeOf(term.rules, results).passed &&
        labPartOf(assistant, who, gradeOf(term.rules, punctual).passed)
      );
    });
    if (!isLostToDays) continue;
    const isConfirmed = play.commands.some(
      ({ args }) => args[0] === 'confirm' && (args.includes(who) || args.includes(`@${who}`)),
    );
    expect(isConfirmed, `a person has confirmed that late days fail ${who}`).toBe(true);
    reach('confirmed failure');
  }
}
