/** An upload that appears after the last download changes no score until they give its time. */
import { expect } from 'vitest';
import { played } from './play.ts';
import type { Reach } from './reach.ts';
import { STUDENTS, type Term, terms, type Work } from './terms.ts';

const punctual = (who: Work['who'], minute: number, code: number): Work => ({
  ...{ kind: 'work', who, lab: 'lab3', form: 'loose' },
  ...{ day: -1, minute, code },
});

export const canvasTerms = terms
  .filter(({ labs }) => labs.includes('lab3'))
  .map(
    (term): Term => ({
      ...term,
      platform: 'canvas',
      times: 'none',
      events: [
        ...term.events.filter((one) => one.kind === 'work' && one.lab === 'lab3' && one.who !== 'cyd'),
        punctual('ann', 1, 2),
      ],
    }),
  );

export function laterUploadIsAsked(term: Term, hadUpload: boolean, reach: Reach) {
  const events = hadUpload ? [...term.events, punctual('cyd', 2, 1)] : term.events;
  return played({ ...term, events }, async (play) => {
    const scores = () => STUDENTS.map((who) => play.lab(who, 'lab3').released);
    const before = scores();
    expect(play.lab('cyd', 'lab3').open).toBe('');
    // Cyd has a due date of her own in Canvas, so her upload isn't marked as late.
    play.works.push(punctual('cyd', 3, 4));
    await play.finish();
    expect([scores(), play.grade('cyd').letter]).toEqual([before, '']);
    expect(play.lab('cyd', 'lab3').open).toContain('time');
    reach(hadUpload ? 'changed upload' : 'new upload');
  });
}
