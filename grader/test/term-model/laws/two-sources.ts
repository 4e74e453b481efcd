/** If Moodle's worksheet disagrees with the download or with our dates, each student gets the true grade or is held back. */
import { expect } from 'vitest';
import { type Play, played } from './play.ts';
import type { Reach } from './reach.ts';
import { type Mishap, STUDENTS, type Term, terms } from './terms.ts';

/** Cyd submits a day late, because only lateness reveals a time zone. */
export const moodleTerms = terms.map(
  (term): Term => ({
    ...term,
    platform: 'moodle',
    times: 'latest',
    events: [
      ...term.events.filter((one) => (one.kind === 'work' || one.kind === 'extension') && one.who !== 'cyd'),
      ...term.labs.map(
        (lab) => ({ kind: 'work', who: 'cyd', lab, day: 1, minute: 5, code: 4, form: 'loose' }) as const,
      ),
    ],
  }),
);

export async function twoSourcesAgree(term: Term, mishap: Mishap, reach: Reach) {
  const rowsOf = (play: Play) => term.labs.flatMap((lab) => STUDENTS.map((who) => play.lab(who, lab)));
  const truth = await played(term, rowsOf);
  const isZone = mishap.startsWith('zone');
  const gradeOf = ({ login, released, daysLate }) => ({ login, released, daysLate });
  await played({ ...term, mishap }, async (play) => {
    rowsOf(play).forEach((row, i) => {
      if (row.login === 'cyd') expect([row.released, row.open !== '']).toEqual(['', true]);
      else if (!isZone || row.open === '') expect(gradeOf(row)).toEqual(gradeOf(truth[i]));
    });
    if (mishap === 'download of one group') {
      expect(play.grade('cyd').letter).toBe('');
      Object.assign(play.term, { mishap: undefined });
      await play.finish();
      expect(rowsOf(play).map(gradeOf)).toEqual(truth.map(gradeOf));
    }
    if (!isZone) return;
    for (const lab of term.labs) {
      await play.run('enter', 'moodle-times', '--lab', lab.slice(3), '--by', 'ta');
      await play.deadline(lab);
    }
    expect(rowsOf(play).map(gradeOf)).toEqual(truth.map(gradeOf));
  });
  reach(mishap);
}
