/** Terms that run from cron, with the things that go wrong while no one looks. */
import fc from 'fast-check';
import {
  type Click,
  type Event,
  type Login,
  ownerOf,
  record,
  STUDENTS,
  type Work,
} from '../../laws/terms.ts';
import { LABS, type LabId } from '../../world.ts';
import { plainTerm } from '../rare-terms.ts';
import { diligentTerms, type LazyTerm } from '../terms.ts';

const oneOf = fc.constantFrom;
const on = <Kind extends string>(kind: Kind, ...days: number[]) => ({
  kind: fc.constant(kind),
  who: oneOf(...STUDENTS),
  lab: oneOf(...LABS),
  day: oneOf(...days),
  minute: fc.constant(0),
});
const mishap = fc.oneof(
  record({ ...on('expired token', 0, 2, 5), days: oneOf(0, 2) }),
  record({ ...on('bad marks', 0, 3), days: oneOf(0, 2, 9) }),
  record({ ...on('public repository', 0, 3), days: oneOf(0, 2, 9) }),
  record({ ...on('postponement', -1, 0), days: oneOf(1, 2) }),
  record({ ...on('killed run', 0, 2, 5), writeCount: oneOf(1, 2, 3, 4, 5, 6) }),
  record(on('merged branch', 1, 3, 6)),
  record({ ...on('closed issue', 1, 3), kind: oneOf('closed issue', 'reopened issue') }),
  record({ ...on('disabled issues', 0, 2), days: oneOf(2, 9) }),
);

function work(who: Login, lab: LabId, day: number, code: number): Work {
  const revision = 300 + 20 * STUDENTS.indexOf(who) + day;
  return { kind: 'work', form: 'loose', minute: 1 + STUDENTS.indexOf(who), who, lab, day, code, revision };
}

/** The owner's only work in the lab is punctual, but on a branch. */
function withBranch(term: LazyTerm, { who, lab, day }: Click): LazyTerm {
  const isOwn = (one: Pick<Work, 'who' | 'lab'>) =>
    one.lab === lab && ownerOf(one.who, lab) === ownerOf(who, lab);
  const plan = [
    { does: 'branch', day: 0, code: 1 },
    { does: 'merge', day },
  ] as const;
  return {
    ...term,
    events: term.events.filter((one) => one.kind !== 'work' || !isOwn(one)),
    pairs: [
      ...(term.pairs ?? []).filter((one) => !isOwn(one)),
      { who, lab, plan, follows: [], readsFromDay: 0 },
    ],
  };
}

export function fromCron(term: LazyTerm, mishaps: readonly Event[]): LazyTerm {
  const added = mishaps.map((one, i) => ({
    ...one,
    lab: term.labs.includes(one.lab) ? one.lab : term.labs[0],
    minute: 300 + 5 * i,
  }));
  // A mishap stays with one repository.
  const isAboutBob = added.some((one) => 'who' in one && one.who === 'Bob' && one.lab === 'lab4');
  const events = term.events.filter(({ kind }) => kind !== 'move' || !isAboutBob);
  const merge = added.find((one) => one.kind === 'merged branch');
  const withCron = {
    ...term,
    isDiligent: false,
    hasCron: true,
    hasRulesInCheckout: true,
    rules: { ...term.rules, earlyVerdict: true },
    events: [...events, ...added.filter((one) => one !== merge)],
  };
  return merge?.kind === 'merged branch' ? withBranch(withCron, merge) : withCron;
}

export const cronTerms: fc.Arbitrary<LazyTerm> = fc
  .noBias(fc.tuple(diligentTerms, fc.uniqueArray(mishap, { maxLength: 3, selector: ({ kind }) => kind })))
  .map(([term, mishaps]) => fromCron(term, mishaps));

const at = (who: Login, lab: LabId, day: number) => ({ who, lab, day, minute: 0 });

/** Late days fail a student before the term ends. */
function strictTerm(labs: readonly LabId[], free: number, events: readonly Event[]): LazyTerm {
  const term = plainTerm(labs, events);
  return { ...term, rules: { ...term.rules, slipDays: { free, pointsPerExtraDay: 10, mode: 'lab-grade' } } };
}

/** Ann repairs her lab with too few points for that day. Cyd never does. */
export const LAST_CHANCES: LazyTerm = fromCron(
  {
    ...strictTerm(['lab3'], 2, [
      work('ann', 'lab3', 0, 5),
      work('Bob', 'lab3', 0, 1),
      work('ann', 'lab3', 5, 3),
    ]),
  },
  [
    { ...at('ann', 'lab3', 0), kind: 'bad marks', days: 9 },
    { ...at('ann', 'lab3', 0), kind: 'killed run', writeCount: 4 },
    { ...at('ann', 'lab3', 1), kind: 'reopened issue' },
    { ...at('Bob', 'lab3', 1), kind: 'public repository', days: 2 },
    { ...at('ann', 'lab3', 11), kind: 'expired token', days: 1 },
  ],
);

/** Lab 4 moves after Lab 3 is released. Ann's group uses an extension that Bob doesn't have, and Cyd works on a branch. */
export const MOVED_GROUP_LAB: LazyTerm = fromCron(
  strictTerm(LABS, 0, [
    ...STUDENTS.map((who) => work(who, 'lab3', 0, 1)),
    { ...at('ann', 'lab4', 1), kind: 'extension', until: 5 },
    work('Bob', 'lab4', 0, 5),
    work('ann', 'lab4', 5, 1),
  ]),
  [
    { ...at('ann', 'lab4', 0), kind: 'postponement', days: 1 },
    { ...at('cyd', 'lab4', 3), kind: 'merged branch' },
    { ...at('ann', 'lab3', 3), kind: 'disabled issues', days: 2 },
  ],
);
