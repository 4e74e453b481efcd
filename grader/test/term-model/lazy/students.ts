/** Students who act on what their pages say. */
import type { Play } from '../laws/play.ts';
import { type Event, type Login, timed } from '../laws/terms.ts';
import { DAY, MINUTE } from '../world.ts';
import { labPage, verdictOf } from './pages.ts';

/** Once for each lab, a student repairs a failure, or asks for a regrade of a released score. */
export interface Habit {
  readonly who: Login;
  readonly does: 'repair' | 'request';
  readonly waitDays: number;
  /** Of the repair. */
  readonly code: number;
}

/** Returns a function that lets the students read their pages, and returns what they will do. */
export function studentsWith(
  habits: readonly Habit[],
  play: Play,
  isLooking: (who: Login) => boolean,
): () => Event[] {
  const left = new Set(habits.flatMap((habit) => play.term.labs.map((lab) => ({ ...habit, lab }))));
  return () =>
    [...left].flatMap((one): Event | [] => {
      const { who, lab, does, waitDays, code } = one;
      const hasCause =
        does === 'repair'
          ? verdictOf(play, who, lab) === false
          : labPage(play, who, lab).includes('Ask for a regrade');
      if (!hasCause || !isLooking(who)) return [];
      left.delete(one);
      const when = timed(lab, Date.now() + waitDays * DAY + (30 + left.size) * MINUTE);
      return does === 'repair'
        ? { ...when, kind: 'work', who, code, form: 'loose', revision: 200 + left.size }
        : { ...when, kind: 'request', who };
    });
}
