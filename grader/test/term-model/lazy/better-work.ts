/** Law 9. */
import { expect } from 'vitest';
import type { Reach } from '../laws/reach.ts';
import { STUDENTS } from '../laws/terms.ts';
import { assisted } from './assistant.ts';
import { type LazyTerm, withoutChores } from './terms.ts';

/** For a version of the code, the one with the next higher points. */
const BETTER = { 5: 4, 4: 3, 3: 1 };

/** Staff take the first remedy, and look only at the end: what they happen to see or revoke in between could differ. */
export async function betterWorkNeverHurts(given: LazyTerm, choice: number, reach: Reach) {
  const term = {
    ...withoutChores(given),
    visits: [],
    picks: [0],
    events: given.events.filter(({ kind }) => kind !== 'points'),
  };
  const works = term.events.filter((one) => one.kind === 'work').filter(({ code }) => code in BETTER);
  if (works.length === 0) return;
  const work = works.at(-1 - (choice % works.length));
  const before = await assisted(term, ({ play }) => STUDENTS.map((who) => play.grade(who)));
  const events = term.events.map((one) => (one === work ? { ...work, code: BETTER[work.code] } : one));
  await assisted({ ...term, events }, ({ play }) => {
    for (const [i, who] of STUDENTS.entries()) {
      const [old, now] = [before[i], play.grade(who)];
      const gain =
        Number(now.labPart === 'passed') - Number(old.labPart === 'passed') ||
        Number(now.labGrade) - Number(old.labGrade);
      expect(gain, `${who}'s gain from more points for revision ${work.revision}`).toBeGreaterThanOrEqual(0);
      if (gain > 0) reach('better grade');
    }
  });
}
