import { randomUUID } from 'node:crypto';
import { commandLine } from '../../course/command-line.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { now } from '../../files/times.ts';
import {
  type Book,
  changeFolder,
  groupExtension,
  isRepeated,
  needsGrading,
  perform,
  requireShownRelease,
  type Step,
  type Subject,
  type Taken,
  undo,
  withEffects,
} from '../gradebook/gradebook.ts';
import type { Activity, Change } from '../pages/frame/activity.tsx';
import { refusalOf } from '../replies.ts';
import { approve, fieldOf, requireKnownPath, stepOf } from './forms.ts';

/** Grades a lab, or only the work of one student or group. Resolves to whether everything has a final result. */
export type Grade = (lab: string, name: string | undefined) => Promise<boolean>;

const ALREADY_RECORDED: Result = {
  message: 'Nothing was changed: this is already recorded or settled.',
  isIdle: true,
};
const ALREADY_UNDONE = 'Nothing was changed: this is already undone.';

interface Done extends Change {
  readonly step: Step | undefined;
  readonly subject: Subject;
  readonly ids: readonly string[];
}

/** What a form did. */
export interface Result {
  readonly change?: Change | undefined;
  readonly message?: string | undefined;
  /** The folder already had this state, so nothing that was typed is recorded. */
  readonly isIdle?: true;
  /** The id of the change that it took back. */
  readonly undone?: string;
  /** The id of the grading that it started. */
  readonly task?: string | undefined;
}

/** Carries out the forms of one server, and remembers their changes so that they can be undone. It doesn't know which tab sent which. */
export class UndoLog {
  readonly #id = randomUUID();
  readonly #folder: string;
  readonly #read: () => Book;
  readonly #by: string;
  readonly #grade: Grade;
  readonly #sent = new Map<string, Result>();
  readonly #done = new Map<string, Done>();
  readonly #failures = new Map<string, string>();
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

  get activity(): Activity {
    return { server: this.#id, isGrading: this.#waitingCount > 0, failures: this.#failures };
  }

  /** Throws `UsageError` and changes nothing if the form is invalid. A form that is sent again changes nothing. */
  submit(action: string, form: URLSearchParams): Result {
    const key = JSON.stringify([fieldOf(form, 'form') || this.#id, action, [...form]]);
    const sent = this.#sent.get(key);
    if (sent?.change && !this.#done.has(sent.change.id)) return { message: ALREADY_UNDONE };
    if (sent !== undefined) return sent;
    const result = changeFolder(this.#folder, () =>
      action === 'undo' ? this.#undo(fieldOf(form, 'change')) : this.#take(action, form, key),
    );
    if (form.has('form')) this.#sent.set(key, result);
    return result;
  }

  #take(action: string, form: URLSearchParams, key: string): Result {
    const author = { by: this.#by, at: now(), key };
    const step = action === 'approve' ? undefined : stepOf(action, form);
    if (step?.type === 'submission') requireKnownPath(this.#read(), step);
    if (step?.values.basis && isRepeated(this.#read(), step)) return ALREADY_RECORDED;
    if (step?.type === 'release') requireShownRelease(this.#read(), step.lab, fieldOf(form, 'shown'));
    const subject = {
      name: fieldOf(form, 'owner'),
      lab: fieldOf(form, 'lab'),
      id: step?.values.id,
      values: step?.values,
    };
    const take = (): Taken =>
      step ? perform(this.#folder, this.#read, step, author) : approve(this.#read(), form, author);
    const { result: taken, book, lines } = withEffects(this.#folder, this.#read, subject, take);
    const task = step && needsGrading(book, step) ? this.#gradeAfter(step) : undefined;
    if (taken.length === 0) return task ? { task } : ALREADY_RECORDED;
    let message: string | undefined;
    if (step?.type === 'extension') message = groupExtension(book, step)?.text;
    if (step?.type === 'release')
      message = `Released, but students don't see it yet. \`${commandLine('deadline')}\` publishes it.`;
    const about = [subject.name.replace(/^@/, ''), subject.lab && labName(subject.lab)]
      .filter(Boolean)
      .join(', ');
    const text = `${about && `${about}: `}${step?.label ?? 'Record the attempt'}`;
    const change = { id: randomUUID(), text, effects: lines, canUndo: taken !== 'released' };
    this.#done.set(change.id, { ...change, step, subject, ids: taken === 'released' ? [] : taken });
    return { change, message, task };
  }

  #undo(id: string): Result {
    const done = this.#done.get(id);
    if (!done?.canUndo) return { message: ALREADY_UNDONE, undone: id };
    const { step, subject, ids, text } = done;
    const { lines } = withEffects(this.#folder, this.#read, subject, () =>
      undo(this.#folder, this.#read, ids, { by: this.#by, at: now() }),
    );
    this.#done.delete(id);
    // Grading that is under way can still replace the result of a plain folder.
    const isGrading = step && (this.#waitingCount > 0 || needsGrading(this.#read(), step));
    const task = isGrading ? this.#gradeAfter(step) : undefined;
    return { message: [`Undone: ${text}`, ...lines].join('\n'), undone: id, task };
  }

  /** Grading takes long, so it runs in the background, one batch at a time. Returns the id of this task. */
  #gradeAfter(step: Step): string {
    const task = randomUUID();
    this.#waitingCount++;
    this.#grading = this.#grading.then(async () => {
      try {
        if (needsGrading(this.#read(), step) && !(await this.#grade(step.lab, step.name || undefined)))
          this.#failures.set(task, 'Some work has no final score. The terminal of this server says why.');
      } catch (error) {
        this.#failures.set(task, `Grading failed. ${refusalOf(error)}`);
      } finally {
        this.#waitingCount--;
      }
    });
    return task;
  }
}
