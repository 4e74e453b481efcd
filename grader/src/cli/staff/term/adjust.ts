import type { AdjustmentKind } from '../../../course/policy/adjustments.ts';
import { ADJUSTMENT_KINDS, isFinalAbsence } from '../../../course/policy/adjustments.ts';
import { gradesOf } from '../../../course/policy/grades/grades.ts';
import { requiredExam } from '../../../course/policy/grades/outlook.ts';
import { now } from '../../../files/times.ts';
import { plainText } from '../../../plain-text.ts';
import { membersOf } from '../../../term/gradebook/actions/adjust.ts';
import { parseRequestName } from '../../../term/gradebook/actions/decide.ts';
import { type Book, openBook } from '../../../term/gradebook/book/book.ts';
import { privateFolderAt } from '../../../term/gradebook/folder/location.ts';
import type { Field, Step } from '../../../term/gradebook/remedies/action.ts';
import { decideOnce } from '../../../term/gradebook/remedies/repeats.ts';
import { limitWarnings } from '../../../term/gradebook/scores/limit-text.ts';
import { formatScore, releasedScore } from '../../../term/gradebook/scores/score.ts';
import { readPolicy } from '../../../term/gradebook/tables/policy.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Command, command, text } from '../../parsing/command.ts';
import { BY, LAB, labId, nameOf, PRIVATE } from '../../parsing/options.ts';
import { BASIS } from './enter.ts';

/** The kinds that are printed as remedies, and the field that has their value. */
const REMEDIES: Readonly<Partial<Record<AdjustmentKind, readonly [Step['type'], Field]>>> = {
  points: ['points', 'points'],
  'lift-limit': ['lift', 'commit'],
  misconduct: ['misconduct', 'points'],
  revoke: ['revoke', 'id'],
};

export const ADJUST_COMMAND: Command = command({
  name: 'adjust',
  purpose:
    'Records an adjustment to the grades of a student, or of all members of a group. Earlier adjustments are never changed.',
  example: '--student ada --lab 3 --points +5 --reason "the check was wrong"',
  options: () => ({
    student: { ...text('Login, student id, or name of a group'), demandOption: true },
    lab: LAB,
    points: text('Add these points, such as +5 or -5'),
    kind: { type: 'string', choices: ADJUSTMENT_KINDS, describe: 'Instead of --points, another kind' },
    value: text(
      'With --kind: points, days, the commit whose limit to lift, the id of the adjustment to revoke, or final for an absence',
    ),
    reason: { ...text('The reason'), demandOption: true },
    request: text('The regrade request that this answers: the number of its issue, or none'),
    basis: BASIS,
    by: BY,
    private: PRIVATE,
  }),
  run: ({ student, lab, points, kind, value, reason, request, basis, by, private: named }) => {
    if ((points === undefined) === (kind === undefined))
      throw new UsageError('Use either --points or --kind.');
    const [type, field] = REMEDIES[kind ?? 'points'] ?? [];
    if (basis !== undefined && type === undefined) throw new UsageError(`--kind ${kind} takes no --basis.`);
    const folder = privateFolderAt(named);
    const { course } = readPolicy(folder);
    const id = lab === undefined ? undefined : labId(lab);
    const change = {
      lab: id,
      kind: kind ?? 'points',
      value: points?.replace(/^\+/, '') ?? value ?? '',
      reason,
      by: nameOf(by),
      at: now(),
    } as const;
    const before = openBook(folder, course);
    const logins = membersOf(before, student, id);
    const oldScores = new Map(logins.map((login) => [login, scoreOf(before, login, id)]));
    const values = { [field ?? 'points']: change.value, request, reason, basis };
    const step = { type: type ?? 'points', lab: id ?? '', name: student, values } as const;
    const { rows, notes } = decideOnce(folder, course, step, {
      ...change,
      name: student,
      request: parseRequestName(request),
    });
    const after = openBook(folder, course);
    if (rows.length === 0) console.log('Nothing was changed: this is already recorded.');
    for (const row of rows) {
      const [old, current] = [oldScores.get(row.login), scoreOf(after, row.login, id)];
      const effect = old === current ? '' : `: ${old} → ${current}`;
      console.log(
        `Recorded as ${row.id}: ${row.kind}${id === undefined ? '' : ` in ${id}`} for ${row.login}${effect}`,
      );
      if (
        isFinalAbsence(row) &&
        requiredExam(course, gradesOf(course, after.recordOf(row.login))) === 'missed'
      )
        console.log(`The oral exam is required, so ${row.login} doesn't pass the labs.`);
    }
    for (const note of [...notes, ...limitWarnings(after, rows)]) console.log(plainText(note));
    return 0;
  },
});

/** A student's score in a lab, with its late days. */
function scoreOf(book: Book, login: string, lab: string | undefined): string | undefined {
  const assessment = gradesOf(book.course, book.recordOf(login)).labs.find((one) => one.lab === lab);
  return assessment && formatScore(releasedScore(assessment));
}
