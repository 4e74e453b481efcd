/** Grades the submissions that a run of `deadline` needs. */

import { isDeepStrictEqual } from 'node:util';
import { readLabOf } from '../../../course/catalogue.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import type { Sandbox } from '../../../jail/sandbox.ts';
import { type Book, readSeen } from '../../../term/gradebook/gradebook.ts';
import { batch } from '../../../term/grading/batch.ts';
import { type Ask, adoptChecks, askingAboutChecks, checksOf } from '../../../term/grading/replaced-checks.ts';
import type { Agenda } from '../../../term/status/agenda.ts';
import { labsIn } from '../../../term/status/step.ts';
import { UsageError } from '../../../usage-error.ts';

/** A lab whose checks were refused is left out of the run. This throws `UsageError` for it after grading the others. */
export async function gradeAgenda(
  agenda: Agenda,
  openBook: () => Book,
  sandbox: Sandbox['kind'],
  ask?: Ask,
): Promise<void> {
  const book = openBook();
  const seen = readSeen(book.folder);
  const refusals: string[] = [];
  for (const lab of agenda.labs) {
    if (!book.work.some((one) => one.lab === lab && one.pushes.length > 0)) continue;
    const checks = checksOf([readLabOf(book.course, labNumber(lab))]);
    try {
      await askingAboutChecks(ask, () => adoptChecks(book.folder, checks));
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      refusals.push(error.message);
      agenda.leaveOut(lab);
    }
  }
  // Adopting checks adds a line.
  await gradeNeededRows(
    isDeepStrictEqual(readSeen(book.folder), seen) ? book : openBook(),
    agenda,
    openBook,
    sandbox,
  );
  if (refusals.length > 0) throw new UsageError(refusals.join('\n'));
}

/** A result can show that another push matters too, so this goes on until each needed row has had its turn. */
async function gradeNeededRows(
  book: Book,
  agenda: Agenda,
  openBook: () => Book,
  sandbox: Sandbox['kind'],
): Promise<void> {
  const steps = agenda.toGrade(book, sandbox);
  if (steps.length === 0) return;
  const labs = labsIn(steps).map(labNumber).join();
  const done = new Set<string>();
  let rows = steps.flatMap((step) => step.rows);
  do {
    await batch(book.course, {
      private: book.folder,
      labs,
      sandbox,
      pseudonyms: false,
      only: new Set(rows),
    });
    for (const row of rows) done.add(row);
    const left = rows.length === 0 ? [] : agenda.toGrade(openBook(), sandbox);
    rows = left.flatMap((step) => step.rows).filter((row) => !done.has(row));
  } while (rows.length > 0);
}
