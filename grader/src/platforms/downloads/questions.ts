/** What only a person knows about a download: when it was made, whether work without a time was punctual, and who has no work. */

import { plainTime } from '../../course/policy/dates.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { lastInstant } from '../../course/policy/lateness.ts';
import { formatTimes } from '../../course/policy/sections.ts';
import type { ParsedTime } from '../../files/times.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import {
  awaitedBy,
  type Book,
  checkpointsOf,
  firstDueAt,
  freeUntil,
  type OwnerWork,
  type StudentLab,
  studentLab,
  waitsForDownload,
} from '../../term/gradebook/gradebook.ts';
import type { Ask } from '../../term/grading/replaced-checks.ts';
import type { Planned } from './plan.ts';
import { possibleTime } from './times.ts';

/** Each answer is undefined without a terminal. */
export interface Staff {
  readonly ask: Ask;
  readonly askLine: (question: string) => Promise<string | undefined>;
}

/** After each of these, a student needs a newer download: for her verdict, her score, or her final grade. */
function momentsOf({ course }: Book, { assessment }: StudentLab): number[] {
  const due = lastInstant(assessment.dueDates.deadline).epochMilliseconds;
  return [...(course.earlyVerdict ? [due] : []), ...checkpointsOf(course, assessment)].filter(
    (at) => at >= due,
  );
}

/** Whether a download's time can decide anything yet. */
export function doesAgeMatter({ course, now }: Book, lab: string): boolean {
  return (course.earlyVerdict ? firstDueAt : freeUntil)(course, lab) < Date.parse(now);
}

export function parseDownloaded(book: Book, lab: string, text: string): ParsedTime {
  return text.trim().toLowerCase() === 'now' ? { value: book.now } : possibleTime(book, lab, text);
}

/** Asks until the answer is a time. Undefined if it is empty. */
export async function askWhenMade(book: Book, lab: string, { askLine }: Staff): Promise<string | undefined> {
  for (;;) {
    const answer = await askLine(
      `When was this download made? Type now, or a time such as ${book.now.slice(0, 10)} 09:00:`,
    );
    if (!answer) return undefined;
    const { value, problem } = parseDownloaded(book, lab, answer);
    if (value !== undefined) return value;
    console.log(plainText(`${problem}.`));
  }
}

/** Returns the keys of the uploads that were on time. */
export async function askIfPunctual(
  { course }: Book,
  lab: string,
  planned: readonly Planned[],
  { ask }: Staff,
): Promise<string[]> {
  const undated = planned.filter(({ mayBeOnTime }) => mayBeOnTime);
  if (undated.length === 0) return [];
  const { graceMinutes } = course.slipDays;
  const grace = graceMinutes > 0 ? `, with ${formatCount(graceMinutes, 'minute')} of grace` : '';
  const due = course.labs
    .flatMap(({ id, deadline }) => (id === lab ? formatTimes(deadline, plainTime) : []))
    .join();
  const names = undated.flatMap(({ line }) => line?.owner ?? []).sort();
  console.log(
    plainText(
      `${labName(lab)} was due ${due}${grace}. No submission time is known for the new work of ${names.join(', ')}.`,
    ),
  );
  return (await ask('Was all of it on time?', null)) ? undated.map(({ note }) => note.key) : [];
}

/** Returns those of the `absent` who have no work, as far as that matters to a download that was made `at`. */
export async function askIfAbsent(
  book: Book,
  absent: readonly OwnerWork[],
  at: string | undefined,
  { ask }: Staff,
): Promise<OwnerWork[]> {
  const matters = (one: StudentLab): boolean => {
    const awaited = awaitedBy(book, one);
    if (book.earlyLabs !== undefined && waitsForDownload(book, one)) return true;
    if (at === undefined || awaited?.source !== 'download') return false;
    return momentsOf(book, one).some((moment) => awaited.seenAt <= moment && moment < Date.parse(at));
  };
  const asked = absent.filter(({ lab, members }) =>
    members.some((login) => matters(studentLab(book, login, lab))),
  );
  if (asked.length === 0) return [];
  console.log(plainText(`There is no work from ${asked.map(({ owner }) => owner).join(', ')} in it.`));
  const isNew = asked.some(({ pushes }) => pushes.length > 0);
  const question = `Is it right that they submitted nothing${isNew ? ', apart from what is already collected' : ''}?`;
  const answer = await ask(question, null);
  if (answer === undefined) console.log(`${question} --yes doesn't answer that; \`complete\` does.`);
  return answer ? asked : [];
}
