import { UsageError } from '../../../../usage-error.ts';
import type { Book } from '../../facts/book/book.ts';
import { changeFolder } from '../../facts/store/change.ts';
import type { Author } from '../record.ts';
import { takeBack } from '../take-back.ts';
import type { Taken } from './action.ts';
import { type Action, isStanding, type Step, subjectsOf } from './action.ts';
import { isRepeated, keyOf } from './basis.ts';
import { CONFIRM, DISMISS, LIFT, MISCONDUCT, POINTS, RELEASE, RESIT, REVOKE } from './decisions.ts';
import { EXEMPTION } from './exemption.ts';
import { EXTENSION } from './extension.ts';
import { LEFT, LOGIN, RENAME, SET_ASIDE, USE_FILE } from './names.ts';
import { CHOOSE, MOODLE_TIMES, REPOSITORY, SUBMISSION, TIME } from './submissions.ts';
import { CANVAS_DATE, CONFIRM_ALL } from './whole-section.ts';

export const ACTIONS: Readonly<Record<Step['type'], Action>> = {
  confirm: CONFIRM,
  choose: CHOOSE,
  time: TIME,
  'moodle-times': MOODLE_TIMES,
  'canvas-date': CANVAS_DATE,
  'confirm-all': CONFIRM_ALL,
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
 * Takes a step. It adds no record if the folder already has this state. `read` opens the current book. Throws `UsageError` and changes
 * nothing if the step is invalid or out of date, or would make the folder invalid.
 */
export function perform(folder: string, read: () => Book, step: Step, author: Author): Taken {
  return changeFolder(folder, () => {
    const { apply, scope } = ACTIONS[step.type];
    const book = read();
    if (isRepeated(book, step)) return [];
    // Reading a record checks its choices. One that matches nothing can be replaced.
    if (scope === 'work' && step.type !== 'choose' && !isStanding(step))
      for (const login of subjectsOf(book, step).work.members) book.recordOf(login);
    const taken = apply?.(book, step, { ...author, key: keyOf(step) ?? author.key }) ?? [];
    if (taken !== 'released') requireValidAfter(read, taken);
    return taken;
  });
}

/** Takes back the records of one step. Throws `UsageError` and changes nothing if their cases were decided since. */
export function undo(folder: string, read: () => Book, ids: readonly string[], author: Author): void {
  changeFolder(folder, () => {
    const book = read();
    const own = ids.flatMap((id) => book.decisions.withId(id) ?? []);
    const later = own.flatMap((one) =>
      book.decisions.on(one.cases).filter((other) => !own.includes(other) && other.key && !one.saw(other)),
    );
    // A later decision that was undone leaves nothing.
    const isDecided = later.some(
      ({ state, revokes }) => state !== 'revoked' && later.every(({ id }) => id !== revokes),
    );
    if (isDecided || own.length < ids.length)
      throw new UsageError(
        'Nothing was changed: this case was decided again since. Reload the page, and take back the later decision first.',
      );
    requireValidAfter(read, takeBack(book, own, 'Undone', author));
  });
}

/** Throws `UsageError` if the new records make the folder invalid. */
function requireValidAfter(read: () => Book, ids: readonly string[]): void {
  if (ids.length === 0) return;
  try {
    const { decisions, recordOf } = read();
    const added = ids.flatMap((id) => decisions.withId(id) ?? []).filter(({ adjustment }) => !adjustment);
    for (const login of new Set(added.flatMap(({ logins }) => logins))) recordOf(login);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(`Nothing was changed, because this would follow:\n${error.message}`);
  }
}

/** Whether work is waiting to be graded after a step. A plain folder is graded again when its time changes. */
export function needsGrading(book: Book, step: Step): boolean {
  if (step.type === 'grade' || step.type === 'grade-lab') return true;
  return (
    (step.type === 'time' || step.type === 'submission') && subjectsOf(book, step).work.ungraded.length > 0
  );
}
