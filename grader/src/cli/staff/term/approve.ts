import { readLabOf } from '../../../course/catalogue.ts';
import { needsApproval } from '../../../course/policy/approval.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import { now } from '../../../files/times.ts';
import { connect, rememberedOrganization } from '../../../platforms/github/organization.ts';
import {
  type Book,
  decide,
  isDueFor,
  openBook,
  privateFolderAt,
  readPolicy,
  requireCurrentTerm,
  sourcesOf,
  subjectsOf,
} from '../../../term/gradebook/gradebook.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Command, command, flag, text } from '../../parsing/command.ts';
import { BY, LAB, labId, nameOf, PRIVATE } from '../../parsing/options.ts';
import { askInTerminal } from '../ask.ts';
import { printOpenCases, recordAndPrint } from './decision.ts';

export const APPROVE_COMMAND: Command = command({
  name: 'approve',
  purpose: 'Records an attempt of a student or group to get a lab approved.',
  example: '--student ada --lab 3 --reason "explained both timers"',
  options: () => ({
    student: { ...text('Login, student id, or name of a group'), demandOption: true },
    lab: { ...LAB, demandOption: true },
    reject: flag('The attempt was not approved'),
    reason: text('A comment, which the student sees'),
    note: text('A note, which only staff see'),
    commit: text('The commit that was shown (default: the one that counts)'),
    by: BY,
    private: PRIVATE,
  }),
  ordinary: ['student', 'lab', 'reason', 'reject'],
  run: async ({ student, lab: number, reject, reason = '', note, commit = '', by, private: named }) => {
    const folder = privateFolderAt(named);
    const { course } = readPolicy(folder);
    const lab = labId(number);
    const author = nameOf(by);
    await fetchEarlyWork(openBook(folder, course), student, lab);
    const attempt = {
      name: student,
      lab,
      kind: reject ? 'not-approved' : 'approved',
      value: commit,
      reason,
      note,
      by: author,
      at: now(),
    } as const;
    const book = recordAndPrint(folder, attempt, attempt, () => decide(folder, course, attempt));
    console.log(`Students see this after you release and publish ${lab}.`);
    printOpenCases(book, attempt, { private: named, by });
    return 0;
  },
});

/** `deadline` collects only labs that are due. If fetching fails, work that is already graded can still be approved. */
async function fetchEarlyWork(book: Book, name: string, lab: string): Promise<void> {
  const { folder, course } = book;
  const { owner, members } = subjectsOf(book, { name, lab }).work;
  if (!needsApproval(course, lab) || members.every((login) => isDueFor(book, login, lab))) return;
  const organization = rememberedOrganization(folder);
  if (organization === undefined || (sourcesOf(book, lab)[0] ?? 'github') !== 'github') return;
  const { collectSubmissions } = await import('../../../platforms/github/collect.ts');
  const { batch } = await import('../../../term/grading/batch.ts');
  const { rowsToGrade } = await import('../../../term/grading/outdated.ts');
  const number = labNumber(lab);
  const sandbox = 'bubblewrap';
  try {
    requireCurrentTerm(folder);
    await collectSubmissions(connect(), organization, book, readLabOf(course, number), owner);
    const only = rowsToGrade(openBook(folder, course, { withChoices: false }), [lab], sandbox);
    if (only.size > 0)
      await batch(course, {
        private: folder,
        labs: String(number),
        student: owner,
        sandbox,
        pseudonyms: false,
        only,
        ask: askInTerminal,
      });
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    console.log(`Warning: the latest work of ${owner} is not graded. ${error.message}`);
  }
}
