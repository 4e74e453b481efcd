import { formatResit } from '../../../course/policy/resits.ts';
import { now, parseLocalTime } from '../../../files/times.ts';
import { decideOnce, privateFolderAt, readPolicy } from '../../../term/gradebook/gradebook.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Command, command, integer, text } from '../../parsing/command.ts';
import { BY, LAB, labId, nameOf, PRIVATE } from '../../parsing/options.ts';
import { BASIS, decideAndPrint } from './decision.ts';

export const RESIT_COMMAND: Command = command({
  name: 'resit',
  purpose:
    'Opens a new attempt at a lab for a student or group. Only new code counts in it, and the better attempt stands.',
  example: '--student ada --lab 3 --until "2027-05-20 23:59" --cap 70 --reason "second attempt"',
  options: () => ({
    student: { ...text('Login, student id, or name of a group'), demandOption: true },
    lab: { ...LAB, demandOption: true },
    from: text(
      'When the resit begins, which can be in the past (default: now, or when the previous attempt ended if that is earlier). Required if --until is in the past.',
    ),
    until: { ...text("The resit's deadline, in the time zone of the course"), demandOption: true },
    cap: integer('cap', 0, 'The highest score in it (default: resits.cap in course.json, or none)'),
    reason: { ...text('The reason'), demandOption: true },
    basis: BASIS,
    by: BY,
    private: PRIVATE,
  }),
  ordinary: ['student', 'lab', 'until', 'cap', 'reason'],
  run: ({ student, lab, from: start, until: written, cap, reason, basis, by, private: named }) => {
    const folder = privateFolderAt(named);
    const { course } = readPolicy(folder);
    const until = localTime('--until', written, course.timeZone);
    const from = start === undefined ? undefined : localTime('--from', start, course.timeZone);
    if (from !== undefined && from >= until) throw new UsageError('--from must be before --until.');
    const value = formatResit({ until, cap, from });
    const step = {
      type: 'resit',
      lab: labId(lab),
      name: student,
      values: { until, from, cap: cap?.toString(), basis },
    } as const;
    const decision = {
      name: student,
      lab: step.lab,
      kind: 'resit',
      value,
      reason,
      by: nameOf(by),
      at: now(),
    } as const;
    decideAndPrint(
      folder,
      step,
      () => decideOnce(folder, course, step, decision),
      'this resit is already open',
    );
    return 0;
  },
});

function localTime(option: string, written: string, timeZone: string): string {
  const { value, problem } = parseLocalTime(written, timeZone);
  if (value === undefined) throw new UsageError(`${option} ${problem}.`);
  return value;
}
