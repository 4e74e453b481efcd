import { randomUUID } from 'node:crypto';
import { commandLine } from '../../course/command-line.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { now } from '../../files/times.ts';
import type { Book } from '../gradebook/book/book.ts';
import { type Subject, withEffects } from '../gradebook/effects/effects.ts';
import type { Step } from '../gradebook/remedies/action.ts';
import { canUndo, needsGrading, perform, undo } from '../gradebook/remedies/actions.ts';
import type { Edit } from '../gradebook/remedies/edit.ts';
import { groupExtension } from '../gradebook/remedies/favors.ts';
import { changeFolder } from '../gradebook/tables/change.ts';
import type { Activity, Change } from '../pages/frame/activity.tsx';
import { approve, fieldOf, requireKnownPath, stepOf } from './forms.ts';

/** Grades a lab, or only the work of one student or group. Resolves to whether everything has a final result. */
export type Grade = (lab: string, name: string | undefined) => Promise<boolean>;

interface Done extends Change {
  readonly step: Step | undefined;
  readonly subject: Subject;
  readonly edits: readonly Edit[];
}

/** Carries out the forms of one server, and remembers their changes so that they can be undone. */
export class UndoLog {
  readonly #id = randomUUID();
  readonly #folder: string;
  readonly #read: () => Book;
  readonly #by: string;
  readonly #grade: Grade;
  readonly #sent = new Set<string>();
  /** Newest first. */
  #done: readonly Done[] = [];
  #message: string | undefined;
  #waitingCount = 0;
  #grading: Promise<void> = Promise.resolve();

  constructor(folder: string, read: () => Book, by: string, grade: Grade) {
    this.#folder = folder;
    this.#read = read;
    this.#by = by;
    this.#grade = grade;
  }

  /** Resolves when nothing is being graded. */
  get grading(): Promise<void> {
    return this.#grading;
  }

  /** For the next page. A message is shown once. */
  takeActivity(): Activity {
    const message = this.#message;
    this.#message = undefined;
    return { changes: this.#done, message, isGrading: this.#waitingCount > 0 };
  }

  /** Throws `UsageError` and changes nothing if the form is invalid. A form that is sent again changes nothing. */
  submit(action: string, form: URLSearchParams): void {
    const key = JSON.stringify([fieldOf(form, 'form') || this.#id, action, [...form]]);
    if (this.#sent.has(key)) return;
    changeFolder(this.#folder, () =>
      action === 'undo' ? this.#undo(fieldOf(form, 'change')) : this.#take(action, form, key),
    );
    if (form.has('form')) this.#sent.add(key);
  }

  #take(action: string, form: URLSearchParams, key: string): void {
    const author = { by: this.#by, at: now(), key };
    const step = action === 'approve' ? undefined : stepOf(action, form);
    if (step?.type === 'submission') requireKnownPath(this.#read(), step);
    const subject = { name: fieldOf(form, 'owner'), lab: fieldOf(form, 'lab') };
    const take = (): readonly Edit[] =>
      step ? perform(this.#folder, this.#read, step, author) : approve(this.#read(), form, author);
    const { result: edits, book, lines } = withEffects(this.#folder, this.#read, subject, take);
    const isGrading = step !== undefined && needsGrading(book, step);
    if (isGrading) this.#gradeAfter(step);
    if (edits.length === 0) {
      if (!isGrading) this.#message = 'Nothing was changed: this is already recorded or settled.';
      return;
    }
    if (step?.type === 'extension') this.#message = groupExtension(book, step)?.text;
    if (step?.type === 'release')
      this.#message = `Released, but students don't see it yet. \`${commandLine('deadline')}\` publishes it.`;
    const about = [subject.name, subject.lab && labName(subject.lab)].filter(Boolean).join(', ');
    const text = `${about && `${about}: `}${step?.label ?? 'Record the attempt'}`;
    const done = { id: randomUUID(), text, effects: lines, canUndo: canUndo(edits), step, subject, edits };
    this.#done = [done, ...this.#done];
  }

  #undo(id: string): void {
    const done = this.#done.find((one) => one.id === id && one.canUndo);
    if (done === undefined) {
      this.#message = 'Nothing was changed: this is already undone.';
      return;
    }
    const { lines } = withEffects(this.#folder, this.#read, done.subject, () =>
      undo(this.#folder, this.#read, done.edits, { by: this.#by, at: now() }),
    );
    this.#done = this.#done.filter((one) => one !== done);
    this.#message = [`Undone: ${done.text}`, ...lines].join('\n');
    // Grading that is under way can still replace the result of a plain folder.
    if (done.step && (this.#waitingCount > 0 || needsGrading(this.#read(), done.step)))
      this.#gradeAfter(done.step);
  }

  /** Grading takes long, so it runs in the background, one batch at a time. */
  #gradeAfter(step: Step): void {
    this.#waitingCount++;
    this.#grading = this.#grading.then(async () => {
      try {
        if (needsGrading(this.#read(), step) && !(await this.#grade(step.lab, step.name || undefined)))
          this.#message = 'Some work has no final result. The terminal of this server says why.';
      } catch (error) {
        this.#message = `Grading failed: ${error instanceof Error ? error.message : String(error)}`;
      } finally {
        this.#waitingCount--;
      }
    });
  }
}
