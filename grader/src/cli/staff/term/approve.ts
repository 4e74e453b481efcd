import { now } from '../../../files/times.ts';
import { plainText } from '../../../plain-text.ts';
import { openAnomalies } from '../../../term/gradebook/actions/confirm.ts';
import { decide } from '../../../term/gradebook/actions/decide.ts';
import { openBook } from '../../../term/gradebook/book/book.ts';
import { privateFolderAt } from '../../../term/gradebook/folder/location.ts';
import { formatScore, releasedScore } from '../../../term/gradebook/scores/score.ts';
import { studentLab } from '../../../term/gradebook/scores/student-lab.ts';
import { readPolicy } from '../../../term/gradebook/tables/policy.ts';
import { type Command, command, flag, text } from '../../parsing/command.ts';
import { BY, LAB, labId, nameOf, PRIVATE } from '../../parsing/options.ts';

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
  run: ({ student, lab: number, reject, reason = '', note, commit = '', by, private: named }) => {
    const folder = privateFolderAt(named);
    const { course } = readPolicy(folder);
    const lab = labId(number);
    const { rows, notes } = decide(folder, course, {
      name: student,
      lab,
      kind: reject ? 'not-approved' : 'approved',
      value: commit,
      reason,
      note,
      by: nameOf(by),
      at: now(),
    });
    const book = openBook(folder, course);
    const lines = rows.flatMap(({ id, login }) => {
      const { assessment } = studentLab(book, login, lab);
      return [
        `Recorded as ${id}: ${login} has ${formatScore(releasedScore(assessment))}`,
        ...openAnomalies(book, login, lab).map((one) => `Needs attention: ${login}: ${one.text}`),
      ];
    });
    for (const line of [...lines, ...notes]) console.log(plainText(line));
    console.log(`Students see this after you release and publish ${lab}.`);
    return 0;
  },
});
