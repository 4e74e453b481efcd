import * as z from 'zod';
import { parseLabId } from '../../course/policy/lab-id.ts';
import { hasSections } from '../../course/policy/sections.ts';
import { formatJson, parseValidJson } from '../../files/json.ts';
import { forStudent, revealed } from '../../judging/result/audience.ts';
import {
  type Book,
  findStudent,
  forLogin,
  formatMark,
  isAboutCopying,
  isAccountOf,
  type LogLine,
  ledgerText,
  meaningCells,
  type OwnerWork,
  partField,
  readCanvasCourse,
  readLog,
  readSectionLines,
  readSeen,
  readUploads,
  readWritten,
  releaseFor,
  requireValid,
  type Student,
  type StudentLabEntry,
  scoreDetails,
  tablesIn,
  termOf,
} from '../gradebook/gradebook.ts';
import { sameName } from '../names.ts';
import { studentJson } from './json.ts';
import { earlierRowsOf, oralOf, similarityOf } from './person-files.ts';

const PRIVATE_REASONS: readonly string[] = ['extensions.csv', 'exemptions.csv'];
const NOT_RELEASED = '(not released yet)';

/**
 * All data about one student, as JSON. It contains no data about other members of a group. Hidden checks are named only
 * after the lab was released to this student, and have details only after a release with `--reveal`.
 */
export function personJson(book: Book, login: string): string {
  requireValid(book.folder, book.marksErrors);
  const student = findStudent(book, login);
  const record = book.recordOf(student.login);
  const term = termOf(book);
  const entry = term.students.find((one) => one.student === student);
  const own = book.workOf(student.login);
  const revealing = book.releases.filter(({ reveal }) => reveal);
  const isRevealed = (lab: string) => releaseFor(revealing, lab, student.login) !== undefined;
  const unreleased = own.filter(({ lab }) => releaseFor(book.releases, lab, student.login) === undefined);
  const rowsAbout = <T extends { readonly login: string }>(rows: readonly T[]) =>
    rows.filter((row) => row.login === student.login);
  const withoutSecrets = (one: StudentLabEntry): StudentLabEntry => ({
    ...one,
    findings: one.findings
      .filter((found) => !isAboutCopying(found) && (!found.isSecret || isRevealed(one.work.lab)))
      .map((found) => ({ ...found, text: found.textForStudent ?? found.text })),
  });
  const { uploads, recipients, statuses } = readUploads(book.folder);
  const canvas = readCanvasCourse(book.folder);
  const isOwn = (name: string): boolean => book.enrollment.byLogin.get(name) === student;
  // The log and the releases know only logins. If this one was another student's, they may have her reasons.
  const isReused = book.enrollment.ids.wasAnothers(student.login);
  const ownReasons = [
    ...[...rowsAbout(book.extensions), ...record.exemptions].map(({ reason }) => reason),
    ...(entry?.labs ?? []).flatMap(({ assessment }) => scoreDetails(book.course, assessment).reasons),
  ];
  const isOwnReason = (reason = ''): boolean => !isReused || ownReasons.includes(reason);
  const json = formatJson({
    schema: 'lab-person/12',
    student,
    grades: entry && studentJson({ ...entry, labs: entry.labs.map(withoutSecrets) }),
    ledger: entry === undefined ? [] : ledgerText(book.course, entry.grades, book.releases),
    releasedDetails: book.releases.flatMap(({ lab, at, details }) => {
      const found = forLogin(details, student.login);
      return found ? { lab, at, ...found, reasons: found.reasons.filter(isOwnReason) } : [];
    }),
    extensions: rowsAbout(book.extensions),
    exemptions: record.exemptions,
    adjustments: record.adjustments,
    marks: rowsAbout(book.marks).map((marks) => ({
      ...Object.fromEntries(
        [...marks.points.keys()].map((name) => [partField(name, ['source']), formatMark(marks, name)]),
      ),
      source: marks.source,
    })),
    confirmations: rowsAbout(book.confirmations),
    decisions: decisionsOf(book, student).filter(
      ({ table, row }) => !PRIVATE_REASONS.includes(table) || isOwnReason(row.reason),
    ),
    seen: readSeen(book.folder).filter(({ lab, owner = '' }) => {
      const name = book.withOwnerNow({ lab, owner }).owner;
      return isOwn(name) || own.some((work) => work.lab === lab && sameName(work.owner, name));
    }),
    accounts: book.collected.accounts.filter((one) => book.enrollment.byLogin.get(one.login) === student),
    earlierRosterRows: earlierRowsOf(book, student.login),
    sections: hasSections(book.course)
      ? readSectionLines(tablesIn(book.folder)).filter((line) => isOwn(line.login))
      : undefined,
    access: book.collected.access?.flatMap(({ name, holders, readers = [] }) =>
      [...holders, ...readers.map((one) => ({ ...one, state: 'read-only' }))]
        .filter((one) => isAccountOf(book, one, student.login))
        .map((one) => ({ repository: name, ...one })),
    ),
    pushesForOthers: book.work
      .flatMap(({ lab, owner }) => book.rowsOf(lab, owner))
      .filter(({ writtenBy }) => writtenBy !== undefined && isOwn(writtenBy))
      .map(({ lab, commit, submittedAt }) => ({ lab, commit, submittedAt })),
    uploads: uploads
      .filter(({ authors }) => authors.some(isOwn))
      .map(({ lab, repository, times, isLate, isDraft, problem }) => ({
        lab,
        repository,
        times,
        isLate,
        isDraft,
        problem,
      })),
    moodleFolders: recipients.filter((one) => isOwn(one.login)),
    canvasGrades: readWritten(book.folder)
      .filter((one) => isOwn(one.login))
      .map(({ at, assignment, lab, value }) => ({ at, assignment, lab, value })),
    canvasCourse: canvas && {
      remarks: canvas.remarks.filter((one) => isOwn(one.login)),
      declined: canvas.declined.filter((one) => isOwn(one.login)),
    },
    moodleStatuses: statuses?.filter((one) => isOwn(one.login)),
    labs: own.map(({ lab, owner, submissions, graded, ungraded }) => ({
      lab,
      owner,
      repository: book.searchesOf(lab, owner)[0]?.repository,
      choice: record.work.get(lab)?.choice,
      submissions: submissions.map(({ first: { at, timeSource, files }, commits, points }) => ({
        at,
        timeSource,
        points,
        files,
        commits,
      })),
      ungraded: ungraded.map(({ commit, submittedAt, source }) => ({ commit, submittedAt, source })),
      results: graded
        .map(({ load }) => load())
        .map((result) => (isRevealed(lab) ? revealed(result) : forStudent(result))),
    })),
    regradeRequests: book.regradeRequests.filter(({ by }) => book.enrollment.byLogin.get(by) === student),
    oral: oralOf(book, student.login),
    similarity: similarityOf(book, own),
  });
  return withoutHiddenNames(json, unreleased);
}

/** The lines of an old term's log, and then the records in the tables. Adjustments have their own list. */
function decisionsOf(
  book: Book,
  student: Student,
): Pick<LogLine, 'id' | 'by' | 'at' | 'change' | 'table' | 'row' | 'undoes'>[] {
  const { decisions, enrollment, course } = book;
  const isOwn = ({ table, row }: LogLine): boolean =>
    row.lab === undefined
      ? enrollment.byLogin.get(row.login ?? row.old ?? '') === student
      : decisions.subjectsOf(table, row).logins.includes(student.login);
  // Each lab has the lines about an owner before those about a login.
  const rankOf = ({ row }: LogLine): number =>
    row.lab === undefined
      ? Infinity
      : 2 * course.labs.findIndex(({ id }) => id === parseLabId(row.lab ?? '')) +
        Number(row.owner === undefined);
  const logged = readLog(book.folder)
    .lines.filter(isOwn)
    .sort((a, b) => rankOf(a) - rankOf(b) || 0);
  const recorded = decisions.of(student.login).filter(({ key, adjustment }) => key && !adjustment);
  return [
    ...logged.map(({ id, by, at, change, table, row, undoes }) => ({
      id,
      by,
      at,
      change,
      table,
      row,
      undoes,
    })),
    ...recorded.map((one) => {
      const { id, by, at, table, revokes } = one;
      const change = decisions.originOf(one).isTakenBack ? 'remove' : 'add';
      return { id, by, at, change, table, row: meaningCells(one), undoes: revokes } as const;
    }),
  ];
}

/** Findings and the reasons of decisions quote checks too, so their titles and hints are replaced in all strings. */
function withoutHiddenNames(json: string, works: readonly OwnerWork[]): string {
  const checks = works.flatMap(({ graded }) => graded.flatMap(({ load }) => load().checks));
  const names = [...new Set(checks.flatMap(({ hidden, title, hint }) => (hidden ? [title, hint] : [])))]
    .filter((name) => name !== '')
    // One name may contain another.
    .sort((a, b) => b.length - a.length);
  const replace = (text: string) => names.reduce((rest, name) => rest.replaceAll(name, NOT_RELEASED), text);
  return formatJson(JSON.parse(json, (_, value) => (typeof value === 'string' ? replace(value) : value)));
}

export function isPersonJson(content: Buffer): boolean {
  return (
    parseValidJson(content.toString(), z.object({ schema: z.string().startsWith('lab-person/') })) !==
    undefined
  );
}
