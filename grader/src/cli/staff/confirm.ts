import { now } from '../../files/times.ts';
import { plainText } from '../../plain-text.ts';
import { membersOf } from '../../term/gradebook/actions/adjust.ts';
import { confirm } from '../../term/gradebook/actions/confirm.ts';
import { openBook } from '../../term/gradebook/book/book.ts';
import { privateFolderAt } from '../../term/gradebook/folder/location.ts';
import { changeFolder } from '../../term/gradebook/tables/change.ts';
import { readPolicy } from '../../term/gradebook/tables/policy.ts';
import { type Command, command, text } from '../parsing/command.ts';
import { BY, LAB, labId, nameOf, PRIVATE } from '../parsing/options.ts';

export const CONFIRM_COMMAND: Command = command({
  name: 'confirm',
  purpose: 'Confirms that a grade is right as it is, such as "no submission" if a repository is missing.',
  example: '--student ada --lab 3 --reason "she did not take part"',
  options: () => ({
    student: { ...text('Login, student id, or name of a group'), demandOption: true },
    lab: { ...LAB, demandOption: true },
    reason: { ...text('The reason'), demandOption: true },
    by: BY,
    private: PRIVATE,
  }),
  run: ({ student, lab: number, reason, by, private: named }) => {
    const folder = privateFolderAt(named);
    const lab = labId(number);
    const rows = changeFolder(folder, () => {
      const book = openBook(folder, readPolicy(folder).course);
      return confirm(book, membersOf(book, student, lab), { lab, reason, by: nameOf(by), at: now() });
    });
    for (const { login, anomaly } of rows) console.log(plainText(`Confirmed for ${login}: ${anomaly}`));
    console.log(
      rows.length === 0 ? `${student} has nothing to confirm in ${lab}.` : `Now release ${lab} again.`,
    );
    return 0;
  },
});
