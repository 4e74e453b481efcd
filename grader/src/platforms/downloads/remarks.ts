/** What `collect` says about single uploads. */

import { commandLine } from '../../course/command-line.ts';
import { type Book, isNoteOf, type UploadNote } from '../../term/gradebook/gradebook.ts';
import { isCorrectedTo } from './cases/worksheet-clock.ts';
import type { Planned } from './plan.ts';

export function hasRow({ work, rowsOf }: Book, note: UploadNote): boolean {
  return work.some(
    ({ lab, owner }) => lab === note.lab && rowsOf(lab, owner).some((row) => isNoteOf(note, row)),
  );
}

export function remarksOn(book: Book, { found, note, line }: Planned, times: string | undefined): string[] {
  if (line === undefined) {
    if (hasRow(book, note)) return [];
    const { platform, name, id } = found.upload;
    const { reason = 'unknown', candidates = [] } = note.unassigned ?? {};
    const remedy =
      platform === 'Canvas'
        ? `add the canvasId ${id} to their row in roster.csv`
        : `${times === undefined ? 'add --times with the grading worksheet, or ' : ''}correct their name and address in roster.csv`;
    const why = {
      unknown: `is not in the roster; if this is a student, ${remedy}, and collect again`,
      ambiguous: `may be ${candidates.join(' or ')}, but that is not certain; ${remedy}, and collect again`,
      shared: `has the members ${candidates.join(', ')}, who are not one group in groups.csv`,
      left: 'has left the course',
    }[reason];
    return [`"${name}" ${why}. The upload is kept in ${note.repository}.`];
  }
  const { owner, submittedAt } = line;
  if (submittedAt === undefined) {
    const fact =
      note.times.length > 0
        ? `no single time in ${times} fits this upload; correct it`
        : 'this upload has no time; add it with --times';
    return [`${owner}: ${fact}, or use \`${commandLine('enter', 'time')}\``];
  }
  return note.times.length > 0 &&
    !note.times.some((at) => at === submittedAt || isCorrectedTo(book, note.lab, at, submittedAt))
    ? [
        `${owner}: these files keep their time in submissions.csv; change it there if ${note.times.join(' or ')} is right`,
      ]
    : [];
}
