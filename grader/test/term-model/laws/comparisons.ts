/** Laws 2 to 5: each does something twice, with a difference that must not matter, or not harm. */
import fc from 'fast-check';
import { expect } from 'vitest';
import { LABS } from '../world.ts';
import { allGrades, gradesOf, type Play, played, type Watcher } from './play.ts';
import type { Reach } from './reach.ts';
import {
  type Arrangement,
  alone,
  BAD_FORMS,
  type Event,
  eventsIn,
  type Form,
  type Login,
  ownerOf,
  type Sender,
  STUDENTS,
  type Term,
  type Work,
  withEvents,
} from './terms.ts';

/** Law 2. `adjust` is left out, because points can be meant twice. Only the times at which sources were seen may change. */
export function repeatingChangesNothing(term: Term, reach: Reach) {
  const twice: Watcher = async (run, play) => {
    const ran = await run();
    const [name] = ran.args;
    if (name === 'adjust' || name === 'resit') return ran;
    const files = () => ({
      ...play.office.files(),
      'seen.jsonl': play.office.read('seen.jsonl').replace(/"at":"[^"]*"/g, ''),
    });
    const before = files();
    play.wait();
    const again = await run();
    expect(files(), `the private folder after a second ${name}`).toEqual(before);
    expect(again.exitCode, `the exit code of a second ${name}`).toBe(ran.exitCode);
    reach(`repeated ${name}`);
    return ran;
  };
  return played(
    term,
    async (play) => {
      const before = allGrades(play);
      // These commands add a row to a log each time.
      const resit = play.commands.findLast(({ args, exitCode }) => args[0] === 'resit' && exitCode === 0);
      if (resit) await play.office.run(...resit.args);
      await play.office.run('release', '--lab', term.labs[0].slice(3), '--by', 'ta');
      await play.office.run('report');
      expect(allGrades(play), 'the grades after a second resit and release').toEqual(before);
    },
    twice,
  );
}

/** Law 3. */
export async function noOrderDecides(term: Term, other: Arrangement) {
  const expected = await played(term, allGrades);
  const arrangement = { ...other, isMergeReversed: !term.arrangement.isMergeReversed };
  await played({ ...term, arrangement }, async (play) => {
    expect(allGrades(play), 'the grades with other orders and ids').toEqual(expected);
    for (const file of ['submissions.csv', 'adjustments.csv'].filter(play.office.has)) {
      const [header, ...rows] = play.office.read(file).trimEnd().split(/\r?\n/);
      play.office.write(file, [header, ...rows.reverse()]);
    }
    await play.run('report');
    expect(allGrades(play), 'the grades with the recorded rows upside down').toEqual(expected);
  });
}

const { work, extension, resit, points, used, illness } = eventsIn(LABS);

export const intrusions: fc.Arbitrary<Work> = fc
  .tuple(
    work(0, 1, 4),
    fc.constantFrom<Sender>('cyd', 'cyd', 'dee', 'eve'),
    fc.constantFrom<Form>('loose', ...BAD_FORMS),
  )
  .map(([one, who, form]) => ({ ...one, who, form }));

/** Law 4. Cyd is in no group with the others. */
export async function studentsAreIsolated(term: Term, intrusion: Work, reach: Reach) {
  const expected = await played(term, allGrades);
  await played(withEvents(term, [intrusion]), (play) => {
    const sent = play.term.events.at(-1) as Work;
    if (play.seen.has(sent)) reach(`sent by ${sent.who}`);
    for (const who of STUDENTS.filter((one) => one !== sent.who)) {
      // Law 1 comes first: work that may be theirs must not vanish.
      if (mayBeFrom(play, sent, who) && play.lab(who, sent.lab).open !== '') continue;
      expect(gradesOf(play, who), `${who}'s grades after ${sent.who} has sent something`).toEqual(
        expected[who],
      );
    }
  });
}

/** The student has no upload, and nothing rules out that the unknown one is theirs: it may have a nickname, or the name of a group. */
function mayBeFrom({ term, seen }: Play, sent: Work, who: Login): boolean {
  const { lab } = sent;
  const hasUpload = [...seen].some((one) => one.lab === lab && ownerOf(one.who, lab) === ownerOf(who, lab));
  const isAnonymous =
    (term.platform === 'moodle' && term.times === 'none') || (term.platform === 'canvas' && lab === 'lab4');
  return sent.who !== 'cyd' && !hasUpload && isAnonymous;
}

/** The first event is the favor. The others happen with it and without it. */
export const favors: fc.Arbitrary<Event[]> = fc.oneof(
  ...[extension, resit].flatMap((one) => [alone(one), used(one)]),
  used(extension),
  illness,
  illness,
  illness.map((events) => events.toReversed()),
  alone(points.map((one) => ({ ...one, points: 5 }))),
);

/** Law 5. A favor can make staff look at a case, but what is decided is no worse. */
export async function favorNeverHurts(given: Term, added: readonly Event[], reach: Reach) {
  const term = withEvents(given, added);
  const chosen = term.events[given.events.length];
  const recordedResits = (play) =>
    play.recorded.filter((one) => one.kind === 'resit' && one !== chosen).length;
  const look = (play) => ({ grades: allGrades(play), resitCount: recordedResits(play) });
  const without = await played({ ...term, events: term.events.filter((one) => one !== chosen) }, look);
  const favored = await played(term, look);
  // A resit is refused while an extension runs, and then staff know that it wasn't granted.
  if (favored.resitCount < without.resitCount) return;
  for (const who of STUDENTS)
    for (const [column, before] of Object.entries(without.grades[who])) {
      const after = favored.grades[who][column];
      const what = `${who}'s ${column} after the ${chosen.kind}`;
      if (before === 'passed') expect(after, what).not.toBe('not passed');
      if (!/^\d/.test(before) || after === undefined) continue;
      // An open final grade is empty, and so is the score of no submission.
      if (after === '' && !column.includes(' ')) continue;
      expect(Number(after), what).toBeGreaterThanOrEqual(Number(before));
      if (Number(after) > Number(before)) reach(`helpful ${chosen.kind}`);
    }
}
