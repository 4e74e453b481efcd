import { join } from 'node:path';
import { readExactFile } from '../../../../files/csv.ts';
import { sameName } from '../../../names.ts';
import type { Book } from '../../facts/book/book.ts';
import { oncePerLab } from '../../facts/book/once-per-lab.ts';
import { identifierIn } from '../../facts/people/student-column.ts';
import { misnamedFiles, usableAs } from '../../folder/misnamed-files.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';

/** The files with the students and groups that they name. Without names, a file may be about anyone. */
const namesInFiles = oncePerLab(({ folder, enrollment, isOwner }, lab) =>
  misnamedFiles(folder).map(({ name: file, expected }) => {
    const errors: string[] = [];
    const { rows } = readExactFile(join(folder, file), errors);
    const names = rows.flatMap(({ cell }) =>
      [enrollment.ids.loginFor(cell('login') || identifierIn({ cell })), cell('owner'), cell('group')].filter(
        Boolean,
      ),
    );
    const isKnown = (name: string): boolean => enrollment.byLogin.has(name) || isOwner(lab, name);
    return {
      file,
      expected,
      canBeUsed: usableAs(folder, file) !== undefined,
      names:
        errors.length === 0 &&
        names.length >= rows.length &&
        names.every(isKnown) &&
        file.search(/\.json/i) < 0
          ? names
          : undefined,
    };
  }),
);

export function unreadFiles({ login, work: { lab, owner } }: StudentLab, book: Book): Found[] {
  const isOwn = (name: string): boolean =>
    book.enrollment.byLogin.get(name)?.login === login || sameName(name, owner);
  return namesInFiles(book, lab)
    .filter(({ names }) => names?.some(isOwn) ?? true)
    .map(({ file, expected, canBeUsed }) => ({
      kind: 'unread-file',
      subject: file,
      text: `${file} is not read, and may change this grade`,
      isAboutMarks: expected === 'marks.csv',
      remedies: [
        ...(canBeUsed ? [{ type: 'use-file', file, label: `Use it as ${expected}` } as const] : []),
        { type: 'set-aside', file },
      ],
    }));
}
