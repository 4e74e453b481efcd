import { UsageError } from '../../../usage-error.ts';
import { sameName } from '../../names.ts';
import { adjust } from '../actions/adjust.ts';
import type { Book } from '../book/book.ts';
import { changeFolder } from '../tables/change.ts';
import { decisionOf, excludes } from '../tables/decided.ts';
import type { NewLine } from '../tables/decision-log.ts';
import { appendToLog, readLog } from '../tables/decision-log.ts';
import { type Action, type Author, type Step, subjectsOf } from './action.ts';
import { CONFIRM, DISMISS, LIFT, MISCONDUCT, POINTS, RELEASE, RESIT, REVOKE } from './decisions.ts';
import { changedSince, type Edit, linesOf, revert } from './edit.ts';
import { EXEMPTION, EXTENSION } from './favors.ts';
import { LEFT, LOGIN, RENAME, SET_ASIDE, USE_FILE } from './names.ts';
import { isRepeated, keyOf } from './repeats.ts';
import { basisFor } from './seen-facts.ts';
import { CHOOSE, MOODLE_TIMES, REPOSITORY, SUBMISSION, TIME } from './submissions.ts';

export const ACTIONS: Readonly<Record<Step['type'], Action>> = {
  confirm: CONFIRM,
  choose: CHOOSE,
  time: TIME,
  'moodle-times': MOODLE_TIMES,
  submission: SUBMISSION,
  revoke: REVOKE,
  repository: REPOSITORY,
  extension: EXTENSION,
  exemption: EXEMPTION,
  resit: RESIT,
  rename: RENAME,
  left: LEFT,
  login: LOGIN,
  lift: LIFT,
  points: POINTS,
  'set-aside': SET_ASIDE,
  'use-file': USE_FILE,
  dismiss: DISMISS,
  misconduct: MISCONDUCT,
  release: RELEASE,
  grade: { scope: 'work', fields: [], label: 'Grade it', command: ['grade', 'batch'] },
  'grade-lab': { scope: 'lab', fields: [], label: 'Grade the lab again', command: ['grade', 'batch'] },
  collect: { scope: 'lab', fields: [], label: 'Collect again', command: ['collect'] },
  invite: { scope: 'lab', fields: [], label: 'Invite again', command: ['repositories', 'create'] },
};

export function needsGitHub({ type }: Step): boolean {
  return type === 'collect' || type === 'invite';
}

/**
 * Takes a step, and returns its edits: none if the folder already has this state. `read` opens the current book. Throws `UsageError`
 * and changes nothing if the step is invalid, or would make the folder invalid.
 */
export function perform(folder: string, read: () => Book, step: Step, author: Author): readonly Edit[] {
  return changeFolder(folder, () => {
    const { apply, scope } = ACTIONS[step.type];
    const check = (book: Book): Book => {
      if (scope === 'work') for (const login of subjectsOf(book, step).work.members) book.recordOf(login);
      return book;
    };
    // A choice that matches nothing can be replaced.
    const book = step.type === 'choose' ? read() : check(read());
    if (isRepeated(book, step, author.by)) return [];
    const subjects = scope === 'work' ? subjectsOf(book, step) : undefined;
    const basis = subjects && basisFor(subjects.work, subjects.logins, step);
    const key = keyOf(step);
    const edits = apply?.(book, step, { ...author, key: key ?? author.key }) ?? [];
    if (edits.every(({ kind }) => kind === 'adjustment' || kind === 'release')) return edits;
    const lines = edits
      .flatMap(linesOf)
      .map((line) => ({ ...line, by: author.by, at: author.at, basis, key }));
    try {
      const logged = appendToLog(folder, lines);
      check(read());
      return [...edits, { kind: 'log', lines: logged }];
    } catch (error) {
      throw refusalFor(error);
    }
  });
}

function refusalFor(error: unknown): unknown {
  return error instanceof UsageError
    ? new UsageError(`Nothing was changed, because this would follow:\n${error.message}`)
    : error;
}

export function canUndo(edits: readonly Edit[]): boolean {
  return edits.length > 0 && edits.every(({ kind }) => kind !== 'release');
}

/** Throws `UsageError` and changes nothing if the same rows have changed since, or if later changes depend on them. */
export function undo(folder: string, read: () => Book, edits: readonly Edit[], { by, at }: Author): void {
  changeFolder(folder, () => {
    const lines = edits.flatMap((edit) => (edit.kind === 'log' ? edit.lines : []));
    const log = readLog(folder);
    const later = log.lines.find(
      (other) =>
        log.isActive(other) &&
        lines.every(({ id }) => id !== other.id) &&
        lines.some(
          (line) =>
            (excludes(line, other) || decisionOf(line) === decisionOf(other)) && !log.knew(line, other),
        ),
    );
    if (later !== undefined) throw changedSince(later.table);
    const inverse = lines.toReversed().map(
      ({ id, change, table, row, result, basis }): NewLine => ({
        by,
        at,
        change: change === 'add' ? 'remove' : 'add',
        table,
        row,
        result,
        basis,
        undoes: id,
      }),
    );
    const check = (): void => {
      try {
        const { work, choices, recordOf } = read();
        // Reading a record checks its choices.
        for (const { lab, owner, members } of work)
          if (
            choices.some(
              (row) => row.lab === lab && [owner, ...members].some((name) => sameName(name, row.owner)),
            )
          )
            for (const login of members) recordOf(login, lab);
      } catch (error) {
        throw refusalFor(error);
      }
    };
    revert(folder, edits);
    appendToLog(folder, inverse);
    check();
    const revocations = edits.flatMap((edit) =>
      edit.kind === 'adjustment'
        ? ({
            login: edit.login,
            lab: undefined,
            kind: 'revoke',
            value: edit.id,
            reason: 'Undone',
            by,
            at,
          } as const)
        : [],
    );
    if (revocations.length > 0) adjust(folder, read().course, revocations);
  });
}

/** Whether work is waiting to be graded after a step. A plain folder is graded again when its time changes. */
export function needsGrading(book: Book, step: Step): boolean {
  if (step.type === 'grade' || step.type === 'grade-lab') return true;
  return (
    (step.type === 'time' || step.type === 'submission') && subjectsOf(book, step).work.ungraded.length > 0
  );
}
