/** Grades the submissions that a run of `deadline` needs. */

import { readLabOf } from '../../../course/catalogue.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import type { Sandbox } from '../../../jail/sandbox.ts';
import { isPastTerm } from '../../../term/gradebook/age/results.ts';
import { seenIn } from '../../../term/gradebook/age/sources.ts';
import type { Book } from '../../../term/gradebook/book/book.ts';
import { batch } from '../../../term/grading/batch.ts';
import { recordChecks } from '../../../term/grading/outdated.ts';
import type { Agenda } from '../../../term/status/agenda.ts';
import { labsIn } from '../../../term/status/step.ts';

/** A result can show that another push matters too, so this goes on until each needed row has had its turn. */
export async function gradeAgenda(
  agenda: Agenda,
  openBook: () => Book,
  sandbox: Sandbox['kind'],
): Promise<void> {
  const book = openBook();
  noteChecks(book, agenda);
  const steps = agenda.toGrade(openBook(), sandbox);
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

function noteChecks(book: Book, agenda: Agenda): void {
  const labs = agenda.labs.filter((lab) => book.work.some((one) => one.lab === lab && one.pushes.length > 0));
  if (labs.length === 0) return;
  if (isPastTerm(book.course))
    console.log(
      'Note: labs/course.json has the dates of a later term, so changed checks outdate no result of this one.',
    );
  // From now on, results of earlier releases are compared with today's checks too.
  const unnoted = labs.filter((lab) =>
    seenIn(book)
      .of(lab, '')
      .every(({ what }) => what !== 'checks'),
  );
  recordChecks(
    book.folder,
    book.course,
    unnoted.map((lab) => readLabOf(book.course, labNumber(lab))),
  );
}
