import { UsageError } from '../../../usage-error.ts';
import { sameName } from '../../names.ts';
import { adjust } from '../actions/adjust.ts';
import type { Book } from '../book/book.ts';
import { changeFolder } from '../tables/change.ts';
import { type Action, type Author, type Step, subjectsOf } from './action.ts';
import { CONFIRM, DISMISS, LIFT, POINTS, RELEASE, RESIT, REVOKE } from './decisions.ts';
import { type Edit, revert } from './edit.ts';
import { EXEMPTION, EXTENSION } from './favors.ts';
import { LEFT, LOGIN, RENAME, SET_ASIDE, USE_FILE } from './names.ts';
import { CHOOSE, REPOSITORY, SUBMISSION, TIME } from './submissions.ts';

export const ACTIONS: Readonly<Record<Step['type'], Action>> = {
  confirm: CONFIRM,
  choose: CHOOSE,
  time: TIME,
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
    const edits = apply?.(step.type === 'choose' ? read() : check(read()), step, author) ?? [];
    if (edits.every(({ kind }) => kind === 'adjustment' || kind === 'release')) return edits;
    try {
      check(read());
    } catch (error) {
      revert(folder, edits);
      throw refusalFor(error);
    }
    return edits;
  });
}

function refusalFor(error: unknown): unknown {
  return error instanceof UsageError
    ? new UsageError(`Nothing was changed, because this would be the result:\n${error.message}`)
    : error;
}

export function canUndo(edits: readonly Edit[]): boolean {
  return edits.length > 0 && edits.every(({ kind }) => kind !== 'release');
}

/** Throws `UsageError` if taking back the row of a step would not restore the grade, or would leave a choice without its submission. */
export function requireUndoable(book: Book, step: Step): void {
  if (step.type !== 'submission' && step.type !== 'time') return;
  const { work } = subjectsOf(book, step);
  if (work.members.some((login) => book.recordOf(login, step.lab).work.get(step.lab)?.choice))
    throw new UsageError(`A submission of ${work.owner} is chosen in ${step.lab}. Remove that choice first.`);
  const { commit } = step.values;
  // The result of a commit counts without a row too.
  if (step.type === 'submission' && work.graded.some(({ grading }) => commit && grading.commit === commit))
    throw new UsageError(
      `This commit is graded, and its result stays. To count another submission, choose it on the page of ${work.owner}.`,
    );
}

/** Throws `UsageError` and changes nothing if the same rows have changed since, or if later changes depend on them. */
export function undo(folder: string, read: () => Book, edits: readonly Edit[], { by, at }: Author): void {
  changeFolder(folder, () => {
    revert(folder, edits, () => {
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
    });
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
