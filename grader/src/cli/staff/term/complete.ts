import { requireListed } from '../../../authoring/handout/listed-labs.ts';
import { parseLabs } from '../../../course/parse-labs.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { now } from '../../../files/times.ts';
import {
  awaitedBy,
  type Book,
  isComplete,
  isDueFor,
  membersOf,
  privateFolderAt,
  readPolicy,
  recordCompletion,
  runningUntil,
  type StudentLab,
  studentLab,
  WHOLE_CLASS,
} from '../../../term/gradebook/gradebook.ts';
import { UsageError } from '../../../usage-error.ts';
import type { Command } from '../../parsing/command.ts';
import { command, flag, text } from '../../parsing/command.ts';
import { BY, LABS, labIds, nameOf, PRIVATE } from '../../parsing/options.ts';
import { decideAndPrint } from './decision.ts';

export const COMPLETE_COMMAND: Command = command({
  name: 'complete',
  purpose:
    'Says that no more work will come, or that the last download has all of it, so that grades become final. After a later extension, resit or submission, they are no longer final.',
  example: '--lab 3',
  options: () => ({
    lab: { ...LABS, demandOption: true },
    student: text('Only this student or group (default: all without a running extension or resit)'),
    remove: flag('Instead, take it back'),
    by: BY,
    private: PRIVATE,
  }),
  ordinary: ['lab', 'student'],
  run: ({ lab: named, student, remove, by, private: given }) => {
    const folder = privateFolderAt(given);
    const { course } = readPolicy(folder);
    requireListed(parseLabs(named), course);
    const author = { by: nameOf(by), at: now() };
    const record = (book: Book): void => {
      const all = labIds(named).flatMap((lab) => concerned(book, lab, student, remove));
      recordCompletion(book, all, author, remove);
    };
    const whyNothing = remove
      ? 'no such work is recorded as complete'
      : 'no more work is awaited, unless an extension or resit still runs';
    decideAndPrint(folder, WHOLE_CLASS, (read) => record(read()), whyNothing);
    return 0;
  },
});

function concerned(book: Book, lab: string, student: string | undefined, remove: boolean): StudentLab[] {
  const named =
    student === undefined ? book.students.map(({ login }) => login) : membersOf(book, student, lab);
  const logins = named.filter((login) => remove || isDueFor(book, login, lab));
  if (logins.length === 0)
    throw new UsageError(`${labName(lab)} is not due yet. Repeat this after its deadline.`);
  return logins
    .map((login) => studentLab(book, login, lab))
    .filter((one) => {
      if (isComplete(book, one) || remove) return isComplete(book, one) && remove;
      return runningUntil(book, one.assessment) === undefined
        ? awaitedBy(book, one) !== undefined
        : student !== undefined;
    });
}
