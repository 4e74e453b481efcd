/** What all commands share that record or remove a decision. */

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { sha256 } from '../../../files/hash.ts';
import { writeFile } from '../../../files/write.ts';
import { plainText } from '../../../plain-text.ts';
import {
  type Book,
  type Decided,
  findingsOf,
  type GivenOptions,
  listFindings,
  openBook,
  type Recorded,
  readPolicy,
  rememberResults,
  type Subject,
  studentLab,
  subjectsOf,
  withEffects,
} from '../../../term/gradebook/gradebook.ts';
import { UsageError } from '../../../usage-error.ts';
import { text } from '../../parsing/command.ts';
import { printAttention } from './attention.ts';

export const BASIS = text('Printed commands have it: refuse the decision if the facts have changed since');

/** Makes a decision, and prints its effect. `whyNothing` ends the sentence for a decision that changes no row. */
export function decideAndPrint<T>(
  folder: string,
  subject: Subject,
  decide: (read: () => Book) => T,
  whyNothing = 'this is already recorded',
): Decided<T> {
  const { course } = readPolicy(folder);
  const results = rememberResults();
  const read = (): Book => openBook(folder, course, { results });
  const decided = withEffects(folder, read, subject, () => decide(read), 'terminal');
  if (decided.lines.length === 0) console.log(plainText(`Nothing was changed: ${whyNothing}.`));
  printLines(decided.lines);
  return decided;
}

/**
 * Like `decideAndPrint`, for a decision that counts each time, such as points. If the command is killed before it has printed the
 * effect, staff will repeat it. So an empty file, named after `decision`, marks it as recorded until then.
 */
export function recordAndPrint(
  folder: string,
  subject: Subject,
  decision: object,
  record: () => Recorded,
): Book {
  const marker = join(
    folder,
    `.unreported-${sha256(JSON.stringify({ ...decision, at: '' })).slice(0, 16)}.scratch`,
  );
  const { result, book } = decideAndPrint(folder, subject, (): Recorded => {
    if (existsSync(marker))
      return {
        rows: [],
        notes: ['An interrupted command recorded it. To record it a second time, run the command again.'],
      };
    const recorded = record();
    writeFile(marker, '');
    return recorded;
  });
  printLines(result.notes);
  rmSync(marker, { force: true });
  return book;
}

/** With a line break, a reason could pose as another line. */
export function printLines(lines: readonly string[]): void {
  for (const line of lines) console.log(plainText(line.replaceAll('\n', ' ')));
}

/** Prints what is left to settle in the lab of a student or group. A changed score only waits for the next release. */
export function printOpenCases(book: Book, subject: Subject, given: GivenOptions): void {
  try {
    const labs = subjectsOf(book, subject).logins.map((login) => {
      const one = studentLab(book, login, subject.lab);
      return { ...one, findings: findingsOf(book, one).filter(({ category }) => category !== 'changed') };
    });
    printAttention(book, listFindings(labs), given);
  } catch (error) {
    // The decision is recorded, so an error elsewhere in the folder must not fail the command.
    if (!(error instanceof UsageError)) throw error;
    console.log(plainText(`Warning: ${error.message}`));
  }
}
