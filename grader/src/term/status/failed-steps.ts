/** The steps of `deadline` that failed. `seen.jsonl` has their tasks for each owner, and a failure counts until midnight. */

import { type Book, oncePerBook, readSeen, recordSeen, type Seen } from '../gradebook/gradebook.ts';
import { byOwner } from '../lookup.ts';
import { endOfDay } from './next-step.ts';
import type { Step } from './step.ts';

const failuresIn = oncePerBook(({ folder, now, course }) => {
  const yesterday = endOfDay(Date.parse(now), course.timeZone, -1);
  return byOwner(
    readSeen(folder).flatMap(({ lab, what, owner = '', at = '', tasks = [] }) =>
      what === 'failed' && Date.parse(at) > yesterday ? { lab, owner, tasks } : [],
    ),
  );
});

export function failedTasks(book: Book, lab: string, owner: string): readonly string[] {
  return failuresIn(book)(lab, owner)[0]?.tasks ?? [];
}

/** A step has failed if it was `tried` and is still `left`. Returns whether the record has changed. */
export function recordFailures(book: Book, tried: readonly Step[], left: readonly Step[]): boolean {
  const lines = book.work.flatMap(({ lab, owner }): Seen | [] => {
    const tasksIn = (steps: readonly Step[]): string[] =>
      steps.flatMap((step) =>
        step.lab === lab && !step.isRoutine && step.owners.includes(owner) ? step.task : [],
      );
    const tasks = tasksIn(left).filter((task) => tasksIn(tried).includes(task));
    const isKnown = tasks.join() === failedTasks(book, lab, owner).join();
    return isKnown ? [] : { lab, what: 'failed', owner, at: book.now, tasks };
  });
  if (lines.length > 0) recordSeen(book.folder, lines);
  return lines.length > 0;
}
