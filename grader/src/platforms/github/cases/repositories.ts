import type { DatedCourse } from '../../../course/policy/course.ts';
import { dayCount } from '../../../course/policy/dates.ts';
import type { LabAssessment } from '../../../course/policy/grades/grades.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import { firstAttempt, isInWindow } from '../../../course/policy/windows.ts';
import {
  accessOf,
  type Book,
  enterCopy,
  type Found,
  lastSearch,
  lateStart,
  type Observation,
  oncePerLab,
  type Remedy,
  type StudentLab,
  type SubmissionRow,
  shownScore,
  timesOf,
} from '../../../term/gradebook/gradebook.ts';
import { sameName } from '../../../term/names.ts';

const isCollected = oncePerLab((book, lab) => book.searches.some((one) => one.lab === lab && !one.isPending));

const toUse = (name: string): Remedy => ({ type: 'repository', repository: name, label: `Use ${name}` });

/** Work that `collect` may have missed. `branches.ts` has the rule for branches. */
export function missedWork(one: StudentLab, book: Book): Found[] {
  const search = lastSearch(book, one.work);
  if (search === undefined)
    return hasWork(one, book) || !isCollected(book, one.work.lab) ? [] : notCollected();
  // Staff have entered work that was submitted in another way.
  const needsNoRepository = hasWork(one, book) && search.repository === undefined;
  return search.findings.flatMap((seen): Found[] => {
    const { kind, name } = seen;
    switch (kind) {
      case 'missing-repository':
        return needsNoRepository ? [] : missingRepository(seen, one, book);
      case 'unfetchable':
        return [{ kind, subject: name, text: `${name} can't be fetched`, remedies: [{ type: 'collect' }] }];
      case 'second-repository':
        return secondRepository(seen, one, book);
      case 'lost-push':
        return lostPush(seen, one, book);
      case 'wrong-folder':
        return hasWork(one, book) ? [] : wrongFolder(seen);
      case 'invitation':
        return openInvitation(seen, one, book);
      default:
        return [];
    }
  });
}

type Seen<Kind extends Observation['kind']> = Extract<Observation, { kind: Kind }>;

function hasWork({ work, assessment }: StudentLab, book: Book): boolean {
  return book.rowsOf(work.lab, work.owner).length + assessment.submissions.length > 0;
}

function missingRepository(
  { kind, name, isTaken }: Seen<'missing-repository'>,
  { work }: StudentLab,
  book: Book,
): Found[] {
  const assigned = book.assignedRepository(work.lab, work.owner);
  if (assigned && (isTaken || !sameName(assigned, name))) return notCollected(assigned);
  const text = isTaken ? `${name} is from an earlier term` : `found no repository ${name}`;
  const remedies: Remedy[] = [
    isTaken ? toUse(name) : { type: 'repository' },
    { type: 'confirm', label: 'Go on without a repository' },
  ];
  return [{ kind, subject: name, text, remedies }];
}

function secondRepository(
  { kind, name, commit }: Seen<'second-repository'>,
  { work }: StudentLab,
  book: Book,
): Found[] {
  const assigned = book.assignedRepository(work.lab, work.owner);
  if (assigned !== undefined && sameName(assigned, name)) return notCollected(assigned);
  const text = `the repository ${name} has work that was not collected`;
  const remedies: Remedy[] = [toUse(name), { type: 'confirm', label: `Ignore ${name}` }];
  return [{ kind, subject: `${name} ${commit}`, text, remedies }];
}

function lostPush({ kind, name, pushedAt }: Seen<'lost-push'>, one: StudentLab, book: Book): Found[] {
  const rows = book.rowsOf(one.work.lab, one.work.owner);
  if (hasWork(one, book) && !couldCount(book.course, one.assessment, rows, pushedAt)) return [];
  const text = `a force push removed commit ${name.slice(0, 12)}, which may have had work; it counts if it is pushed again`;
  return [{ kind, subject: name, text }];
}

function wrongFolder({ kind, name, expected }: Seen<'wrong-folder'>): Found[] {
  const text = `${name} may be work outside ${expected}`;
  return [{ kind, subject: name, text, remedies: [enterCopy('Grade a corrected copy')] }];
}

function openInvitation({ kind, name, isExpired }: Seen<'invitation'>, one: StudentLab, book: Book): Found[] {
  const { login } = one;
  if (book.enrollment.byLogin.get(name)?.login !== login) return [];
  const text = isExpired
    ? `the invitation of ${login} has expired`
    : `${login} has not accepted the invitation to the repository`;
  const remedies: Remedy[] = isExpired ? [{ type: 'invite' }] : [];
  return [{ kind, category: hasWork(one, book) ? 'chore' : undefined, text, remedies }];
}

/** Finds a student who has no work and couldn't push any. After a release this is no problem, because staff may then remove all access. */
export function missingAccess({ login, work, release, assessment }: StudentLab, book: Book): Found[] {
  if (accessOf(book, work, login) !== 'none' || !isCollected(book, work.lab) || work.pushes.length > 0)
    return [];
  if (shownScore(release, login, assessment).status === 'released') return [];
  return [
    { kind: 'invitation', text: `${login} has no access to the repository`, remedies: [{ type: 'invite' }] },
  ];
}

/** Staff decide whether the days before a student had a repository count as late. */
export function lateRepository({ login, work, assessment }: StudentLab, book: Book): Found[] {
  const start = lateStart(book, work.lab, login);
  if (start === undefined || assessment.resit !== undefined) return [];
  const { counted, resits } = assessment;
  const times = counted.submission
    ? [counted.submission.first.at]
    : work.pushes.map((one) => one.submittedAt);
  const isCharged = times.length > 0 && times.every((at = '') => Date.parse(at) >= Date.parse(start.at));
  const hasNoWork = times.length + resits.length === 0 && start.at < book.course.lastDay;
  if (!isCharged && !hasNoWork) return [];
  const text = `${login} had no repository until ${dayCount(start.days)} after the deadline`;
  const remedies: Remedy[] = [
    { type: 'extension', reason: 'Joined late' },
    { type: 'confirm', label: 'Count these days as late' },
  ];
  return [{ kind: 'late-repository', text, remedies }];
}

function notCollected(subject = ''): Found[] {
  const text = `${subject && `the repository ${subject} was `}added after the lab was collected`;
  return [{ kind: 'not-collected', subject, text, remedies: [{ type: 'collect' }] }];
}

/** Whether a push whose commit is gone could count instead of the student's other work. */
function couldCount(
  course: DatedCourse,
  { dueDates, choice }: LabAssessment,
  rows: readonly SubmissionRow[],
  at: string | undefined,
): boolean {
  if (choice !== undefined) return false;
  if (at === undefined) return course.counts === 'best';
  if (!isBy(at, dueDates.cutoff)) return false;
  if (course.counts === 'best') return true;
  const later = rows.filter(({ submittedAt = '' }) => Date.parse(submittedAt) >= Date.parse(at));
  return later.length > 0 && !later.some((row) => isInWindow(firstAttempt(dueDates), timesOf(row)));
}
