/** Terms in which the world moves on while staff look away. Uploads are well-formed here; `laws/` has the others. */
import fc from 'fast-check';
import {
  alone,
  type Event,
  eventsIn,
  GROUPS,
  type Login,
  ownerOf,
  record,
  STUDENTS,
  type Term,
  type Timed,
  terms,
  timeOf,
} from '../laws/terms.ts';
import { LABS, POINTS, UNSAFE } from '../world.ts';
import { type Pair, pairs } from './pairs.ts';
import type { Habit } from './students.ts';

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
  /** The assistant also comes on each morning that the next step names, and after staff have changed something. */
  readonly isDiligent?: boolean;
  /** Cron runs each morning. The assistant comes only after a mail, and students look only after a mention. */
  readonly hasCron?: boolean;
  readonly habits?: readonly Habit[];
  readonly pairs?: readonly Pair[];
  /** This student never gets an approval. */
  readonly rejected?: Login | undefined;
  /** Ann misses the written exam. If the rules require an oral one, she always misses that. */
  readonly hasNoShow?: boolean;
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
const unsafe = fc.tuple(work(0, 0, 2), oneOf(6, 6, 8)).map(([one, code]) => ({ ...one, code }));
const COPIED = 99;
const copying = work(0).map((one) =>
  (['ann', 'cyd'] as const).map((who) => ({ ...one, who, revision: COPIED })),
);
const episode: fc.Arbitrary<Event[]> = fc.oneof(
  { weight: 4, arbitrary: alone(work(-1, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 12)) },
  { weight: 3, arbitrary: alone(edition) },
  { weight: 2, arbitrary: versions },
  { weight: 2, arbitrary: used(resit.map((one) => ({ ...one, isEnteredLate: false }))) },
  ...[used(extension), alone(points), alone(outage), alone(unsafe), copying].map((arbitrary) => ({
    weight: 1,
    arbitrary,
  })),
);
const visit = record<Visit>({
  ...timed(-1, 1, 1, 1, 2, 3, 6, 9, 11, 15),
  start: oneOf('report', 'deadline', 'deadline', 'one lab', 'one lab', 'old download', 'release'),
  stepCount: oneOf(0, 2, 6),
});

const seldom = oneOf(false, false, false, false, true);
const habit = record<Habit>({
  who: oneOf('ann', ...STUDENTS),
  does: oneOf('repair', 'repair', 'request'),
  waitDays: oneOf(0, 0, 1, 4),
  code: oneOf(1, 1, 3, 5),
});

/** Staff make these changes on GitHub's pages. */
function rosterChanges(
  { labs }: Term,
  moveDay: number | undefined,
  enrolmentDay: number | undefined,
): Event[] {
  const events: Event[] = [];
  if (moveDay !== undefined && labs.includes('lab4'))
    events.push({ kind: 'move', lab: 'lab4', day: moveDay, minute: 0 });
  if (enrolmentDay === undefined) return events;
  const when = { lab: labs[0], day: enrolmentDay, minute: 0 };
  return [
    ...events,
    { ...when, kind: 'enrolment' },
    { ...when, kind: 'work', who: 'eve', code: 1, form: 'loose' },
  ];
}

const termsOn = (base: fc.Arbitrary<Term>, ...platforms: Term['platform'][]): fc.Arbitrary<LazyTerm> =>
  fc.noBias(
    record({
      term: base,
      platform: oneOf(...platforms),
      episodes: fc.array(episode, { maxLength: 6, size: 'max' }),
      visits: fc.array(visit, { maxLength: 4, size: 'max' }),
      moveDay: oneOf(undefined, undefined, undefined, undefined, -1, 2),
      enrolmentDay: oneOf(undefined, undefined, undefined, undefined, undefined, 3),
      rules: record({
        earlyVerdict: fc.boolean(),
        safetyLimit: fc.boolean(),
        oralExamRequired: seldom,
        approval: oneOf(
          undefined,
          undefined,
          undefined,
          undefined,
          undefined,
          { attempts: 1 },
          { attempts: 2, retriesPerTerm: 1 },
        ),
      }),
      people: record({
        picks: fc.array(oneOf(0, 0, 1, 2), { minLength: 1, maxLength: 3 }),
        habits: fc.array(habit, { maxLength: 3 }),
        rejected: oneOf(undefined, 'Bob'),
        hasNoShow: seldom,
        hasRowWithoutLogin: seldom,
      }),
      pairs,
    }).map(({ term, platform, episodes, visits, moveDay, enrolmentDay, rules, people, pairs }) => {
      const labOf = ({ lab }: Pick<Timed, 'lab'>) => (term.labs.includes(lab) ? lab : term.labs[0]);
      const punctual = term.events.filter(({ kind, day }) => kind === 'work' && day <= 0);
      const changes = platform === 'github' ? rosterChanges(term, moveDay, enrolmentDay) : [];
      const copies = episodes.filter(([one]) => 'revision' in one);
      const chosen = episodes.filter((one) => copies.indexOf(one) <= 0);
      const events = [...punctual, ...chosen.flat(), ...changes].map((one, i): Event => {
        const moved = { ...one, lab: labOf(one), minute: 5 * (i + 1) };
        return moved.kind === 'work' ? { revision: i + 1, ...moved, form: 'loose' } : moved;
      });
      const resits = events.filter((one) => one.kind === 'resit');
      return {
        ...{ ...term, ...people, platform, hasGroupUploads: true, times: 'latest' },
        rules: { ...term.rules, ...rules },
        arrangement: { ...term.arrangement, groupNames: GROUPS },
        // The model knows one resit for each student and lab.
        events: events.filter(
          (one) =>
            one.kind !== 'resit' || one === resits.find(({ who, lab }) => who === one.who && lab === one.lab),
        ),
        pairs: platform === 'github' ? pairs.map((one) => ({ ...one, lab: labOf(one) })) : [],
        visits: visits.map((one, i) => ({ ...one, lab: labOf(one), minute: 400 + 50 * i })),
      };
    }),
  );

export const lazyTerms = termsOn(terms, 'github', 'github', 'github', 'canvas', 'moodle');

export function diligent(term: LazyTerm): LazyTerm {
  return { ...term, visits: [], isDiligent: true, rules: { ...term.rules, earlyVerdict: true } };
}

/** Only a course with an individual lab has a place for personal pages. */
export const diligentTerms = termsOn(
  terms.filter(({ labs }) => labs.includes('lab3')),
  'github',
).map(diligent);

/** Nobody reacts to a page or uses a branch, and no approval, exam or login is missing. */
export function withoutChores(term: LazyTerm): LazyTerm {
  const rules = { ...term.rules, approval: undefined, oralExamRequired: false };
  return { ...term, rules, habits: [], pairs: [], hasNoShow: false, hasRowWithoutLogin: false };
}

/** Leaves only punctual work, and improvements that fit into the free slip days of all labs together. */
export function ordinary(term: LazyTerm): LazyTerm {
  const { free, maxLateDays = free } = term.rules.slipDays;
  const lastDay = Math.min(maxLateDays, Math.floor(free / term.labs.length));
  const works = term.events.filter((one) => one.kind === 'work');
  const events = term.events.filter((one) => {
    if (one.kind !== 'work') return one.kind === 'starter' || one.kind === 'tool';
    if (one.who === 'eve' || one.code in UNSAFE || one.revision === COPIED) return false;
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
  return withoutChores({ ...term, events });
}
