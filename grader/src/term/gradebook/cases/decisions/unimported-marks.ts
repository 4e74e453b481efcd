/** Finds outcomes and points that are in the oral exam's marking sheet, and not yet in the gradebook. */
import { basename, join } from 'node:path';
import { commandLine } from '../../../../course/command-line.ts';
import { notRevoked } from '../../../../course/policy/adjustments.ts';
import { quote } from '../../../../course/shell-text.ts';
import { type Row, readExactFile, tableFiles } from '../../../../files/csv.ts';
import type { Book } from '../../facts/book/book.ts';
import { importsOf, type Mark, markIn, sameExam } from '../../facts/book/marking-sheet.ts';
import { oncePerBook } from '../../facts/book/once-per-lab.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';

interface Unimported {
  readonly path: string;
  readonly problem: string;
  /** Part of the key in confirmations.csv, so its wording is fixed. */
  readonly subject: string;
  /** Undefined if it may be about anyone. */
  readonly login?: string | undefined;
}

const unimportedIn = oncePerBook((book) =>
  tableFiles(join(book.folder, 'oral', 'marking.csv')).flatMap((path): Unimported[] => {
    const errors: string[] = [];
    const { rows } = readExactFile(path, errors);
    if (errors.length > 0) {
      const name = `oral/${basename(path)}`;
      const subject = `${name} can't be read, and may have marks (${errors[0]})`;
      return [{ path, subject, problem: `${name} can't be read, and may have grades (${errors[0]})` }];
    }
    return rows.flatMap((row) => {
      const mark = markIn(book, row);
      if (mark === undefined || book.enrollment.isFormer(mark.login)) return [];
      const login = book.enrollment.byLogin.get(mark.login)?.login;
      if (login !== undefined && isRecorded(book, row, { ...mark, login })) return [];
      const subject = `oral/${row.source} has a mark for ${mark.packet} that isn't imported`;
      return {
        path,
        login,
        subject,
        problem: `oral/${row.source} has a grade for ${mark.packet} that isn't imported`,
      };
    });
  }),
);

function isRecorded(book: Book, row: Row, mark: Mark): boolean {
  const imports = importsOf(book, mark);
  // A later attempt may have been imported from another copy of the sheet.
  const ofDate = imports.filter(({ at }) => mark.at === '' || at === mark.at);
  if (row.cell('outcome') !== '' && sameExam(ofDate, mark) === undefined) return false;
  if (mark.points === '') return true;
  const last = imports.findLast(({ kind }) => kind === 'points');
  return Number(last?.value) === Number(mark.points) && notRevoked(imports).some((one) => one === last);
}

export function unimportedMarks(one: StudentLab, book: Book): Found[] {
  const own = unimportedIn(book).filter(({ login = one.login }) => login === one.login);
  return own.map(({ path, subject, problem }) => ({
    kind: 'unread-file',
    subject,
    text: `${problem}; run \`${commandLine('oral', `import ${quote(path)} --private ${quote(book.folder)}`)}\``,
    textForStudent: "the marking sheet of the oral exam isn't imported yet",
    isAboutExam: true,
  }));
}
