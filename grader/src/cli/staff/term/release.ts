/** `npm run release`, and the question that it shares with `deadline`. */

import { now } from '../../../files/times.ts';
import {
  type Book,
  changeFolder,
  describeRelease,
  earlyQuestion,
  openBook,
  privateFolderAt,
  readPolicy,
  release,
  requireOwnCourse,
  requireReleasable,
} from '../../../term/gradebook/gradebook.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Command, command, flag } from '../../parsing/command.ts';
import { BY, LABS, labIds, nameOf, PRIVATE } from '../../parsing/options.ts';
import { askInTerminal } from '../ask.ts';
import { printAttention } from './attention.ts';
import { printWhoCanSubmit } from './status.ts';

/** Asks about each of the labs that isn't due yet. No option answers this. */
export async function agreesBeforeDeadline(
  book: Book,
  labs: readonly string[],
  ask: typeof askInTerminal,
): Promise<boolean> {
  for (const question of labs.flatMap((lab) => earlyQuestion(book, lab) ?? [])) {
    const answer = await ask(question, null);
    if (answer === undefined && !process.stdin.isTTY)
      console.log(`${question} No option answers that. Run the command in a terminal.`);
    if (answer !== true) return false;
  }
  return true;
}

export const RELEASE_COMMAND: Command = command({
  name: 'release',
  purpose: 'Releases the scores of a lab once its free slip days are over, and records when and by whom.',
  example: '--lab 3',
  options: () => ({
    lab: { ...LABS, demandOption: true },
    by: BY,
    reveal: flag('Show students the hidden checks too'),
    early: flag("Don't wait for the free slip days; before the deadline, it asks"),
    private: PRIVATE,
  }),
  ordinary: ['lab', 'early'],
  run: async ({ lab, by, reveal, early, private: named }) => {
    const folder = privateFolderAt(named);
    requireOwnCourse(folder);
    const open = (): Book => openBook(folder, readPolicy(folder).course);
    const labs = labIds(lab);
    const before = open();
    for (const id of labs) requireReleasable(before, { lab: id, reveal }, { early });
    if (!(await agreesBeforeDeadline(before, labs, askInTerminal)))
      throw new UsageError('Nothing was released.');
    for (const id of labs) {
      const { book, released } = changeFolder(folder, () => {
        const book = open();
        return { book, released: release(book, { lab: id, by: nameOf(by), at: now(), reveal }, { early }) };
      });
      for (const line of describeRelease(released)) console.log(line);
      printWhoCanSubmit(book, id);
      printAttention(book, released.findings, { private: named, by });
    }
    return 0;
  },
});
