/** Law 14. Law 11 compares her deadlines, verdicts and costs with the world, each morning. */
import { expect } from 'vitest';
import { cellsOn } from '../../../platforms/feedback/named-cost.ts';
import type { Reach } from '../../laws/reach.ts';
import { timeIn } from '../../laws/screen.ts';
import { STUDENTS } from '../../laws/terms.ts';
import { DAY, LAST_DAY, localTime } from '../../world.ts';
import type { Assistant } from '../assistant.ts';
import { canPublish, labPage, noticeIn, personalPage } from '../pages.ts';
import { chancesIn } from './chances.ts';

export function checkNoPastOffers({ play }: Assistant): void {
  for (const who of STUDENTS.filter((one) => canPublish(play, one)))
    for (const offer of personalPage(play, who).match(
      /(A repair by|You can [^.]* until|you have until) [^.]*/g,
    ) ?? [])
      expect(timeIn(offer), `${who} reads "${offer}"`).toBeGreaterThan(Date.now());
}

export function checkNeededPoints(assistant: Assistant, reach: Reach): void {
  const { play } = assistant;
  for (const { who, lab, last, passes } of chancesIn(assistant)) {
    const notice = noticeIn(personalPage(play, who), lab);
    if (last < Date.now()) {
      expect(notice, `${who}'s page after her last chance`).toMatch(/is over|ended|no longer|isn't accepted/);
      reach('time is over');
      continue;
    }
    for (let at = Date.now(); at < last; at += DAY) {
      const [, own, others = 100] = cellsOn(notice, localTime(at))?.map(Number) ?? [];
      const read = `the points that ${who} reads for ${localTime(at)}:\n${notice}`;
      expect(own > 0 && passes(at, own, others), `passing with ${read}`).toBe(true);
      expect(passes(at, own - 1, others - 1), `passing with less than ${read}`).toBe(false);
      reach('needed points');
    }
  }
}

export function checkGroupPages({ play, term }: Assistant): void {
  for (const who of term.labs.includes('lab4') ? STUDENTS : []) {
    const page = labPage(play, who, 'lab4');
    if (page !== '') expect(page, `the page of ${who}'s group`).toContain('scores.md');
    const isFetched = !play.repositoryOf({ who, lab: 'lab4' }).isUnreachable;
    const canMerge = play.due.lab4 < Date.now() && Date.now() < LAST_DAY;
    if (canPublish(play, who) && isFetched && canMerge && play.hasUnmergedWork(who, 'lab4'))
      expect(page, `the page of ${who}'s group, whose work is on a branch`).toMatch(/merge/i);
  }
}
