import type { AdjustmentKind } from '../../../course/policy/adjustments.ts';
import { ADJUSTMENT_KINDS } from '../../../course/policy/adjustments.ts';
import { now } from '../../../files/times.ts';
import {
  type Author,
  type Book,
  decideOnce,
  type Field,
  parseRequestName,
  perform,
  privateFolderAt,
  readPolicy,
  type Step,
} from '../../../term/gradebook/gradebook.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Command, command, text } from '../../parsing/command.ts';
import { BY, LAB, labId, nameOf, PRIVATE } from '../../parsing/options.ts';
import { BASIS, decideAndPrint, printOpenCases, recordAndPrint } from './decision.ts';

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
    student: text('Login, student id, or name of a group. Only --kind revoke needs none.'),
    lab: LAB,
    points: text('Add these points, such as +5 or -5'),
    kind: { type: 'string', choices: ADJUSTMENT_KINDS, describe: 'Instead of --points, another kind' },
    value: text(
      'With --kind: points, days, the commit whose limit to lift, the id of any decision to revoke, or final for an absence',
    ),
    reason: { ...text('The reason'), demandOption: true },
    request: text('The regrade request that this answers: the number of its issue, or none'),
    basis: BASIS,
    by: BY,
    private: PRIVATE,
  }),
  ordinary: ['student', 'lab', 'points', 'reason', 'kind', 'value'],
  run: ({ student = '', lab, points, kind, value, reason, request, basis, by, private: named }) => {
    if ((points === undefined) === (kind === undefined))
      throw new UsageError('Use either --points or --kind.');
    if (student === '' && kind !== 'revoke') throw new UsageError('--student is missing.');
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
    const values = { [field ?? 'points']: change.value, request, reason, basis };
    const step = { type: type ?? 'points', lab: id ?? '', name: student, values } as const;
    const record = (kind: Exclude<AdjustmentKind, 'revoke'>): Book => {
      const decision = { ...change, kind, name: student, request: parseRequestName(request) };
      return recordAndPrint(folder, step, decision, () => decideOnce(folder, course, step, decision));
    };
    const book = change.kind === 'revoke' ? revoke(folder, step, change) : record(change.kind);
    if (id !== undefined && student !== '') printOpenCases(book, step, { private: named, by });
    return 0;
  },
});

function revoke(folder: string, step: Step, { by, at }: Author): Book {
  if (!step.values.id) throw new UsageError('--kind revoke requires the id of a decision as its --value.');
  const subject = { ...step, id: step.values.id };
  return decideAndPrint(folder, subject, (read) => perform(folder, read, step, { by, at })).book;
}
