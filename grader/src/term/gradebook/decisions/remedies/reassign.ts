/** Answers to the question of whom some rows are about. */

import { commandLine } from '../../../../course/command-line.ts';
import { UsageError } from '../../../../usage-error.ts';
import { sameName } from '../../../names.ts';
import type { Book } from '../../facts/book/book.ts';
import { OTHER_COLUMNS } from '../../facts/people/identity.ts';
import type { People } from '../../facts/people/people.ts';
import type { PersonalRow } from '../../facts/people/personal-rows.ts';
import { type Question, tanglesOf } from '../../facts/people/questions.ts';
import { answerKey } from '../../facts/people/stamped-rows.ts';
import { SPLIT_NAME_COLUMNS, splitNameIn } from '../../facts/people/student-column.ts';
import { CONFIRMATIONS, DECIDED_TABLES } from '../../facts/records/decided-tables.ts';
import { editRow } from '../file-edits.ts';
import type { Author, NewDecision } from '../record.ts';
import { record } from '../record.ts';
import { newRows, replacement } from '../replace-rows.ts';

const ROW = /^\w+\.(csv|xlsx), row \d+$/;

export function splitNames(list: string): string[] {
  return list.split(',').map((name) => name.trim());
}

/**
 * Gives the rows of the questions in `old` to the students in `next`. Both are lists with commas, unless `old` is one row. Returns
 * undefined if `old` names no question.
 */
export function reassign(book: Book, old: string, next: string, author: Author): string[] | undefined {
  const names = ROW.test(old) ? [old] : splitNames(old);
  const logins = splitNames(next);
  const positionOf = ({ name }: Question): number => names.findIndex((one) => sameName(one, name));
  const tangle = tanglesOf(book.enrollment.questions.all()).find((all) =>
    all.some((one) => positionOf(one) >= 0),
  );
  if (tangle === undefined) {
    const answer = ` ${names[0]} ${logins[0]}`.toLowerCase();
    if (book.confirmations.some(({ anomaly }) => anomaly.endsWith(answer))) return [];
    if (names.length === 1 && !ROW.test(old)) return undefined;
    throw new UsageError(
      `Nothing is in question about ${old}. \`${commandLine('deadline')}\` lists what needs attention.`,
    );
  }
  const areAllNamed = tangle.every((one) => positionOf(one) >= 0);
  if (!areAllNamed || names.length !== tangle.length || logins.length !== tangle.length)
    throw new UsageError(
      `Use --old "${tangle.map(({ name }) => name).join()}", and give --new one login for each, in that order.`,
    );
  const answers = tangle.map((question): Answer => {
    const given = book.enrollment.ids.loginFor(logins[positionOf(question)] ?? '');
    const login = question.answers.find((one) => sameName(one, given));
    if (login === undefined)
      throw new UsageError(`For ${question.name}, --new must be ${question.answers.join(' or ')}.`);
    return { question, login };
  });
  return record(book, [rowsFor(book, answers)], author);
}

interface Answer {
  readonly question: Question;
  readonly login: string;
}

function rowsFor(book: Book, answers: readonly Answer[]): NewDecision {
  const { folder, course, enrollment } = book;
  const changes = answers
    .flatMap(({ question, login }) =>
      question.rows.map((row) => ({ row, cells: cellsFor(enrollment.ids, row, login) })),
    )
    .filter(({ cells }) => Object.keys(cells).length > 0);
  const ofTables = changes.flatMap(({ row: { file, source }, cells }): NewDecision => {
    if (!(file in DECIDED_TABLES)) return [editRow(folder, file, source, cells)];
    // The result of an entered commit must not stay with its earlier owner.
    const details = file === 'submissions.csv' ? { isnew: 'yes' } : {};
    return replacement(book, file, [{ source }], cells).map((row) => ({
      ...row,
      cells: { ...row.cells, ...details },
    }));
  });
  const rows = answers.flatMap(({ question: { entry, name, answers: logins }, login }) =>
    entry === undefined
      ? []
      : {
          lab: course.labs[0]?.id,
          login: [login, ...logins].find((one) => enrollment.byLogin.has(one)) ?? login,
          anomaly: answerKey(entry, name, login),
          reason: 'Checked after a change to the roster',
        },
  );
  return [...newRows(CONFIRMATIONS, rows).flat(), ...ofTables];
}

/** The cells that must change so that a row points only to this student. */
function cellsFor(people: People, row: PersonalRow, login: string): Record<string, string> {
  const student = people.withLogin(login);
  const cells: Record<string, string> = {};
  for (const [column, field] of OTHER_COLUMNS)
    if (people.othersWith(field, row.cell(column), login).length > 0) cells[column] = student?.[field] ?? '';
  if (people.othersWith('name', splitNameIn(row), login).length > 0)
    for (const column of SPLIT_NAME_COLUMNS) if (row.cell(column) !== '') cells[column] = '';
  if (sameName(people.loginFor(row.name), login)) return cells;
  // A table of ids or addresses stays one.
  const own = row.name.includes('@') ? student?.email : student?.studentId;
  const isById = people.loginFor(row.name) !== row.name;
  return { ...cells, [row.column]: isById && own && people.loginFor(own) === login ? own : login };
}
