/** Part of law 6: whatever the report calls passed, failed or released stays so, however the open items end. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect } from 'vitest';
import { DAY, type LabId } from '../world.ts';
import { Play } from './play.ts';
import type { Reach } from './reach.ts';
import { END, type Event, type Term, timeOf } from './terms.ts';

interface Choices {
  readonly lab: LabId;
  /** The code that comes later. */
  readonly code: number;
  readonly isUsed: boolean;
}
type Ending = () => unknown;

const ann = (lab: LabId, day: number, minute: number) => ({ who: 'ann', lab, day, minute }) as const;
const work = (lab: LabId, day: number, code: number): Event => ({
  ...{ kind: 'work', code, form: 'loose' },
  ...ann(lab, day, 600),
});
async function grade(play: Play, lab: LabId) {
  await play.run('collect', ...play.source(lab));
  await play.run('grade', 'batch', '--lab', lab.slice(3));
}
const revokeLast = (play: Play) => {
  const { id } = play.office.table('adjustments.csv').findLast(({ kind }) => kind === 'points') ?? {};
  return () =>
    play.run(
      'adjust',
      '--student',
      'ann',
      '--kind',
      'revoke',
      '--value',
      id,
      '--reason',
      'Twice',
      '--by',
      'ta',
    );
};

/** Each opens an item for Ann, by day 5 of its lab, and returns how it ends. */
const OPEN_ITEMS: Record<string, (play: Play, choices: Choices) => Promise<Ending>> = {
  async 'points for an earlier result'(play, { lab, code, isUsed }) {
    const result = async () => {
      await play.run('report');
      return play.lab('ann', lab).result;
    };
    const before = await result();
    await play.events([{ kind: 'points', points: 30, ...ann(lab, 1, 601) }, work(lab, 1, code)]);
    await grade(play, lab);
    // While the same result counts, nothing is open, and revoking the points would be a new decision.
    return isUsed && (await result()) !== before ? revokeLast(play) : () => {};
  },
  async 'ungraded work'(play, { lab, code }) {
    await play.events([work(lab, 2, code)]);
    await play.run('collect', ...play.source(lab));
    return () => {};
  },
  async 'double decision'(play, { lab, isUsed }) {
    const points = { kind: 'points', points: 20, ...ann(lab, 3, 600) } as const;
    await play.events([{ kind: 'merge', lab, day: 3, minute: 600, decisions: [points, points] }]);
    return isUsed ? revokeLast(play) : () => {};
  },
  async 'running resit'(play, { lab, code, isUsed }) {
    await play.events([
      { kind: 'resit', days: 12, cap: code > 3 ? 70 : undefined, isEnteredLate: false, ...ann(lab, 4, 600) },
    ]);
    return () => isUsed && play.events([work(lab, 13, code)]);
  },
  async 'running extension'(play, { lab, code, isUsed }) {
    await play.events([{ kind: 'extension', until: 16, ...ann(lab, 5, 600) }]);
    return () => isUsed && play.events([work(lab, 15, code)]);
  },
  async 'unread file'(play, { lab, isUsed }) {
    const rows = ['lab,login,reason', `${lab},ann,ill`];
    play.office.write('exemptions (1).csv', rows);
    return () => {
      rmSync(join(play.office.folder, 'exemptions (1).csv'));
      const forgive = ['--lab', lab.slice(3), '--kind', 'late-registration', '--value', '5'];
      return isUsed && play.run('adjust', '--student', 'ann', ...forgive, '--reason', 'Ill', '--by', 'ta');
    };
  },
  async 'missing mark'(play, { isUsed }) {
    const setMark = (mark: string) => {
      play.marks.ann.exam = mark;
      play.writeMarks();
    };
    setMark('');
    return () => setMark(isUsed ? '100' : '0');
  },
};
export const OPEN_KINDS = Object.keys(OPEN_ITEMS);

const items = fc.uniqueArray(
  fc.record({
    kind: fc.constantFrom(...OPEN_KINDS),
    isLastLab: fc.boolean(),
    code: fc.constantFrom(1, 3, 4, 5),
    isUsed: fc.boolean(),
  }),
  { minLength: 1, maxLength: 3, selector: ({ kind }) => kind },
);
export const openItems = fc.record({ items, isReleased: fc.boolean() });
type Items = typeof openItems extends fc.Arbitrary<infer T> ? T : never;

function verdictsOf(play: Play): Record<string, string> {
  const { labPart, all, letter, finalGrade } = play.grade('ann');
  const labs = play.term.labs.flatMap((lab) => {
    const { passed, open, score, flags, status } = play.lab('ann', lab);
    // A score that students already have isn't taken back while staff look at it.
    const isDecided = open === '' && (status !== 'released' || flags === '' || Date.now() >= END);
    return [[`${lab} passed`, passed], ...(isDecided ? [[`${lab} score`, score]] : [])];
  });
  const verdicts = Object.entries({ labPart, all, letter, finalGrade, ...Object.fromEntries(labs) });
  return Object.fromEntries(verdicts.filter(([, value]) => value !== '' && value !== 'open'));
}

export async function decidedStaysSo(given: Term, { items, isReleased }: Items, reach: Reach) {
  // Only the first submissions stay, so that the items are all that is open.
  const events = given.events.flatMap((one) =>
    one.kind === 'work' && one.day <= 0 && one.who !== 'Bob' ? { ...one, form: 'loose' as const } : [],
  );
  const play = new Play({ ...given, times: 'latest', events });
  const { labs } = given;
  try {
    await play.events(events);
    play.setTime(timeOf({ lab: 'lab4', day: 1, minute: 0 }));
    for (const lab of labs) await (isReleased ? play.deadline(lab) : grade(play, lab));
    const endings: Ending[] = [];
    for (const kind of OPEN_KINDS)
      for (const { isLastLab, ...choices } of items.filter((one) => one.kind === kind))
        endings.push(
          await OPEN_ITEMS[kind](play, { ...choices, lab: labs[isLastLab ? labs.length - 1 : 0] }),
        );
    play.setTime(END - 10 * DAY);
    await play.run('report');
    const said = verdictsOf(play);
    if (said.all === undefined) for (const { kind } of items) reach(`open: ${kind}`);

    for (const end of endings) await end();
    await play.finish();
    for (const lab of labs)
      if (play.lab('ann', lab).open + play.lab('ann', lab).flags !== '') {
        await play.run(
          'confirm',
          '--student',
          'ann',
          '--lab',
          lab.slice(3),
          '--reason',
          'Asked',
          '--by',
          'ta',
        );
        await play.deadline(lab);
      }
    expect(verdictsOf(play), 'what the report had decided').toMatchObject(said);
    const reasons = labs.map((lab) => play.lab('ann', lab).open);
    expect(verdictsOf(play).all, `the verdict when nothing is open: ${reasons}`).toBeDefined();
  } finally {
    play.office.close();
  }
}
