/** Terms that a small sample seldom has. */
import { COURSE } from '../events.ts';
import { type Event, GROUPS, type Sender } from '../laws/terms.ts';
import type { LabId } from '../world.ts';
import type { Pair } from './pairs.ts';
import { diligent, type LazyTerm, type Visit } from './terms.ts';

/** On GitHub, with the default rules. */
export function plainTerm(
  labs: readonly LabId[],
  events: readonly Event[] = [],
  visits: readonly Visit[] = [],
): LazyTerm {
  return {
    ...{ labs, events, visits, picks: [0], platform: 'github', hasGroupUploads: true, times: 'latest' },
    arrangement: {
      shuffle: 0,
      isMergeReversed: false,
      firstUserId: 1,
      groupIds: [71, 72],
      groupNames: GROUPS,
      earlierUploadCount: 0,
    },
    rules: {
      ...{ ...COURSE, passAbove: 60, safetyLimit: false },
      labs: COURSE.labs.filter(({ id }) => labs.includes(id)).map((lab) => ({ ...lab, grading: 'points' })),
      slipDays: { free: 5, pointsPerExtraDay: 5, mode: 'lab-grade' },
      ...{ finalGrade: { labs: 50, exam: 50 }, letters: { A: 85, C: 60, F: 0 } },
    },
  };
}

const on = (day: number, lab: LabId = 'lab3') => ({ who: 'ann', lab, day, minute: 0 }) as const;
const work = (day: number, code: number, lab?: LabId): Event => ({
  ...on(day, lab),
  kind: 'work',
  code,
  form: 'loose',
  revision: day + 2,
});
const resit = (day: number): Event => ({ ...on(day), kind: 'resit', days: 3, cap: 70, isEnteredLate: false });
const visit = (day: number): Visit => ({ ...on(day), minute: 400, start: 'one lab', stepCount: 6 });
const lab3 = (events: Event[], ...days: number[]) => plainTerm(['lab3'], events, days.map(visit));

export const RARE_TERMS: Record<string, LazyTerm> = {
  'better work after a choice': lab3([work(0, 4), work(1, 5), work(2, 1)], 1),
  'a resit after a worse late version': lab3([work(0, 1), work(1, 5), resit(9), work(10, 1)]),
  'a deduction in a resit': lab3([
    work(0, 5),
    resit(9),
    work(10, 1),
    { ...on(14), kind: 'points', points: -10 },
  ]),
  'new starter code': lab3([work(-1, 1), { ...on(0), kind: 'starter' }], -1),
  'the first command before the deadline': plainTerm(
    ['lab3'],
    [work(0, 1)],
    [{ ...visit(-1), start: 'deadline' }, visit(1)],
  ),
  'work during an outage': lab3([work(0, 4), work(2, 1), { ...on(3), kind: 'outage', days: 11 }], 1, 9),
};

const under = (term: LazyTerm, rules: Partial<LazyTerm['rules']>): LazyTerm => ({
  ...term,
  rules: { ...term.rules, ...rules },
});
const by = (who: Sender, event: Event): Event => ({ ...event, who, minute: 10 }) as Event;

/** In each, somebody is easily forgotten. */
export const FORGOTTEN: Record<string, LazyTerm> = {
  'a request after the last release, and a no-show at the written exam': {
    ...lab3([work(0, 3)]),
    habits: [{ who: 'ann', does: 'request', waitDays: 0, code: 0 }],
    hasNoShow: true,
  },
  'a row without a login': { ...lab3([work(0, 1)]), hasRowWithoutLogin: true },
  'a no-show at the oral exam': under(lab3([work(0, 1)]), { oralExamRequired: true }),
  'identical unsafe code': under(lab3([work(0, 6), by('cyd', work(0, 6))]), { safetyLimit: true }),
  'a late enrolment': lab3([work(0, 1), { ...on(6), kind: 'enrolment' }, by('eve', work(7, 1))]),
  'a move to another group': plainTerm(['lab4'], [work(0, 1, 'lab4'), { ...on(2, 'lab4'), kind: 'move' }]),
};

/** Staff come on the day after the deadline, and the groups read their pages on the next morning. */
function withPairs(events: Event[], ...pairs: Omit<Pair, 'lab' | 'readsFromDay'>[]): LazyTerm {
  return {
    ...under(plainTerm(['lab4'], events, [{ ...visit(1), lab: 'lab4' }]), { earlyVerdict: true }),
    pairs: pairs.map((one) => ({ ...one, lab: 'lab4', readsFromDay: 0 })),
  };
}
const cydsVersions = (first: number, second: number): Event[] =>
  [work(-1, first, 'lab4'), work(0, second, 'lab4')].map((one) => by('cyd', one));
const WORSE_BRANCH = { does: 'branch', day: 0, code: 5 } as const;

export const PAIRS: Record<string, LazyTerm> = {
  'a worse branch, and a worse earlier version': withPairs(
    [work(0, 1, 'lab4'), ...cydsVersions(5, 4)],
    { who: 'ann', plan: [WORSE_BRANCH, { does: 'merge', day: 3 }], follows: ['merge'] },
    { who: 'cyd', plan: [WORSE_BRANCH], follows: ['going back', 'merge'] },
  ),
  'punctual halves with a comment, and a better earlier version': withPairs(
    cydsVersions(1, 5),
    {
      who: 'ann',
      plan: [
        { does: 'branch', day: 0, code: 1 },
        { does: 'other file', day: 0 },
        { does: 'comment', day: 0 },
      ],
      follows: ['merge'],
    },
    { who: 'cyd', plan: [], follows: ['going back'] },
  ),
  'a conflict within an extension, and a merge that costs more than it gives': {
    ...under(
      plainTerm(
        ['lab3', 'lab4'],
        [work(0, 4), { ...on(4), kind: 'extension', until: 5 }, by('cyd', work(0, 1, 'lab4'))],
        [visit(3)],
      ),
      { earlyVerdict: true, slipDays: { free: 0, pointsPerExtraDay: 5, mode: 'lab-grade' } },
    ),
    pairs: [
      { who: 'ann', lab: 'lab3', plan: [{ ...WORSE_BRANCH, day: -1 }], follows: ['merge'], readsFromDay: 0 },
      { who: 'cyd', lab: 'lab3', plan: [{ ...WORSE_BRANCH, day: 3 }], follows: ['merge'], readsFromDay: 0 },
    ],
  },
};

/** Ann's first repair isn't enough, and her second one takes more than her free days. */
export const TWO_REPAIRS: LazyTerm = diligent({
  ...under(lab3([work(0, 5), by('Bob', work(0, 1))]), { approval: { attempts: 2 } }),
  habits: [
    { who: 'ann', does: 'repair', waitDays: 1, code: 4 },
    { who: 'ann', does: 'repair', waitDays: 6, code: 1 },
  ],
});

/** The extension would change Ann's released score, so she is held back while it runs. */
export const EXTENSION_AFTER_RELEASE: LazyTerm = diligent(
  under(lab3([work(1, 1), { ...on(3), kind: 'extension', until: 13 }]), {
    slipDays: { free: 0, percentPerExtraDay: 10, maxLateDays: 1 },
  }),
);

const both = plainTerm(['lab3', 'lab4'], [work(0, 5), resit(4), work(4, 1, 'lab4'), work(5, 3)]);

/** With more points, the last work could count as late instead of in the resit, and take the slip days of the next lab. */
export const RESIT_OF_PASS_FAIL: LazyTerm = {
  ...both,
  events: both.events.map((one) => (one.kind === 'resit' ? { ...one, cap: 80 } : one)),
  rules: {
    ...both.rules,
    labs: both.rules.labs.with(0, { ...both.rules.labs[0], grading: 'pass-fail', weight: undefined }),
  },
};

/** With more points, the last work is the best of its lab, and takes the slip days of the next one. */
export const BEST_OF_ITS_LAB: LazyTerm = {
  ...both,
  events: [work(0, 3), work(4, 1, 'lab4'), work(5, 3)],
  rules: { ...both.rules, counts: 'best' },
};
