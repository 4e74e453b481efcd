/** Reads people, work and dates from a term's course in Canvas, and publishes to it. One instance serves one command. */

import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Temporal } from 'temporal-polyfill';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { now } from '../../../files/times.ts';
import { formatCount, plainText } from '../../../plain-text.ts';
import {
  type Author,
  type Book,
  changeCanvasCourse,
  changeFolder,
  hasRoster,
  isGroupLab,
  misnamedAdvice,
  nameKey,
  openBook,
  perform,
  readCanvasCourse,
  recordRemarks,
  sourcesOf,
  type Term,
  waitsForRules,
} from '../../../term/gradebook/gradebook.ts';
import { keepNeed, printNeed } from '../../../term/status/staff/need.ts';
import { UsageError } from '../../../usage-error.ts';
import { whySkipped } from '../../feedback/platform-value.ts';
import type { Variables } from '../../transport/network.ts';
import { formatAddress, parseAddress } from '../api/address.ts';
import { Canvas, type Named, type Submission, type User } from '../api/client.ts';
import { type Column, type Columns, columnsOf, notesOn } from './assignments.ts';
import { collectAttempts } from './collect.ts';
import { type Answers, agreed } from './differences.ts';
import { ColumnGrades } from './grades.ts';
import { type Move, movesIn } from './groups.ts';
import {
  type Difference,
  isEnrolled,
  type Matched,
  matchUsers,
  newStudents,
  rosterChangesOf,
} from './people.ts';
import { Publication } from './publish.ts';
import { changeGroups, changeRoster } from './tables.ts';

export interface CanvasOptions {
  /** Without it, the term's course. */
  readonly address: string | undefined;
  /** The assignments that staff chose, by lab. */
  readonly columns: ReadonlyMap<string, string>;
  readonly usesGitHub: boolean;
}

export class CanvasCourse {
  readonly #canvas: Canvas;
  readonly #columns: Columns;
  readonly #users: readonly User[];
  readonly #isLimited: boolean;
  /** By assignment and user. */
  readonly #listed = new Map<string, Map<string, Submission>>();

  private constructor(canvas: Canvas, columns: Columns, users: readonly User[], isLimited: boolean) {
    this.#canvas = canvas;
    this.#columns = columns;
    this.#users = users;
    this.#isLimited = isLimited;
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
    return new CanvasCourse(canvas, columns, users, isLimited);
  }

  /** Brings the roster and the groups up to date, as far as staff agree. Returns whether something is left to settle. */
  async syncPeople(folder: string, course: DatedCourse, answers: Answers, author: Author): Promise<boolean> {
    const open = (): Book => openBook(folder, course, { withChoices: false });
    const sections = await this.#canvas.sections();
    const isFirst = !hasRoster(folder);
    if (isFirst) {
      const rows = newStudents(this.#users, sections);
      changeFolder(folder, () => changeRoster(folder, rows));
      console.log(
        `Wrote ${formatCount(rows.length, 'student')} from Canvas to ${join(folder, 'roster.csv')}`,
      );
    }
    const before = open();
    const matched = this.#match(before);
    for (const [login, text] of matched.doubts) printNeed(`canvas-ids ${login}`, text);
    for (const problem of this.#columns.problems) printNeed(`canvas-setting ${problem}`, problem);
    for (const { login } of before.enrollment.listedButLeft) {
      const user = matched.users.get(login);
      if (user && isEnrolled(user))
        tellOnce(
          `canvas-back ${login}`,
          `${login} is in left.csv, but enrolled in Canvas. If the student is back, take back the withdrawal on the report's first page.`,
        );
    }
    const people = await agreed(folder, rosterChangesOf(before, matched, sections, this.#isLimited), answers);
    const isLeaver = ({ kind }: Difference): boolean => kind === 'leaver';
    const [leavers, rows] = [
      people.accepted.filter(isLeaver),
      people.accepted.filter((one) => !isLeaver(one)),
    ];
    if (people.accepted.length > 0)
      changeFolder(folder, () => {
        if (!isDeepStrictEqual(open().students, before.students))
          throw new UsageError(
            'Nothing was changed, because roster.csv has changed meanwhile. Repeat the command.',
          );
        if (rows.length > 0) changeRoster(folder, rows);
        const login = leavers.map((one) => one.login).join();
        if (login !== '')
          perform(folder, open, { type: 'left', lab: '', name: '', values: { login } }, author);
        // A change that makes the tables invalid is undone.
        open();
      });

    const book = people.accepted.length > 0 ? open() : before;
    const moves = await this.#moves(book);
    const groups = isFirst ? { accepted: moves, isOpen: false } : await agreed(folder, moves, answers);
    if (groups.accepted.length > 0)
      changeFolder(folder, () => {
        changeGroups(open(), groups.accepted);
        open();
      });
    if (isFirst && moves.length > 0) console.log(`Wrote their groups to ${join(folder, 'groups.csv')}`);
    return matched.doubts.size + this.#columns.problems.length > 0 || people.isOpen || groups.isOpen;
  }

  /** The groups of a released lab are no longer compared, since students regroup for the next one. */
  async #moves(book: Book): Promise<Move[]> {
    const { users } = this.#match(book);
    const sets = new Map<string, Named[]>();
    const moves: Move[] = [];
    for (const {
      lab,
      assignment: { group_category_id: set },
    } of this.#columns.all) {
      if (!lab || !set || !isGroupLab(book.course, lab) || book.releases.some((one) => one.lab === lab))
        continue;
      const groups = sets.get(set) ?? (await this.#canvas.groups(set));
      sets.set(set, groups);
      moves.push(...movesIn(book, lab, groups, users));
    }
    return moves;
  }

  /** Collects the work and the grades of these labs, and the due dates of all. */
  async collect(
    book: Book,
    labs: readonly string[],
    { isQuiet }: { readonly isQuiet: boolean },
  ): Promise<void> {
    for (const lab of labs) {
      const why = this.#columns.missing.get(lab);
      if (why !== undefined && sourcesOf(book, lab).includes('canvas'))
        throw new UsageError(plainText(`${why}. Its work came from there.`));
      if (why !== undefined && !book.releases.some((one) => one.lab === lab))
        console.log(plainText(`Note: ${why}.`));
    }
    await this.#recordDates(book);
    for (const column of this.#columns.all) {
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
      const count = isSource ? await collectAttempts(this.#canvas, book, lab, submissions, at) : 0;
      if (isSource && !isQuiet) console.log(`${lab}: ${formatCount(count, 'attempt')} in Canvas`);
      if (!isSource && [...submissions.values()].some(hasFiles))
        console.log(
          plainText(
            `Note: the uploads to "${column.name}" are not collected, because ${assignment.submission_types.includes('online_upload') ? "`platform` in course.json doesn't list canvas" : 'it takes no file uploads'}.`,
          ),
        );
    }
  }

  async #recordDates(book: Book): Promise<void> {
    const columns = this.#columns.all.flatMap(({ lab, assignment: { id } }) =>
      lab === undefined ? [] : { lab, id },
    );
    if (columns.length === 0) return;
    const dates = await this.#canvas.dueDates(columns.map(({ id }) => id));
    const { users } = this.#match(book);
    const localTimes = new Map<string, string>();
    const remarks = columns.flatMap(({ lab, id }) =>
      book.students.flatMap(({ login }) => {
        const user = users.get(login);
        if (user === undefined) return [];
        const at = dates[id]?.[user.id]?.due_at;
        if (!at) return { lab, login, due: undefined };
        // Canvas turns 23:59 into 23:59:59, so the seconds are left out.
        const due =
          localTimes.get(at) ??
          Temporal.Instant.from(at)
            .toString({ timeZone: book.course.timeZone })
            .slice(0, 'YYYY-MM-DDThh:mm'.length);
        localTimes.set(at, due);
        return { lab, login, due: due === book.datesOf(login, lab).usual.local ? undefined : due };
      }),
    );
    recordRemarks(book.folder, remarks);
  }

  /** Shows the scores of these labs and the lab grade, and writes them and the comments if staff `agree`. Returns the number of problems. */
  async publish(
    term: Term,
    labs: readonly string[],
    agree: (question: string) => Promise<boolean>,
  ): Promise<number> {
    const { book } = term;
    const isReady = ({ lab }: Column): boolean =>
      lab === undefined
        ? whySkipped(term, lab) === undefined
        : labs.includes(lab) && !waitsForRules(book, lab);
    for (const [lab, why] of this.#columns.missing)
      if (book.releases.some((one) => one.lab === lab))
        tellOnce(
          `canvas-missing ${lab}`,
          `The scores of ${labName(lab)} are not written to Canvas (${why}).`,
        );
    const all: Publication[] = [];
    for (const column of this.#columns.all.filter(isReady))
      all.push(new Publication(term, column, await this.#submissions(book, column)));
    const lines = all.flatMap(({ preview }) => preview);
    if (lines.length > 0) {
      console.log(plainText(['\n— Scores for Canvas', ...lines].join('\n')));
      if (!(await agree(`Write ${formatCount(lines.length, 'score')} to Canvas?`))) {
        console.log('Nothing was written to Canvas.');
        return 1;
      }
    }
    let problemCount = 0;
    for (const publication of all) problemCount += await publication.send(this.#canvas);
    return problemCount;
  }

  /** By login. A command lists each assignment once. */
  async #submissions(book: Book, { assignment: { id } }: Column): Promise<Map<string, Submission>> {
    const listed = this.#listed.get(id) ?? (await this.#canvas.submissions(id));
    this.#listed.set(id, listed);
    const { users } = this.#match(book);
    return new Map(
      book.students.flatMap(({ login }) => {
        const submission = listed.get(users.get(login)?.id ?? '');
        return submission === undefined ? [] : [[login, submission]];
      }),
    );
  }

  #match({ students, enrollment }: Book): Matched {
    return matchUsers([...students, ...enrollment.listedButLeft], this.#users);
  }
}

/** Staff may want it that way, so it is no problem, and cron sends no reminder. */
function tellOnce(key: string, text: string): void {
  console.log(plainText(text));
  keepNeed({ keys: [key], lines: [text], isMailedOnce: true });
}

function hasFiles({ submission_history: history }: Submission): boolean {
  return history.some(({ attachments }) => attachments.length > 0);
}

/** A wrong address must not add a second class to the roster. */
function requireClass(folder: string, course: DatedCourse, users: readonly User[], isLimited: boolean): void {
  const refusal = (text: string): UsageError => new UsageError(`${text} Nothing was changed.`);
  if (!users.some(isEnrolled)) throw refusal('This course in Canvas has no students yet.');
  if (!hasRoster(folder)) {
    const misnamed = misnamedAdvice(folder, 'roster.csv');
    if (misnamed !== undefined) throw refusal(misnamed);
    if (isLimited)
      throw refusal(
        "The token sees only some sections, so the roster would lack the others. Use a teacher's token.",
      );
    return;
  }
  const { students } = openBook(folder, course, { withChoices: false });
  const names = new Set(users.map(({ name }) => nameKey(name)));
  if (
    matchUsers(students, users).others.length === users.length &&
    !students.some(({ name }) => names.has(nameKey(name)))
  )
    throw refusal(
      'No student of roster.csv is in this course in Canvas. Check the address, or give the roster a column canvasId.',
    );
}
