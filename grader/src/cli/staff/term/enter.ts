import { now } from '../../../files/times.ts';
import { plainText } from '../../../plain-text.ts';
import { listFindings } from '../../../term/gradebook/attention/list.ts';
import { findingsOf } from '../../../term/gradebook/attention/rules.ts';
import { type Book, openBook } from '../../../term/gradebook/book/book.ts';
import { privateFolderAt } from '../../../term/gradebook/folder/location.ts';
import { type Field, type Step, subjectsOf } from '../../../term/gradebook/remedies/action.ts';
import { ACTIONS, needsGrading, perform } from '../../../term/gradebook/remedies/actions.ts';
import { commandOf, type GivenOptions } from '../../../term/gradebook/remedies/command.ts';
import { groupExtension } from '../../../term/gradebook/remedies/favors.ts';
import { describeScores } from '../../../term/gradebook/remedies/preview.ts';
import { studentLab } from '../../../term/gradebook/scores/student-lab.ts';
import { readPolicy } from '../../../term/gradebook/tables/policy.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Command, command, flag, text } from '../../parsing/command.ts';
import { BY, LAB, labId, nameOf, PRIVATE } from '../../parsing/options.ts';
import { printAttention } from './attention.ts';

/** For each word of the command: its action, and the options that it takes. */
const WORDS = {
  extension: ['extension', 'until', 'replaces', 'reason', 'remove'],
  exemption: ['exemption', 'reason', 'remove'],
  choice: ['choose', 'commit', 'reason', 'remove'],
  time: ['time', 'commit', 'at'],
  'moodle-times': ['moodle-times'],
  submission: ['submission', 'repository', 'commit', 'at'],
  repository: ['repository', 'repository', 'remove'],
  rename: ['rename', 'old', 'new'],
  login: ['login', 'old', 'new'],
  left: ['left', 'login'],
  'use-file': ['use-file', 'file'],
  'set-aside': ['set-aside', 'file'],
} as const satisfies Record<string, readonly [Step['type'], ...Field[]]>;

export const BASIS = text('Printed commands have it: refuse the decision if the facts have changed since');

export const ENTER_COMMAND: Command = command({
  name: 'enter <what>',
  purpose:
    'Enters an extension, an exemption, a choice, a time, a submission, a repository or a changed name in the tables of the private folder.',
  example: 'extension --student north --lab 3 --until "2027-03-20 23:59" --reason illness',
  options: () => ({
    what: {
      type: 'string',
      choices: Object.keys(WORDS) as (keyof typeof WORDS)[],
      demandOption: true,
      describe: 'What to enter',
    },
    student: text('Login, student id, or name of a group'),
    lab: LAB,
    until: text('extension: the new deadline, in the time zone of the course'),
    replaces: text('extension: correct the one that lasts until this time'),
    commit: text('choice, time, submission: the id of a commit or upload'),
    at: text('time, submission: when it was submitted, in the time zone of the course'),
    repository: text(
      'repository: its name on GitHub; submission: a folder or clone, from the private folder',
    ),
    old: text('rename, login: the earlier name'),
    new: text('rename, login: the new name'),
    login: text('left: the student who left the course; without a login, the student id, email or name'),
    file: text('use-file, set-aside: a file in the private folder that is not read'),
    reason: text('extension, exemption, choice: the reason'),
    remove: flag('Instead, remove the extension, exemption, choice or repository'),
    basis: BASIS,
    by: BY,
    private: PRIVATE,
  }),
  run: (options) => {
    const { what, student = '', lab, remove } = options;
    const [type, ...fields] = WORDS[what];
    const given: Readonly<Record<string, unknown>> = { ...options, remove: remove ? 'yes' : undefined };
    const isForWork = ACTIONS[type].scope === 'work';
    const isForLab = ACTIONS[type].scope === 'lab';
    const taken: readonly string[] = [
      ...fields,
      ...(isForWork ? ['student', 'lab', 'basis'] : isForLab ? ['lab'] : []),
    ];
    const others = ['student', 'lab', 'basis', ...Object.values(WORDS).flatMap(([, ...all]) => all)];
    const extra = others.find((name) => given[name] !== undefined && !taken.includes(name));
    if (extra !== undefined)
      throw new UsageError(`\`enter ${what}\` takes no --${extra}, only --${taken.join(', --')}.`);
    if (isForWork && (student === '' || lab === undefined))
      throw new UsageError(`\`enter ${what}\` requires --student and --lab.`);
    if (isForLab && lab === undefined) throw new UsageError(`\`enter ${what}\` requires --lab.`);
    const values = Object.fromEntries(
      fields.map((field) => [field, given[field] === undefined ? undefined : String(given[field])]),
    );
    const step: Step = {
      type,
      lab: lab === undefined ? '' : labId(lab),
      name: student,
      values: { ...values, basis: options.basis },
    };

    const folder = privateFolderAt(options.private);
    const { course } = readPolicy(folder);
    const read = (): Book => openBook(folder, course);
    const edits = perform(folder, read, step, { by: authorOf(options.by), at: now() });
    for (const edit of edits) {
      if (edit.kind === 'move') console.log(plainText(`Renamed ${edit.from} to ${edit.to}.`));
      if (edit.kind === 'rows') console.log(`Changed ${edit.file}.`);
    }
    if (edits.length === 0)
      console.log(
        `Nothing was changed: ${remove ? 'there is no such row' : 'there is nothing new to enter'}.`,
      );
    if (isForWork) printOutcome(read(), step, options);
    return 0;
  },
});

/** `enter` also works where git has no name. */
function authorOf(by: string | undefined): string {
  try {
    return nameOf(by?.trim() || undefined);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return process.env.USER || process.env.USERNAME || 'staff';
  }
}

/** The score after a step, and what still holds its students back. */
export function printOutcome(book: Book, step: Step, given: GivenOptions): void {
  const { name, lab } = step;
  if (needsGrading(book, step)) {
    console.log(plainText(`${name}, ${lab}: not graded yet`));
    return;
  }
  const { logins } = subjectsOf(book, step);
  const records = logins.map((login) => book.recordOf(login));
  console.log(plainText(`${name}, ${lab}: ${describeScores(book, records, lab)}`));
  const group = groupExtension(book, step);
  if (group !== undefined) {
    console.log(plainText(`${group.text} ${group.offer.label}:`));
    console.log(plainText(`  ${commandOf(group.offer, given)}`));
  }
  const labs = logins.map((login) => studentLab(book, login, lab));
  printAttention(book, listFindings(labs.map((one) => ({ ...one, findings: findingsOf(book, one) }))), given);
}
