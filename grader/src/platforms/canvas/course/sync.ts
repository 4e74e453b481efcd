/** Keeps the roster and the groups in step with Canvas. */

import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { formatCount } from '../../../plain-text.ts';
import {
  type Author,
  type Book,
  changeFolder,
  hasRoster,
  isGroupLab,
  misnamedAdvice,
  nameKey,
  openBook,
  perform,
} from '../../../term/gradebook/gradebook.ts';
import { printNeed, tellOnce } from '../../../term/status/staff/need.ts';
import { UsageError } from '../../../usage-error.ts';
import type { Canvas, Named, User } from '../api/client.ts';
import type { Columns } from './assignments.ts';
import { type Answers, agreed } from './differences.ts';
import { type Move, movesIn } from './groups.ts';
import {
  type Difference,
  isEnrolled,
  type Matched,
  matchUsers,
  newStudents,
  rosterChangesOf,
} from './people.ts';
import { changeGroups, changeRoster } from './tables.ts';

/** What a command reads from Canvas first. */
export interface Opened {
  readonly canvas: Canvas;
  readonly columns: Columns;
  readonly users: readonly User[];
  /** Whether the token sees only some sections. */
  readonly isLimited: boolean;
}

export function matchClass({ students, enrollment }: Book, users: readonly User[]): Matched {
  return matchUsers([...students, ...enrollment.listedButLeft], users);
}

/** Brings the roster and the groups up to date, as far as staff agree. Returns whether something is left to settle. */
export async function syncPeople(
  { canvas, columns, users, isLimited }: Opened,
  folder: string,
  course: DatedCourse,
  answers: Answers,
  author: Author,
): Promise<boolean> {
  const open = (): Book => openBook(folder, course, { withChoices: false });
  const sections = await canvas.sections();
  const isFirst = !hasRoster(folder);
  if (isFirst) {
    const rows = newStudents(users, sections);
    changeFolder(folder, () => changeRoster(folder, rows));
    console.log(`Wrote ${formatCount(rows.length, 'student')} from Canvas to ${join(folder, 'roster.csv')}`);
  }
  const before = open();
  const matched = matchClass(before, users);
  for (const [login, text] of matched.doubts) printNeed(`canvas-ids ${login}`, text);
  for (const { login } of before.enrollment.listedButLeft) {
    const user = matched.users.get(login);
    if (user && isEnrolled(user))
      tellOnce(
        `canvas-back ${login}`,
        `${login} is in left.csv, but enrolled in Canvas. If the student is back, take back the withdrawal on the report's first page.`,
      );
  }
  const people = await agreed(folder, rosterChangesOf(before, matched, sections, isLimited), answers);
  const isLeaver = ({ kind }: Difference): boolean => kind === 'leaver';
  const [leavers, rows] = [people.accepted.filter(isLeaver), people.accepted.filter((one) => !isLeaver(one))];
  if (people.accepted.length > 0)
    changeFolder(folder, () => {
      if (!isDeepStrictEqual(open().students, before.students))
        throw new UsageError(
          'Nothing was changed, because roster.csv has changed meanwhile. Repeat the command.',
        );
      if (rows.length > 0) changeRoster(folder, rows);
      const login = leavers.map((one) => one.login).join();
      if (login !== '') perform(folder, open, { type: 'left', lab: '', name: '', values: { login } }, author);
      // A change that makes the tables invalid is undone.
      open();
    });

  const book = people.accepted.length > 0 ? open() : before;
  const moves = await movesOf(canvas, columns, book, matchClass(book, users));
  const groups = isFirst ? { accepted: moves, isOpen: false } : await agreed(folder, moves, answers);
  if (groups.accepted.length > 0)
    changeFolder(folder, () => {
      changeGroups(open(), groups.accepted);
      open();
    });
  if (isFirst && moves.length > 0) console.log(`Wrote their groups to ${join(folder, 'groups.csv')}`);
  return matched.doubts.size > 0 || people.isOpen || groups.isOpen;
}

/** The groups of a released lab are no longer compared, since students regroup for the next one. */
async function movesOf(canvas: Canvas, columns: Columns, book: Book, { users }: Matched): Promise<Move[]> {
  const sets = new Map<string, Named[]>();
  const moves: Move[] = [];
  for (const {
    lab,
    assignment: { group_category_id: set },
  } of columns.all) {
    if (!lab || !set || !isGroupLab(book.course, lab) || book.releases.some((one) => one.lab === lab))
      continue;
    const groups = sets.get(set) ?? (await canvas.groups(set));
    sets.set(set, groups);
    moves.push(...movesIn(book, lab, groups, users));
  }
  return moves;
}

/** A wrong address must not add a second class to the roster. */
export function requireClass(
  folder: string,
  course: DatedCourse,
  users: readonly User[],
  isLimited: boolean,
): void {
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
