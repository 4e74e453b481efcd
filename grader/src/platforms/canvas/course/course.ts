/** Reads people, work and dates from a term's course in Canvas, and publishes to it. One instance serves one command. */

import type { DatedCourse } from '../../../course/policy/course.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { now } from '../../../files/times.ts';
import { formatCount, plainText } from '../../../plain-text.ts';
import {
  type Author,
  type Book,
  changeCanvasCourse,
  hasRoster,
  readCanvasCourse,
  recordRemarks,
  sourcesOf,
  type Term,
  waitsForRules,
} from '../../../term/gradebook/gradebook.ts';
import { printNeed, tellOnce } from '../../../term/status/staff/need.ts';
import { UsageError } from '../../../usage-error.ts';
import { whySkipped } from '../../feedback/platform-value.ts';
import type { Variables } from '../../transport/network.ts';
import { formatAddress, parseAddress } from '../api/address.ts';
import { Canvas, type Submission } from '../api/client.ts';
import { type Column, columnsOf, notesOn } from './assignments.ts';
import { collectAttempts } from './collect.ts';
import { recordDates } from './dates.ts';
import type { Answers } from './differences.ts';
import { ColumnGrades } from './grades.ts';
import { isEnrolled, type Matched } from './people.ts';
import { Publication } from './publish.ts';
import { matchClass, type Opened, requireClass, syncPeople } from './sync.ts';

export interface CanvasOptions {
  /** Without it, the term's course. */
  readonly address: string | undefined;
  /** The assignments that staff chose, by lab. */
  readonly columns: ReadonlyMap<string, string>;
  readonly usesGitHub: boolean;
}

export class CanvasCourse {
  readonly #opened: Opened;
  /** By assignment and user. */
  readonly #listed = new Map<string, Map<string, Submission>>();

  private constructor(opened: Opened) {
    this.#opened = opened;
  }

  /** Checks the course, and then remembers it. Throws `UsageError` before anything is written. */
  static async open(
    folder: string,
    course: DatedCourse,
    options: CanvasOptions,
    variables: Variables,
  ): Promise<CanvasCourse> {
    const stored = readCanvasCourse(folder);
    const address = parseAddress(options.address ?? stored?.address ?? '');
    const isKnown = stored?.address === formatAddress(address);
    const canvas = new Canvas(address, variables);
    const isLimited = await canvas.isLimited();
    const columns = columnsOf(course, await canvas.assignments(), {
      stored: isKnown ? stored : undefined,
      given: options.columns,
      usesGitHub: options.usesGitHub,
    });
    const users = await canvas.users();
    if (!isKnown || !hasRoster(folder)) requireClass(folder, course, users, isLimited);
    changeCanvasCourse(folder, () => ({
      address: formatAddress(address),
      ...columns.stored,
      ...(!isKnown && { remarks: [] }),
    }));
    for (const problem of columns.problems) printNeed(`canvas-setting ${problem}`, problem);
    return new CanvasCourse({ canvas, columns, users, isLimited });
  }

  /** Returns whether something is left to settle. */
  async syncPeople(folder: string, course: DatedCourse, answers: Answers, author: Author): Promise<boolean> {
    const isOpen = await syncPeople(this.#opened, folder, course, answers, author);
    return isOpen || this.#opened.columns.problems.length > 0;
  }

  /** Collects the work and the grades of these labs, and the due dates of all. */
  async collect(
    book: Book,
    labs: readonly string[],
    { isQuiet }: { readonly isQuiet: boolean },
  ): Promise<void> {
    const { canvas, columns, users } = this.#opened;
    for (const lab of labs) {
      const why = columns.missing.get(lab);
      if (why !== undefined && sourcesOf(book, lab).includes('canvas'))
        throw new UsageError(plainText(`${why}. Its work came from there.`));
      if (why !== undefined && !book.releases.some((one) => one.lab === lab))
        console.log(plainText(`Note: ${why}.`));
    }
    await recordDates(canvas, columns.all, book, matchClass(book, users));
    for (const column of columns.all) {
      const { lab, assignment, takesWork } = column;
      if (lab !== undefined && !book.releases.some((one) => one.lab === lab))
        for (const note of notesOn(book.course, column)) console.log(plainText(`Note: ${note}`));
      if (lab === undefined || !labs.includes(lab)) continue;
      const at = now();
      const submissions = await this.#submissions(book, column);
      const absent = book.students.map(({ login }) => ({
        lab,
        login,
        isAbsent: !submissions.has(login) || undefined,
      }));
      recordRemarks(book.folder, absent);
      new ColumnGrades(book, column).record(submissions);
      // Staff may have closed the assignment by changing its type.
      const isSource = takesWork || sourcesOf(book, lab).includes('canvas');
      const count = isSource ? await collectAttempts(canvas, book, lab, submissions, at) : 0;
      if (isSource && !isQuiet) console.log(`${lab}: ${formatCount(count, 'attempt')} in Canvas`);
      if (!isSource && [...submissions.values()].some(hasFiles))
        console.log(
          plainText(
            `Note: the uploads to "${column.name}" are not collected, because ${assignment.submission_types.includes('online_upload') ? "`platform` in course.json doesn't list canvas" : 'it takes no file uploads'}.`,
          ),
        );
    }
  }

  /** Shows the scores of these labs and the lab grade, and writes them and the comments if staff `agree`. Returns the number of problems. */
  async publish(
    term: Term,
    labs: readonly string[],
    agree: (question: string) => Promise<boolean>,
  ): Promise<number> {
    const { book } = term;
    const { canvas, columns, users } = this.#opened;
    const isReady = ({ lab }: Column): boolean =>
      lab === undefined
        ? whySkipped(term, lab) === undefined
        : labs.includes(lab) && !waitsForRules(book, lab);
    for (const [lab, why] of columns.missing)
      if (book.releases.some((one) => one.lab === lab))
        tellOnce(
          `canvas-missing ${lab}`,
          `The scores of ${labName(lab)} are not written to Canvas (${why}).`,
        );
    const kept = keptIn(book, matchClass(book, users));
    const all: Publication[] = [];
    for (const column of columns.all.filter(isReady))
      all.push(new Publication(term, column, await this.#submissions(book, column), kept));
    const lines = all.flatMap(({ preview }) => preview);
    if (lines.length > 0) {
      console.log(plainText(['\n— Scores for Canvas', ...lines].join('\n')));
      if (!(await agree(`Write ${formatCount(lines.length, 'score')} to Canvas?`))) {
        console.log('Nothing was written to Canvas.');
        return 1;
      }
    }
    let problemCount = columns.problems.length;
    for (const publication of all) problemCount += await publication.send(canvas);
    return problemCount;
  }

  /** By login. A command lists each assignment once. */
  async #submissions(book: Book, { assignment: { id } }: Column): Promise<Map<string, Submission>> {
    const listed = this.#listed.get(id) ?? (await this.#opened.canvas.submissions(id));
    this.#listed.set(id, listed);
    const { users } = matchClass(book, this.#opened.users);
    return new Map(
      book.students.flatMap(({ login }) => {
        const submission = listed.get(users.get(login)?.id ?? '');
        return submission === undefined ? [] : [[login, submission]];
      }),
    );
  }
}

function hasFiles({ submission_history: history }: Submission): boolean {
  return history.some(({ attachments }) => attachments.length > 0);
}

/** The students who aren't enrolled in Canvas, and of whom staff said that they haven't left. */
function keptIn({ folder }: Book, { users }: Matched): Set<string> {
  return new Set(
    readCanvasCourse(folder)?.declined.flatMap(({ login, change }) => {
      const user = users.get(login);
      return change === 'left' && !(user && isEnrolled(user)) ? login : [];
    }),
  );
}
