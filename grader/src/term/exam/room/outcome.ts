/** Records and undoes the outcome of an exam. */

import { now } from '../../../files/times.ts';
import { UsageError } from '../../../usage-error.ts';
import {
  adjust,
  type Book,
  findDecision,
  MARKS,
  type Marks,
  ORAL_KINDS,
  type OralResult,
  recordedWith,
  rowsOfExam,
  takeBack,
} from '../../gradebook/gradebook.ts';
import { commitOf } from '../draw.ts';
import { changeDraft, requireSeen, type Sitting } from './drafts.ts';
import { type Agenda, topicOf } from './queue.ts';

/** Returns false, and saves only the draft, if the page didn't show all recorded attempts. A form that is sent again changes nothing. */
export function recordOutcome(
  book: Book,
  sitting: Sitting,
  { labs }: Agenda,
  form: URLSearchParams,
): boolean {
  const { by, examinee } = sitting;
  const { login } = examinee.entry.student;
  const field = (name: string): string => form.get(name)?.trim() ?? '';
  const outcome = (Object.keys(ORAL_KINDS) as OralResult[]).find((one) => one === field('outcome'));
  if (outcome === undefined) throw new UsageError('Nothing was recorded: choose passed, failed or absent.');
  const request = JSON.stringify([field('form'), login, outcome]);
  if (recordedWith(book, request).length > 0) return true;
  const texts = { note: field('note'), comment: field('comment'), outcome };
  const shown = form.get('shown')?.split(' ') ?? examinee.attempts.map(({ id }) => id);
  const isRefused = examinee.attempts.some(({ id }) => !shown.includes(id));
  const { answers } = changeDraft({ ...sitting, shown }, (draft) => {
    requireSeen(sitting, draft);
    const known = draft.known.filter((id) => shown.includes(id));
    return { ...texts, ...(isRefused && { isRefused }), known };
  });
  if (isRefused) return false;
  // A form can also have the marks themselves, in fields such as `lab4-0`.
  const posted = labs.flatMap(({ own: { work }, exam }) =>
    (exam?.questions ?? []).map((question, i) => ({
      topic: topicOf(work.lab, question),
      mark: MARKS.find((one) => one === field(`${work.lab}-${i}`)),
      hints: [],
      repair: undefined,
    })),
  );
  const marks: Marks = [...Object.values(answers), ...posted].flatMap(
    ({ topic, mark, hints, repair }): Marks => {
      if (repair !== undefined) return [[topic, mark ?? 'open', hints, repair]];
      if (hints.length > 0) return [[topic, mark ?? 'open', hints]];
      return mark === undefined ? [] : [[topic, mark]];
    },
  );
  // An exam that has begun stays on its code, even if another submission counts by now.
  const commits = labs
    .flatMap(
      ({ own, exam }) =>
        (exam && exam.commit !== commitOf(own) ? exam.commit : own.graded?.grading.commit) ?? [],
    )
    .join(' ');
  const rows = rowsOfExam({ ...texts, login, lab: undefined, by, at: now(), commits, marks });
  const [attempt] = adjust(book.folder, book.course, rows, request);
  changeDraft(sitting, () => ({ recordedAs: attempt?.id, known: shown, isRefused: undefined }));
  return true;
}

export function undoOutcome(book: Book, { by, examinee }: Sitting, id: string): void {
  const attempt = examinee.attempts.find((one) => one.id === id);
  // It may have been undone already.
  if (attempt === undefined) return;
  takeBack(book, [findDecision(book, id)], 'Undone on the exam page', { by, at: now() });
}
