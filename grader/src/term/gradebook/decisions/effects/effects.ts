/**
 * What a decision did. Every command and button that records or removes one shows these lines.
 *
 * The gradebook is read before and after the decision. The lines name the new records, and then each deadline, score, state and
 * grade that differs. If a row doesn't change what it aims at, a line says why.
 */

import { traitsOfKind } from '../../../../course/policy/adjustments.ts';
import { labName } from '../../../../course/policy/lab-id.ts';
import { unlessInvalid } from '../../../../usage-error.ts';
import { groupBy } from '../../../lookup.ts';
import { needsAttention } from '../../cases/finding.ts';
import { type StudentEntry, type StudentLabEntry, termOf } from '../../cases/term/term.ts';
import type { Book } from '../../facts/book/book.ts';
import { keptGroupIn } from '../../facts/book/kept-groups.ts';
import { changeFolder } from '../../facts/store/change.ts';
import {
  type Difference,
  differences,
  type LabStanding,
  type Standing,
  standingOf,
} from '../../grades/what-if.ts';
import { membersOf } from '../adjust.ts';
import type { Values } from '../remedies/action.ts';
import { aimOf } from './no-effect.ts';
import type { Medium } from './row-changes.ts';
import { changedRows, describeRows, type RowChange } from './row-changes.ts';

/** The student or group that a decision names. Either text can be empty. Without a name, it can touch the whole class. */
export interface Subject {
  readonly name: string;
  readonly lab: string;
  /** For a revocation, the id of its target, which can be about more students than the one it names. */
  readonly id?: string | undefined;
  /** Those of its step. Keeping an old group touches the members of other groups. */
  readonly values?: Values | undefined;
}

export const WHOLE_CLASS: Subject = { name: '', lab: '' };

export interface Decided<T> {
  readonly result: T;
  /** The gradebook afterwards. */
  readonly book: Book;
  /** Empty if no row and no value has changed. */
  readonly lines: readonly string[];
}

interface Effect {
  readonly login: string;
  readonly lab?: string | undefined;
  readonly text: string;
}

/** A student's standing is undefined if an error in the private folder prevents it. */
interface Compared {
  readonly entry: StudentEntry;
  readonly before: Standing | undefined;
  readonly after: Standing | undefined;
}

/** Runs `decide`, and describes what it did. No other command can change the folder meanwhile. */
export function withEffects<T>(
  folder: string,
  read: () => Book,
  subject: Subject,
  decide: () => T,
  medium: Medium = 'page',
): Decided<T> {
  return changeFolder(folder, () => {
    const old = read();
    const known = new Set(old.decisions.all.map(({ id }) => id));
    const oldStandings = new Map(
      studentsOf(old, subject).map((entry) => [
        entry.student.login,
        unlessInvalid(() => standingWithStates(old, entry)),
      ]),
    );
    const result = decide();
    const book = read();
    const rows = changedRows(known, book);
    const loginNow = (login: string): string | undefined =>
      book.enrollment.byLogin.get(book.enrollment.loginNow(login))?.login;
    const standings = new Map([...oldStandings].map(([login, standing]) => [loginNow(login), standing]));
    const students = studentsOf(book, subject).map(
      (entry): Compared => ({
        entry,
        before: standings.get(entry.student.login),
        after: unlessInvalid(() => standingWithStates(book, entry)),
      }),
    );
    const gone = [...oldStandings.keys()].filter((login) => loginNow(login) === undefined);
    const changes = [
      ...students.flatMap(changesOf),
      ...gone.map((login) => ({ login, text: 'no longer gets grades' })),
    ];
    const lines = [
      ...describeRows(rows, book.course.timeZone, medium),
      ...linesOf(changes, medium),
      ...explainIdle(rows, students, changes, medium),
    ];
    return { result, book, lines };
  });
}

/** The members of a group share their submissions, so a decision about one can touch the others. */
function studentsOf(book: Book, { name, lab, id, values }: Subject): readonly StudentEntry[] {
  const { students } = termOf(book);
  const isAboutOthers =
    id && !book.decisions.all.some((one) => one.adjustment && `${one.id}-`.startsWith(`${id}-`));
  if (name === '' || isAboutOthers || keptGroupIn(values?.finding) !== undefined) return students;
  // The decision itself reports an unknown name.
  const named = unlessInvalid(() => membersOf(book, name, lab || undefined)) ?? [];
  const partners = named.flatMap((login) => book.workOf(login).flatMap(({ members }) => members));
  return students.filter(({ student: { login } }) => named.includes(login) || partners.includes(login));
}

function standingWithStates(book: Book, { grades, labs }: StudentEntry): Standing {
  return standingOf(book, grades, new Map(labs.map((one) => [one.work.lab, stateOf(one)])));
}

function stateOf({ blockers, isFinal }: StudentLabEntry): LabStanding['state'] {
  if (blockers.some(needsAttention)) return 'held back';
  if (blockers.length > 0) return 'held back for now';
  return isFinal ? 'final' : 'not final';
}

function changesOf({ entry, before, after }: Compared): Effect[] {
  const { login } = entry.student;
  if (after === undefined)
    return [{ login, text: 'the effect is unknown, because of an error that `report` shows' }];
  const changes = differences(before ?? { labs: after.labs, grades: {} }, after);
  const describe = ({ name, text }: Difference): string => `${name} ${text}`;
  const ofLabs = [...after.labs].flatMap(([lab, { score }]) => {
    const old = before?.labs.get(lab);
    if (old === undefined) return { login, lab, text: `score unknown → ${score}` };
    // Staff should see the score that they let through.
    const suffix = old.state === 'held back' && old.score === score ? `, with ${score}` : '';
    return changes
      .filter((one) => one.lab === lab && one.name !== 'result')
      .map((one) => ({ login, lab, text: describe(one) + (one.name === 'state' ? suffix : '') }));
  });
  const grades = changes.filter(({ lab }) => lab === undefined).map(describe);
  return grades.length === 0 ? ofLabs : [...ofLabs, { login, text: grades.join('; ') }];
}

/** Why rows didn't change what they aim at. */
function explainIdle(
  rows: readonly RowChange[],
  students: readonly Compared[],
  changes: readonly Effect[],
  medium: Medium,
): string[] {
  const general = new Set<string>();
  const personal: Effect[] = [];
  for (const row of mainRows(rows)) {
    const aim = aimOf(row);
    const { lab = '', table } = row.decision;
    const logins = table === 'renames.csv' ? [] : row.decision.logins;
    if (logins.length === 0 && changes.length === 0 && !('value' in aim))
      general.add(`This has no effect on any deadline, score or grade, because ${aim.whyNot}.`);
    for (const { entry, before, after } of students.filter((one) =>
      logins.includes(one.entry.student.login),
    )) {
      const { login } = entry.student;
      if (!('value' in aim)) {
        if (changes.every((one) => one.login !== login))
          personal.push({ login, text: `no effect on any deadline, score or grade, because ${aim.whyNot}` });
        continue;
      }
      const now = after?.labs.get(lab)?.[aim.value];
      const one = after && entry.labs.find(({ work }) => work.lab === lab);
      if (one === undefined) continue;
      if (table === 'submissions.csv' && one.work.ungraded.length > 0)
        personal.push({ login, lab, text: 'not graded yet' });
      else if (before?.labs.get(lab)?.[aim.value] === now)
        personal.push({
          login,
          lab,
          text: `no effect on the ${aim.value}, which stays ${now}, because ${aim.whyNot(one, medium)}`,
        });
    }
  }
  return [...linesOf(personal, medium), ...general];
}

/** A remark beside another row needs no explanation. */
function mainRows(rows: readonly RowChange[]): readonly RowChange[] {
  const main = rows.filter(({ decision }) => !traitsOfKind(decision.adjustment?.kind).isRemark);
  return main.length > 0 ? main : rows;
}

/** Students with the same effect share a line. */
function linesOf(effects: readonly Effect[], medium: Medium): string[] {
  return [...groupBy(effects, ({ lab, text }) => `${lab} ${text}`).values()].map((same) => {
    const [{ lab, text }] = same;
    const logins = new Set(same.map(({ login }) => login));
    return `${[...logins, ...(lab === undefined ? [] : [medium === 'page' ? labName(lab) : lab])].join(', ')}: ${text}`;
  });
}
