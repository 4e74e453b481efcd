import { basename, dirname, join } from 'node:path';
import { besideFile } from '../../../course/output-file.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { writeOutputs } from '../../../files/outputs.ts';
import { formatCount, plainText } from '../../../plain-text.ts';
import { gradeItems, isMoodleImport, moodleImport } from '../../../platforms/moodle/import.ts';
import {
  EXPORTS,
  outsideRepository,
  privateFolderAt,
  readBook,
  readPolicy,
  termOf,
} from '../../../term/gradebook/gradebook.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Command, command, text } from '../../parsing/command.ts';
import { PRIVATE, withLabIds } from '../../parsing/options.ts';
import { printStatus } from './status.ts';

export const MOODLE_COMMAND: Command = command({
  name: 'moodle',
  purpose: "Writes released scores as CSV for Moodle's grade import.",
  example: '--id email --only lab3 --max 20',
  options: () => ({
    out: text('The file to write (default: exports/moodle.csv in the private folder)'),
    id: {
      choices: ['idnumber', 'email', 'username'] as const,
      describe:
        "How Moodle finds students: by the roster's studentId, email or sisLogin (default: idnumber; email if the roster has no ids)",
    },
    only: {
      type: 'string',
      array: true,
      describe: 'Write only this column, such as lab3; labs for the lab grade',
    },
    max: {
      type: 'string',
      array: true,
      describe: 'The maximum grade in Moodle, such as 20 or lab3=20 (default: 100)',
    },
    without: { type: 'string', array: true, describe: "Leave out this login, which Moodle doesn't know" },
    private: PRIVATE,
  }),
  ordinary: ['id', 'only', 'max'],
  run: ({ out: to, without, private: named, ...given }) => {
    const [only, max = []] = [withLabIds(given.only), withLabIds(given.max, true)];
    const folder = privateFolderAt(named);
    const out = outsideRepository(to ?? join(folder, EXPORTS, 'moodle.csv'));
    if (dirname(out) === folder)
      throw new UsageError(
        `${to} is among the tables of the private folder. Choose a subfolder or another folder for --out.`,
      );
    const { course } = readPolicy(folder);
    const items = gradeItems(course);
    const maxima = parseMax(max, items);
    const term = termOf(readBook(folder, course));
    const id = given.id ?? (term.book.students.some(({ studentId }) => studentId) ? 'idnumber' : 'email');
    const options = { id, only, without, max: maxima };
    const { main, rest, skipped, outdated, unidentifiedCount } = moodleImport(term, options);
    for (const message of skipped) console.log(plainText(`skipped: ${message}`));
    for (const message of outdated) console.log(plainText(`outdated: ${message}`));
    const others = items.map(
      (item) => [`${out.replace(/\.csv$/i, '')}.rest-${item}.csv`, rest.get(item)] as const,
    );
    const files = [[out, main] as const, ...others];
    // A file of an earlier run would bring old scores back, so one without content is deleted.
    writeOutputs(
      besideFile(out, isMoodleImport),
      files.map(([path, file]) => ({ path: basename(path), content: file?.text })),
    );
    for (const [path, file] of files)
      if (file !== undefined)
        console.log(
          `Wrote ${file.items.join(', ')} for ${formatCount(file.studentCount, 'student')} to ${path}`,
        );
    if (rest.size > 0)
      console.log(
        'Import each file. They are separate because some students lack a score, and an empty cell erases a grade.',
      );
    console.log(`In Moodle, map the first column to the user's ${id}, and the others to grade items.`);
    console.log('The import overrides the grade of an assignment, so make later changes by importing again.');
    printStatus(term, { private: named });
    return unidentifiedCount > 0 ? 1 : 0;
  },
});

/** A number alone applies to the items that have none of their own. */
function parseMax(given: readonly string[], items: readonly string[]): Map<string, Rational> {
  const max = new Map<string, Rational>();
  for (const one of given) {
    const [, item = '', points = '0'] = /^(?:(\w+)=)?(\d{1,5}(?:\.\d{1,2})?)$/.exec(one) ?? [];
    if (Number(points) === 0)
      throw new UsageError(
        plainText(`--max requires a positive number, such as 20, 7.5 or lab3=20, not "${one}".`),
      );
    if (max.has(item)) throw new UsageError(`--max has two values for ${item || 'all grades'}. Remove one.`);
    max.set(item, Rational.parse(points));
  }
  const common = max.get('');
  max.delete('');
  return common === undefined ? max : new Map([...items.map((item) => [item, common] as const), ...max]);
}
