import { now } from '../../../files/times.ts';
import {
  ACTIONS,
  type Book,
  commandOf,
  type Field,
  type GivenOptions,
  groupExtension,
  needsGrading,
  perform,
  privateFolderAt,
  type Step,
} from '../../../term/gradebook/gradebook.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Command, command, flag, text } from '../../parsing/command.ts';
import { BY, LAB, labId, nameOf, PRIVATE } from '../../parsing/options.ts';
import { BASIS, decideAndPrint, printLines, printOpenCases } from './decision.ts';

/** For each word of the command: its action, and the options that it takes. */
const WORDS = {
  extension: ['extension', 'until', 'days', 'replaces', 'reason', 'remove'],
  exemption: ['exemption', 'reason', 'remove'],
  choice: ['choose', 'commit', 'reason', 'remove'],
  time: ['time', 'commit', 'at'],
  'moodle-times': ['moodle-times'],
  'canvas-date': ['canvas-date', 'until'],
  submission: ['submission', 'repository', 'commit', 'at'],
  repository: ['repository', 'repository', 'remove'],
  rename: ['rename', 'old', 'new'],
  login: ['login', 'old', 'new'],
  left: ['left', 'login'],
  'use-file': ['use-file', 'file'],
  'set-aside': ['set-aside', 'file'],
} as const satisfies Record<string, readonly [Step['type'], ...Field[]]>;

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
    until: text('extension, canvas-date: the new deadline, in the time zone of the course'),
    days: text(
      "extension: instead, so many days after the student's own deadline; without --lab, in each lab from today on",
    ),
    replaces: text('extension: correct the one that lasts until this time'),
    commit: text('choice, time, submission: the id of a commit or upload'),
    at: text('time, submission: when it was submitted, in the time zone of the course'),
    repository: text(
      'repository: its name on GitHub; submission: a folder or clone, from the private folder',
    ),
    old: text('rename, login: the earlier name; rename: also the logins or the row in question'),
    new: text('rename, login: the new name'),
    login: text('left: the student who left the course; without a login, the student id, email or name'),
    file: text('use-file, set-aside: a file in the private folder that is not read'),
    reason: text('extension, exemption, choice: the reason'),
    remove: flag('Instead, remove the extension, exemption, choice or repository'),
    basis: BASIS,
    by: BY,
    private: PRIVATE,
  }),
  ordinary: ['student', 'lab', 'until', 'days', 'reason', 'remove'],
  run: (options) => {
    const { what, student = '', lab, remove } = options;
    const [type, ...fields] = WORDS[what];
    const given: Readonly<Record<string, unknown>> = { ...options, remove: remove ? 'yes' : undefined };
    const isForWork = ACTIONS[type].scope === 'work';
    const isForLab = ACTIONS[type].scope === 'lab';
    const taken: readonly string[] = [
      ...fields,
      ...(isForWork ? ['student', 'lab'] : isForLab ? ['lab'] : []),
    ];
    const others = ['student', 'lab', ...Object.values(WORDS).flatMap(([, ...all]) => all)];
    const extra = others.find((name) => given[name] !== undefined && !taken.includes(name));
    if (extra !== undefined)
      throw new UsageError(`\`enter ${what}\` takes no --${extra}, only --${taken.join(', --')}.`);
    const isForAllLabs =
      what === 'extension' &&
      lab === undefined &&
      !options.until &&
      !options.replaces &&
      (remove || options.days !== undefined);
    if (isForWork && (student === '' || (lab === undefined && !isForAllLabs)))
      throw new UsageError(
        `\`enter ${what}\` requires --student and --lab.${what === 'extension' ? ' For all labs, give --days instead of --lab and --until.' : ''}`,
      );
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
    const author = { by: authorOf(options.by), at: now() };
    const noRow = isForAllLabs
      ? `${student} has no such standing extension; for that of one lab, add --lab`
      : 'there is no such row';
    const whyNothing = remove ? noRow : 'there is nothing new to enter';
    const { book } = decideAndPrint(folder, step, (read) => perform(folder, read, step, author), whyNothing);
    if (isForWork && !isForAllLabs && !needsGrading(book, step)) printNextSteps(book, step, options);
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

function printNextSteps(book: Book, step: Step, given: GivenOptions): void {
  const group = groupExtension(book, step);
  if (group !== undefined)
    printLines([`${group.text} ${group.offer.label}:`, `  ${commandOf(group.offer, given)}`]);
  printOpenCases(book, step, given);
}
