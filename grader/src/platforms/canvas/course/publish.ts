/** Writes scores and comments to one assignment. Each run compares with Canvas, so it does only what is left. */

import { formatCount, plainText } from '../../../plain-text.ts';
import {
  hasRepository,
  type OwnerEntry,
  type StudentEntry,
  sourcesOf,
  type Term,
} from '../../../term/gradebook/gradebook.ts';
import { someNames } from '../../../term/status/next-step.ts';
import { recordPublished } from '../../../term/status/published.ts';
import { printNeed, tellOnce } from '../../../term/status/staff/need.ts';
import { platformValue } from '../../feedback/platform-value.ts';
import type { Canvas, Submission } from '../api/client.ts';
import { CanvasRefusal } from '../api/requests.ts';
import { formatScore } from '../numbers.ts';
import type { Column } from './assignments.ts';
import { type Comment, commentFor, isPosted } from './comments.ts';
import { ColumnGrades, shows } from './grades.ts';

interface Delivery {
  readonly entry: StudentEntry;
  readonly value: string | undefined;
  readonly comment: Comment | undefined;
}

export class Publication {
  readonly #term: Term;
  readonly #column: Column;
  /** By login. */
  readonly #submissions: Map<string, Submission>;
  readonly #users: ReadonlySet<string>;
  readonly #kept: ReadonlySet<string>;
  readonly #grades: ColumnGrades;
  readonly #deliveries: readonly Delivery[];
  /** The students and groups who get their pages in Canvas. */
  readonly #owners: readonly OwnerEntry[];
  /** The logins that each problem concerns. */
  readonly #problems = new Map<string, string[]>();

  constructor(term: Term, column: Column, submissions: Map<string, Submission>, kept: ReadonlySet<string>) {
    const { book } = term;
    this.#term = term;
    this.#column = column;
    this.#submissions = submissions;
    this.#users = new Set([...submissions.values()].map(({ user_id: id }) => id));
    this.#kept = kept;
    this.#grades = new ColumnGrades(book, column);
    const lab = term.labs.find(({ id }) => id === column.lab && sourcesOf(book, id).includes('canvas'));
    this.#owners = lab?.owners.filter(({ work }) => !hasRepository(book, work)) ?? [];
    const ownerOf = new Map(this.#owners.flatMap((owner) => owner.members.map((one) => [one, owner])));
    this.#deliveries = term.students.flatMap((entry): Delivery | [] => {
      const submission = submissions.get(entry.student.login);
      if (submission === undefined) {
        if (platformValue(book.course, entry, column.lab, []).kind === 'score')
          this.#fail(
            entry,
            "Canvas doesn't show them, so they get no score there. Check their canvasId, and that the assignment is assigned to them.",
          );
        return [];
      }
      const owner = ownerOf.get(entry);
      const news = lab && owner && commentFor(term, lab, owner, entry);
      const comment = news && !isPosted(news, submission, this.#users) ? news : undefined;
      const value = this.#grades.toWrite(entry, submission);
      return value === undefined && comment === undefined ? [] : { entry, value, comment };
    });
  }

  /** A line for each score that would be written. */
  get preview(): string[] {
    const { name, points } = this.#column;
    return this.#deliveries.flatMap(({ entry, value }) => {
      if (value === undefined) return [];
      const score = { EX: 'excused', '': 'no grade' }[value] ?? `${value} of ${formatScore(points)}`;
      return `  ${name}  ${entry.student.login}  ${score}`;
    });
  }

  /** Returns the number of problems. One student's problem stops no other. */
  async send(canvas: Canvas): Promise<number> {
    const { name, assignment } = this.#column;
    const counts = { scores: 0, comments: 0 };
    try {
      for (const { entry, value, comment } of this.#deliveries) {
        // Staff may have changed a grade since the list was read, and another assistant may have posted.
        await this.#attempt(entry, async () => {
          const submission = await this.#read(canvas, entry);
          if (value !== undefined && this.#grades.toWrite(entry, submission) === value)
            counts.scores += Number(await this.#writeScore(canvas, entry, submission.user_id, value));
        });
        const submission = this.#submissions.get(entry.student.login);
        if (comment === undefined || submission === undefined || isPosted(comment, submission, this.#users))
          continue;
        await this.#attempt(entry, async () => {
          await canvas.comment(assignment.id, submission, comment.make(), (one) =>
            isPosted(comment, one, this.#users),
          );
          counts.comments++;
        });
      }
    } finally {
      this.#grades.record(this.#submissions);
    }
    const failed = new Set(
      this.#deliveries.flatMap(({ entry, comment }) =>
        comment && [...this.#problems.values()].some((logins) => logins.includes(entry.student.login))
          ? entry
          : [],
      ),
    );
    recordPublished(
      this.#term,
      this.#owners.filter(({ members }) => !members.some((one) => failed.has(one))),
    );
    if (counts.scores + counts.comments > 0)
      console.log(
        plainText(
          `${name}: wrote ${formatCount(counts.scores, 'score')} and ${formatCount(counts.comments, 'comment')} to Canvas.`,
        ),
      );
    if (counts.scores > 0 && assignment.post_manually)
      printNeed(
        `canvas-post ${name} ${this.#term.book.now}`,
        `${name}: Canvas hides new scores until you choose "Post Grades" in its gradebook.`,
      );
    for (const [problem, logins] of this.#problems)
      printNeed(`canvas-write ${name} ${logins}`, `${name}, ${someNames([...new Set(logins)])}: ${problem}`);
    return this.#problems.size;
  }

  /** Reads the score back, and returns whether it is ours. */
  async #writeScore(canvas: Canvas, entry: StudentEntry, user: string, value: string): Promise<boolean> {
    await canvas.grade(this.#column.assignment.id, user, value, (one) => shows(one, value));
    const isStored = shows(await this.#read(canvas, entry), value);
    if (isStored) this.#grades.noteWritten(entry.student.login, value);
    else
      this.#fail(
        entry,
        'Canvas shows another score than the one that was written. Check the late policy and the grading of the assignment.',
      );
    return isStored;
  }

  async #read(canvas: Canvas, { student: { login } }: StudentEntry): Promise<Submission> {
    const submission = await canvas.submission(
      this.#column.assignment.id,
      this.#submissions.get(login)?.user_id ?? '',
    );
    this.#submissions.set(login, submission);
    return submission;
  }

  async #attempt(entry: StudentEntry, write: () => Promise<void>): Promise<void> {
    try {
      await write();
    } catch (error) {
      if (!(error instanceof CanvasRefusal)) throw error;
      this.#fail(
        entry,
        [401, 403, 404].includes(error.status)
          ? `Canvas refused it with status ${error.status}. Their enrollment may have ended, the grading period may be closed, or the token may not grade.`
          : error.message,
      );
    }
  }

  /** Staff can't settle the problem of a student whom they kept although she isn't enrolled in Canvas. */
  #fail({ student }: StudentEntry, problem: string): void {
    const { login } = student;
    const { name } = this.#column;
    if (this.#kept.has(login)) tellOnce(`canvas-kept ${name} ${login}`, `${name}, ${login}: ${problem}`);
    else this.#problems.set(problem, [...(this.#problems.get(problem) ?? []), login]);
  }
}
