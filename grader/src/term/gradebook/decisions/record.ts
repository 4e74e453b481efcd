/** The only code that writes a decision. Commands, buttons, imports and exams all end here. */

import { randomUUID } from 'node:crypto';
import { sha256 } from '../../../files/hash.ts';
import { unlessInvalid } from '../../../usage-error.ts';
import { groupBy } from '../../lookup.ts';
import type { Finding } from '../cases/finding.ts';
import { findingsOf } from '../cases/holds/rules.ts';
import type { Book } from '../facts/book/book.ts';
import { casesOfButton, EVERYONE, overlap, studentIn, withStudent } from '../facts/book/case-names.ts';
import type { Decision, Subjects } from '../facts/book/decisions.ts';
import type { Cells } from '../facts/records/records.ts';
import { CASE_SEPARATOR } from '../facts/records/records.ts';
import type { TableRecord } from '../facts/records/row-records.ts';
import { changeFolder } from '../facts/store/change.ts';
import { ADJUSTMENTS } from '../facts/tables/adjustment-rows.ts';
import { appendRecords } from '../facts/tables/append.ts';
import { studentLab } from '../grades/student-lab.ts';

/** Who decides, and when. */
export interface Author {
  readonly by: string;
  readonly at: string;
  /** Identifies a form or printed command, so that `recordedWith` recognizes it if it is sent again. */
  readonly key?: string | undefined;
}

/** A row to add. */
export interface NewRow {
  readonly table: string;
  /** By `columnKey`. A cell `id`, `by` or `at` replaces the usual one. */
  readonly cells: Cells;
  /** The row of the same table whose other cells it keeps. */
  readonly source?: string | undefined;
  readonly revokes?: Decision | undefined;
}

/** The rows that are taken back together, the main one first. */
export type NewDecision = readonly NewRow[];

/**
 * Adds the rows of some decisions, each with its author, the records on its cases that `book` has, and the other cases that it decides.
 * Returns their ids. Read `book` within the same `changeFolder`.
 */
export function record(book: Book, decisions: readonly NewDecision[], author: Author): string[] {
  const key = keyCell(author.key ?? randomUUID());
  const nextId = idsFor(book, key);
  const added: { table: string; source?: string | undefined; cells: Cells; cases: readonly string[] }[] = [];
  const addedOn = new Map<string, typeof added>();
  for (const rows of decisions) {
    let mainId = '';
    for (const { table, cells, source, revokes } of rows) {
      const id = cells.id ?? nextId(table);
      const subjects = revokes ?? book.decisions.subjectsOf(table, cells);
      const settles = casesBeside(book, subjects);
      const cases = [...subjects.cases, ...settles];
      const students = [...new Set(cases.map(studentIn))];
      const saw = [
        ...book.decisions.on(cases).map((one) => one.id),
        ...students
          .flatMap((student) => addedOn.get(student) ?? [])
          .flatMap((one) => (overlap(cases, one.cases) ? (one.cells.id ?? []) : [])),
      ];
      const fields = {
        id,
        revokes: revokes === undefined ? '' : nameOfTarget(revokes),
        partof: mainId,
        saw: [...new Set(saw)].join(' '),
        settles: settles.join(CASE_SEPARATOR),
        key,
      };
      const row = { table, source, cases, cells: { by: author.by, at: author.at, ...cells, ...fields } };
      added.push(row);
      for (const student of students) addedOn.set(student, [...(addedOn.get(student) ?? []), row]);
      mainId ||= id;
    }
  }
  changeFolder(book.folder, () => {
    for (const [table, rows] of groupBy(added, (row) => row.table)) appendRecords(book.folder, table, rows);
  });
  return added.map(({ cells }) => cells.id ?? '');
}

/** The records that the form or command with this key has added. */
export function recordedWith({ decisions }: Book, key: string): Decision[] {
  const cell = keyCell(key);
  return decisions.all.filter((one) => one.key === cell);
}

/** The letter keeps a spreadsheet from reading a number. */
function keyCell(key: string): string {
  return `k${sha256(key).slice(0, 12)}`;
}

/** Ids such as `a7-3f9c2b1d` for adjustments, and `d2-3f9c2b1d` for the other tables. Two assistants get the same tag only for the same row of the same command. */
function idsFor({ decisions }: Book, key: string): (table: string) => string {
  const highest = (pattern: RegExp): number =>
    decisions.all.reduce((max, { id }) => Math.max(max, Number(pattern.exec(id)?.[1] ?? 0)), 0);
  const last = { a: 0, d: highest(/^d(\d+)-[0-9a-f]{8}$/) };
  for (const { adjustment } of decisions.all)
    last.a = Math.max(last.a, Number(/^(?:a|oral)(\d+)/.exec(adjustment?.id ?? '')?.[1] ?? 0));
  let count = 0;
  return (table) => {
    const letter = table === ADJUSTMENTS ? 'a' : 'd';
    return `${letter}${++last[letter]}-${sha256(`${key} ${count++}`).slice(0, 8)}`;
  };
}

function nameOfTarget(target: Decision & Partial<Pick<TableRecord, 'name'>>): string {
  return target.name ?? target.id;
}

/** A finding with several buttons is one case. So a decision also decides the cases of the buttons beside its own. */
function casesBeside(book: Book, { lab, logins, cases }: Subjects): string[] {
  if (cases.length === 0) return [];
  const labs = book.course.labs.map(({ id }) => id).filter((id) => id === (lab ?? id));
  const beside = logins.flatMap((login) =>
    labs.flatMap((id) =>
      // An error in the folder has its own message, and the decision may be what ends it.
      (unlessInvalid(() => findingsOf(book, studentLab(book, login, id))) ?? [])
        .map((finding) => casesOfFinding(book, finding, login, id))
        .filter((all) => overlap(cases, all))
        .flat(),
    ),
  );
  return [...new Set(beside)].filter((one) => !cases.includes(one));
}

function casesOfFinding(
  { decisions }: Book,
  { key, remedies = [] }: Finding,
  login: string,
  lab: string,
): string[] {
  return remedies
    .flatMap((remedy) =>
      remedy.type === 'revoke'
        ? (decisions.withId(remedy.id)?.cases ?? [])
        : casesOfButton(remedy.type, lab, { finding: key, ...remedy }, [login]),
    )
    .map((name) => (studentIn(name) === EVERYONE ? withStudent(name, login) : name));
}
