/** The laws about sections and standing extensions. */

import '../mocks.ts';
import fc from 'fast-check';
import { afterAll, expect, vi } from 'vitest';
import { DAY, DUE, LAST_DAY, type LabId, localTime } from '../world.ts';
import { favorNeverHurts } from './comparisons.ts';
import { lawsAbout } from './law.ts';
import { gradesOf, Play, played } from './play.ts';
import {
  END,
  endOf,
  type Login,
  ownerOf,
  record,
  STUDENTS,
  type Standing,
  type Term,
  terms,
  timeOf,
} from './terms.ts';

afterAll(() => {
  vi.useRealTimers();
});

const oneOf = fc.constantFrom;
const shifts = oneOf(-2, -1, 1, 2);
const sections = record({ inB: fc.subarray([...STUDENTS], { minLength: 1, maxLength: 2 }), days: shifts });
const standing = (...days: number[]): fc.Arbitrary<Standing> =>
  record({
    ...{ kind: fc.constant('standing' as const), lab: fc.constant('lab3' as const), minute: fc.constant(5) },
    ...{ day: oneOf(...days), who: oneOf<Login>(...STUDENTS), days: oneOf(1, 2, 3) },
  });

const withOwnDates = fc
  .tuple(terms, sections, fc.array(standing(-3, -3, 1), { maxLength: 2 }))
  .map(([term, drawn, added]): Term => ({ ...term, sections: drawn, events: [...added, ...term.events] }));
const onGitHub = withOwnDates.map((term): Term => ({ ...term, platform: 'github' }));

lawsAbout(terms, 8, ['github', 'canvas', 'moodle'])(
  'a section behaves like a course of its own',
  fc.tuple(shifts, fc.array(standing(-3, 1), { maxLength: 1 })),
  async (given, [days, added], reach) => {
    // The first release waits for both sections.
    const events = [...added, ...given.events].filter(({ kind, day }) => kind !== 'deadline' || day > days);
    const term = { ...given, events };
    const inSectionA = (play: Play) => [gradesOf(play, 'ann'), gradesOf(play, 'Bob')];
    const expected = await played(term, inSectionA);
    expect(await played({ ...term, sections: { inB: ['cyd'], days } }, inSectionA)).toEqual(expected);
    reach(days < 0 ? 'the later section' : 'the earlier section');
  },
  ['the earlier section', 'the later section'],
);

const lateWork = (one: Standing, lab: LabId) =>
  ({ kind: 'work', lab, day: 4, minute: 0, who: one.who, code: 1, form: 'loose' }) as const;

lawsAbout(onGitHub, 10, [])(
  'more time never hurts',
  fc.tuple(standing(-3), oneOf<LabId>('lab3', 'lab4')).map(([one, lab]) => [one, lateWork(one, lab)]),
  favorNeverHurts,
  ['helpful standing'],
);

/** A student's deadline, from the events so far. */
function deadlineOf({ term, standing: entered, extensions }: Play, who: Login, lab: LabId): number {
  const group = STUDENTS.filter((one) => ownerOf(one, lab) === ownerOf(who, lab));
  const usual =
    DUE[lab] +
    Math.max(...group.map((one) => (term.sections.inB.includes(one) ? term.sections.days : 0))) * DAY;
  return Math.max(
    usual,
    ...entered
      .filter((one) => group.includes(one.who) && localTime(timeOf(one)).slice(0, 10) <= localTime(usual))
      .map(({ days }) => usual + days * DAY),
    ...extensions.filter((one) => one.who === who && one.lab === lab).map(endOf),
  );
}

function waitOf(play: Play, who: Login, lab: LabId): number {
  const { free, maxLateDays = Infinity } = play.term.rules.slipDays;
  const deadline = deadlineOf(play, who, lab);
  return Math.min(deadline + Math.min(free, maxLateDays) * DAY, Math.max(deadline, LAST_DAY));
}

lawsAbout(onGitHub, 8, [])(
  "without --early, no student reads a lab's checks before her own slip days are over",
  fc.constant(undefined),
  async (term, _, reach) => {
    const play = new Play(term);
    const events = term.events.filter(({ kind }) => ['work', 'extension', 'standing'].includes(kind));
    const told = new Set<string>();
    try {
      for (let now = DUE.lab3 - 3.25 * DAY; now < END; now += DAY) {
        await play.events(events.filter((one) => now - DAY < timeOf(one) && timeOf(one) <= now));
        play.setTime(now);
        await play.run('deadline', '--org', 'course', '--yes', '--by', 'ta');
        for (const lab of term.labs)
          for (const who of STUDENTS.filter((one) => !told.has(`${one} ${lab}`))) {
            const page = play.repositoryOf({ who, lab }).pages.get(`${lab}.md`) ?? '<!-- unreleased -->';
            const isOwnWait = now <= waitOf(play, who, lab);
            if (isOwnWait && [...told].some((one) => one.endsWith(lab))) reach('waits alone');
            if (page.includes('<!-- unreleased -->')) continue;
            expect(isOwnWait, `${who} reads ${lab} on ${localTime(now)}`).toBe(false);
            told.add(`${who} ${lab}`);
            if (deadlineOf(play, who, lab) > DUE[lab] + 2 * DAY) reach('released after more time');
          }
      }
    } finally {
      play.office.close();
    }
  },
  ['waits alone', 'released after more time'],
);
