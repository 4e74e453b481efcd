import { now } from '../../../files/times.ts';
import { perform, privateFolderAt, type Step } from '../../../term/gradebook/gradebook.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Command, command, flag, text } from '../../parsing/command.ts';
import { BY, LAB, labId, nameOf, PRIVATE } from '../../parsing/options.ts';
import { BASIS, decideAndPrint, printOpenCases } from './decision.ts';

export const CONFIRM_COMMAND: Command = command({
  name: 'confirm',
  purpose: 'Confirms that a score is right as it is, such as "no submission" if a repository is missing.',
  example: '--student ada --lab 3 --reason "she did not take part"',
  options: () => ({
    student: text('Login, student id, or name of a group (default with --finding: all who have it)'),
    lab: { ...LAB, demandOption: true },
    reason: { ...text('The reason'), demandOption: true },
    finding: text('Only this finding, as it is printed (default: all of the lab)'),
    remove: flag('Instead, take the confirmation back'),
    basis: BASIS,
    by: BY,
    private: PRIVATE,
  }),
  ordinary: ['student', 'lab', 'reason'],
  run: ({ student = '', lab: number, reason, finding, remove, basis, by, private: named }) => {
    // Only a date in Canvas is one case for many students.
    const isOfSection = /^(missing-extension|earlier-date) ./.test(finding ?? '') && !remove;
    if (student === '' && !isOfSection) throw new UsageError('--student is missing.');
    const folder = privateFolderAt(named);
    const lab = labId(number);
    const step: Step = {
      type: student === '' ? 'confirm-all' : 'confirm',
      lab,
      name: student,
      values: { reason, finding, basis, remove: remove ? 'yes' : undefined },
    };
    const author = { by: nameOf(by), at: now() };
    const whyNothing = `${student || 'the class'} has nothing to ${remove ? 'take back' : 'confirm'} in ${lab}`;
    const { book } = decideAndPrint(folder, step, (read) => perform(folder, read, step, author), whyNothing);
    if (student !== '') printOpenCases(book, step, { private: named, by });
    return 0;
  },
});
