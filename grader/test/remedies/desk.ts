import fc from 'fast-check';
import { describeScores } from '../../src/term/gradebook/grades/what-if.ts';
import { type Grade, type Result, UndoLog } from '../../src/term/report/undo-log.ts';
import { resultFiles } from '../gradebook/folders.ts';
import { A, B, findingsOfTerm, LATE, ON_TIME, roster, rows, termIn } from './cases.ts';

export type Form = Record<string, string>;
export const C = 'c'.repeat(40);
const LOGINS = ['ada', 'bob'];
export const PUSHES = LOGINS.flatMap((owner) => [
  `3,${owner},clone,${A},${ON_TIME},push,0`,
  `3,${owner},clone,${B},${LATE},push,1`,
]);

/** Ada and Bob each have a punctual 100 and a late 64. */
export const TERM = {
  ...roster('Ada Alder,1,ada,,', 'Bob Birch,2,bob,,'),
  ...rows(...PUSHES),
  ...resultFiles(
    ...LOGINS.flatMap((owner) => [
      { owner, at: ON_TIME, points: 100 },
      { owner, commit: B, at: LATE, points: 64 },
    ]),
  ),
  'clone/HEAD': '',
};

export const forms: fc.Arbitrary<Form> = fc
  .tuple(
    fc.constantFrom(...LOGINS),
    fc.constantFrom<Form>(
      ...['09', '10'].map((day) => ({ action: 'extension', until: `2020-02-${day}T12:00` })),
      ...['05', '08'].map((day) => ({ action: 'time', commit: B, at: `2020-02-${day}T12:00` })),
      ...[A, B].map((commit) => ({ action: 'choose', commit })),
      ...['extension', 'choose', 'exemption', 'confirm'].map((action) => ({ action, remove: 'yes' })),
      { action: 'exemption' },
      { action: 'confirm' },
      { action: 'submission', repository: 'clone', commit: C, at: '2020-02-08T13:00' },
    ),
  )
  .map(([owner, form]) => ({ owner, ...form }));

/** An assistant at the served pages. */
export class Desk extends UndoLog {
  /** Newest first, as the script of a tab lists them. */
  changes: Result['change'][] = [];
  last: Result = {};

  constructor(folder: string, by = 'ta', grade: Grade = async () => true) {
    super(folder, () => termIn(folder).book, by, grade);
  }

  send(...all: Form[]): this {
    for (const { action, ...fields } of all) {
      const form =
        action === 'undo'
          ? { change: this.changes[0]?.id }
          : { lab: 'lab3', owner: 'ada', reason: 'why', ...fields };
      this.last = this.submit(action, new URLSearchParams(form));
      this.changes = [this.last.change, ...this.changes].filter((one) => one && one.id !== this.last.undone);
    }
    return this;
  }
}
export const UNDO = { action: 'undo' };

export function scoreIn(folder: string, login = 'ada'): string {
  const { book } = termIn(folder);
  return describeScores(book, [book.recordOf(login)], 'lab3');
}

export function stateOf(folder: string, login: string) {
  const term = termIn(folder);
  const record = term.book.recordOf(login);
  const { extensions, work } = record;
  const { commit, basis } = work.get('lab3').choice ?? {};
  return {
    score: describeScores(term.book, [record], 'lab3'),
    choice: [commit, basis],
    extensions: [...new Set(extensions.map(({ until }) => until))].sort(),
    holds: findingsOfTerm(term)
      .flatMap(({ cases }) =>
        cases.flatMap(({ one, finding }) => (one.login === login && finding.isBlocking ? finding.key : [])),
      )
      .sort(),
  };
}
