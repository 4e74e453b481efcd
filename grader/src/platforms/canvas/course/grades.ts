/** Tells the grades that the tool wrote from those that staff changed in Canvas. */

import {
  type Book,
  type CanvasRemark,
  changeFolder,
  readWritten,
  recordRemarks,
  recordWritten,
  type StudentEntry,
  type WrittenGrade,
} from '../../../term/gradebook/gradebook.ts';
import { platformValue } from '../../feedback/platform-value.ts';
import type { Submission } from '../api/client.ts';
import { formatScore, gradeOf } from '../numbers.ts';
import type { Column } from './assignments.ts';
import { mayReplace } from './cases.ts';

/** In `canvas.jsonl`, the basis of a grade that was written to Canvas itself. */
const API = 'api';

/** Points with at most two decimals, `EX`, or empty. Canvas's own score for missing work is no grade. */
function valueIn({ excused, entered_score: score, grader_id: grader }: Submission): string {
  if (excused) return 'EX';
  return score === null || score === undefined || grader === null ? '' : String(Number(score.toFixed(2)));
}

/** Whether the student sees this value, without a deduction. */
export function shows(submission: Submission, value: string): boolean {
  return (
    valueIn(submission) === value &&
    (value === '' || value === 'EX' || submission.score === submission.entered_score)
  );
}

/** The grades in one column. */
export class ColumnGrades {
  readonly #book: Book;
  readonly #column: Column;
  readonly #written = new Map<string | undefined, WrittenGrade>();
  readonly #new: WrittenGrade[] = [];

  constructor(book: Book, column: Column) {
    this.#book = book;
    this.#column = column;
    for (const line of readWritten(book.folder))
      if (line.assignment === column.assignment.id)
        this.#written.set(book.enrollment.byLogin.get(line.login)?.login, line);
  }

  /** What to write for a student, if anything. */
  toWrite(entry: StudentEntry, submission: Submission): string | undefined {
    const { login } = entry.student;
    const released = platformValue(this.#book.course, entry, this.#column.lab, []);
    const value = gradeOf(released, this.#column.points);
    const current = valueIn(submission);
    if (value === current) this.noteWritten(login, value);
    const foreign = this.#foreign(login, submission);
    if (foreign && (released.kind === 'held' || !mayReplace(this.#book, login, this.#column.key, foreign)))
      return undefined;
    // While she is held back, our last grade stays. A new attempt makes Canvas deduct from it, which is undone.
    const wanted = released.kind === 'held' ? current : (value ?? '');
    return shows(submission, wanted) ? undefined : wanted;
  }

  noteWritten(login: string, value: string): void {
    const old = this.#written.get(login);
    if (old?.value === value && old.basis === API) return;
    const { assignment, lab } = this.#column;
    const line = { at: this.#book.now, assignment: assignment.id, lab, login, value, basis: API };
    this.#written.set(login, line);
    this.#new.push(line);
  }

  /** Records the grades that the tool wrote, and notes those that someone else entered. */
  record(submissions: ReadonlyMap<string, Submission>): void {
    const { folder } = this.#book;
    changeFolder(folder, () => {
      if (this.#new.length > 0) recordWritten(folder, this.#new.splice(0));
      recordRemarks(
        folder,
        [...submissions].map(([login, one]) => ({
          lab: this.#column.key,
          login,
          grade: this.#foreign(login, one),
        })),
      );
    });
  }

  #foreign(login: string, submission: Submission): CanvasRemark['grade'] {
    const value = valueIn(submission);
    const ours = this.#written.get(login);
    // A file with scores may never have been imported.
    if (value === ours?.value || (value === '' && ours?.basis !== API)) return undefined;
    return { value, of: formatScore(this.#column.points), at: submission.graded_at ?? '' };
  }
}
