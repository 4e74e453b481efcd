import { now } from '../../../files/times.ts';
import { plainText } from '../../../plain-text.ts';
import { type Book, openBook } from '../../../term/gradebook/book/book.ts';
import { privateFolderAt } from '../../../term/gradebook/folder/location.ts';
import type { Step } from '../../../term/gradebook/remedies/action.ts';
import { perform } from '../../../term/gradebook/remedies/actions.ts';
import { readPolicy } from '../../../term/gradebook/tables/policy.ts';
import { type Command, command, flag, text } from '../../parsing/command.ts';
import { BY, LAB, labId, nameOf, PRIVATE } from '../../parsing/options.ts';
import { BASIS, printOutcome } from './enter.ts';

export const CONFIRM_COMMAND: Command = command({
  name: 'confirm',
  purpose: 'Confirms that a grade is right as it is, such as "no submission" if a repository is missing.',
  example: '--student ada --lab 3 --reason "she did not take part"',
  options: () => ({
    student: { ...text('Login, student id, or name of a group'), demandOption: true },
    lab: { ...LAB, demandOption: true },
    reason: { ...text('The reason'), demandOption: true },
    finding: text('Only this finding, as it is printed (default: all of the lab)'),
    remove: flag('Instead, take the confirmation back'),
    basis: BASIS,
    by: BY,
    private: PRIVATE,
  }),
  run: ({ student, lab: number, reason, finding, remove, basis, by, private: named }) => {
    const folder = privateFolderAt(named);
    const lab = labId(number);
    const read = (): Book => openBook(folder, readPolicy(folder).course);
    const step: Step = {
      type: 'confirm',
      lab,
      name: student,
      values: { reason, finding, basis, remove: remove ? 'yes' : undefined },
    };
    const edits = perform(folder, read, step, { by: nameOf(by), at: now() });
    const rows = edits.flatMap((edit) => (edit.kind === 'rows' ? [...edit.added, ...edit.removed] : []));
    for (const { login, anomaly } of rows)
      console.log(plainText(`${remove ? 'No longer confirmed' : 'Confirmed'} for ${login}: ${anomaly}`));
    const nothing = `${student} has nothing to ${remove ? 'take back' : 'confirm'} in ${lab}.`;
    if (rows.length === 0) console.log(nothing);
    printOutcome(read(), step, { private: named, by });
    return 0;
  },
});
