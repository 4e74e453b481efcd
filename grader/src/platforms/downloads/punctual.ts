/** A plain folder has no times. So new work without one in `--times` is collected only if a person says that it was on time. */

import { plainTime } from '../../course/policy/dates.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { formatTimes } from '../../course/policy/sections.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import type { Book, UploadNote } from '../../term/gradebook/gradebook.ts';
import type { Ask } from '../../term/grading/replaced-checks.ts';
import { someNames } from '../../term/status/next-step.ts';
import { UsageError } from '../../usage-error.ts';
import type { Planned } from './plan.ts';

class UndatedWork extends UsageError {
  readonly question: string;
  /** Of the uploads that the question is about. */
  readonly keys: readonly string[];

  constructor(message: string, question: string, keys: readonly string[]) {
    super(plainText(message));
    this.question = question;
    this.keys = keys;
  }
}

/** Throws unless `punctual` has the key of each upload that would newly count as on time. Call it within `askingIfPunctual`. */
export function requirePunctual(
  book: Book,
  lab: string,
  planned: readonly Planned[],
  known: readonly UploadNote[],
  punctual: readonly string[],
): void {
  const undated = planned.filter(
    ({ note, line }) =>
      note.isTimeAssumed &&
      // Work that is here before its deadline needs no one's word.
      note.at !== book.now &&
      line?.submittedAt === note.at &&
      !known.some((old) => old.repository === note.repository && old.at === note.at),
  );
  if (undated.every(({ note }) => punctual.includes(note.key))) return;
  const namesOf = (some: readonly Planned[]): string =>
    someNames(some.flatMap(({ line }) => line?.owner ?? []).sort());
  const { graceMinutes } = book.course.slipDays;
  const grace = graceMinutes > 0 ? `, with ${formatCount(graceMinutes, 'minute')} of grace` : '';
  const due = book.course.labs
    .flatMap(({ id, deadline }) => (id === lab ? formatTimes(deadline, plainTime) : []))
    .join();
  const changed = undated.filter(({ found }) => found.given.length > 0);
  const fact = [
    `${labName(lab)} was due ${due}${grace}. No submission time is known for the new work of ${namesOf(undated)}.`,
    ...(changed.length === 0
      ? []
      : [
          `For ${namesOf(changed)}, --times has only the time of other files. New files need a row with a later time.`,
        ]),
  ].join('\n');
  throw new UndatedWork(
    [
      `Nothing was collected. ${fact}`,
      'List the times in a CSV file with the columns login and submittedAt, and pass it with --times.',
      "For work that was on time, you can answer in a terminal instead. --yes doesn't answer that.",
    ].join('\n'),
    `${fact}\nWas all of it on time?`,
    undated.map(({ note }) => note.key),
  );
}

/** Throws `UsageError` if `--times` is the table of another lab, whose times would make late work seem on time. */
export function requireTimesOfLab(
  lab: string,
  planned: readonly Planned[],
  known: readonly UploadNote[],
): void {
  for (const { note, line } of planned) {
    const twin = known.find((old) => old.lab !== lab && old.times.some((time) => note.times.includes(time)));
    if (twin !== undefined && line !== undefined)
      throw new UsageError(
        plainText(
          `--times gives ${line.owner} a time that it gave for ${labName(twin.lab)} too. Add a column lab, which says to which lab each time belongs. Nothing was collected.`,
        ),
      );
  }
}

/** Runs `record`. If `requirePunctual` stops it and a person says yes, runs it again. No lock is held while she thinks. */
export async function askingIfPunctual(
  ask: Ask,
  record: (punctual: readonly string[]) => void,
): Promise<void> {
  try {
    record([]);
  } catch (error) {
    if (!(error instanceof UndatedWork) || !(await ask(error.question, null))) throw error;
    record(error.keys);
  }
}
