/** Terms in which the world moves on while staff look away. Uploads are well-formed here; `laws/` has the others. */
import fc from 'fast-check';
import {
  alone,
  type Event,
  eventsIn,
  GROUPS,
  ownerOf,
  record,
  STUDENTS,
  type Term,
  type Timed,
  terms,
  timeOf,
} from '../laws/terms.ts';
import { LABS, POINTS } from '../world.ts';

const oneOf = fc.constantFrom;

/** The assistant types one command, and follows at most `stepCount` next steps. */
export interface Visit extends Timed {
  readonly start: 'report' | 'deadline' | 'one lab' | 'old download' | 'release';
  readonly stepCount: number;
}

export interface LazyTerm extends Term {
  readonly visits: readonly Visit[];
  /** Which remedy the assistant takes, in turn. */
  readonly picks: readonly number[];
}

const { work, extension, resit, points, used } = eventsIn(LABS);
const timed = (...days: number[]) => ({ lab: oneOf(...LABS), day: oneOf(...days), minute: fc.constant(0) });
const edition = record({ ...timed(-1, 2, 7, 12, 16), kind: oneOf('checks', 'checks', 'starter', 'tool') });
const outage = record({
  ...timed(0, 2, 6),
  kind: oneOf('outage'),
  who: oneOf(...STUDENTS),
  days: oneOf(2, 11),
});
const versions = fc
  .tuple(work(1), work(1, 2, 3), work(3, 4, 6))
  .map((all) => all.map((one) => ({ ...one, who: all[0].who, lab: all[0].lab })));
const episode: fc.Arbitrary<Event[]> = fc.oneof(
  { weight: 4, arbitrary: alone(work(-1, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 12)) },
  { weight: 3, arbitrary: alone(edition) },
  { weight: 2, arbitrary: versions },
  { weight: 2, arbitrary: used(resit.map((one) => ({ ...one, isEnteredLate: false }))) },
  ...[used(extension), alone(points), alone(outage)].map((arbitrary) => ({ weight: 1, arbitrary })),
);
const visit = record<Visit>({
  ...timed(-1, 1, 1, 1, 2, 3, 6, 9, 11, 15),
  start: oneOf('report', 'deadline', 'deadline', 'one lab', 'one lab', 'old download', 'release'),
  stepCount: oneOf(0, 2, 6),
});

export const lazyTerms: fc.Arbitrary<LazyTerm> = fc.noBias(
  record({
    term: terms,
    platform: oneOf('github', 'github', 'github', 'canvas', 'moodle'),
    episodes: fc.array(episode, { maxLength: 6, size: 'max' }),
    visits: fc.array(visit, { maxLength: 4, size: 'max' }),
    picks: fc.array(oneOf(0, 0, 1, 2), { minLength: 1, maxLength: 3 }),
  }).map(({ term, platform, episodes, visits, picks }) => {
    const labOf = ({ lab }: Timed) => (term.labs.includes(lab) ? lab : term.labs[0]);
    const punctual = term.events.filter(({ kind, day }) => kind === 'work' && day <= 0);
    const events = [...punctual, ...episodes.flat()].map((one, i): Event => {
      const moved = { ...one, lab: labOf(one), minute: 5 * (i + 1) };
      return moved.kind === 'work' ? { ...moved, form: 'loose', revision: i + 1 } : moved;
    });
    const resits = events.filter((one) => one.kind === 'resit');
    return {
      ...{ ...term, platform, picks, hasGroupUploads: true, times: 'latest' },
      arrangement: { ...term.arrangement, groupNames: GROUPS },
      // The model knows one resit for each student and lab.
      events: events.filter(
        (one) =>
          one.kind !== 'resit' || one === resits.find(({ who, lab }) => who === one.who && lab === one.lab),
      ),
      visits: visits.map((one, i) => ({ ...one, lab: labOf(one), minute: 400 + 50 * i })),
    };
  }),
);

/** Leaves only punctual work, and improvements that fit into the free slip days of all labs together. */
export function ordinary(term: LazyTerm): LazyTerm {
  const { free, maxLateDays = free } = term.rules.slipDays;
  const lastDay = Math.min(maxLateDays, Math.floor(free / term.labs.length));
  const works = term.events.filter((one) => one.kind === 'work');
  const events = term.events.filter((one) => {
    if (one.kind !== 'work') return one.kind === 'starter' || one.kind === 'tool';
    const earlier = works.filter(
      (other) =>
        other.lab === one.lab &&
        ownerOf(other.who, one.lab) === ownerOf(one.who, one.lab) &&
        timeOf(other) < timeOf(one),
    );
    return (
      one.day <= 0 || (one.day <= lastDay && earlier.every(({ code }) => POINTS[code] < POINTS[one.code]))
    );
  });
  return { ...term, events };
}
