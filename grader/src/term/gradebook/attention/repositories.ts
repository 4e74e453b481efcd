import type { DatedCourse } from '../../../course/policy/course.ts';
import { dayCount } from '../../../course/policy/dates.ts';
import type { LabAssessment } from '../../../course/policy/grades/grades.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import { firstAttempt, isInWindow } from '../../../course/policy/windows.ts';
import { sameName } from '../../names.ts';
import { accessOf, lateStart } from '../book/access.ts';
import type { Book } from '../book/book.ts';
import { oncePerLab } from '../book/once-per-lab.ts';
import { shownScore } from '../scores/score.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import type { SubmissionRow } from '../tables/submissions.ts';
import { timesOf } from '../tables/submissions.ts';
import type { Found } from './finding.ts';
import type { Remedy } from './remedy.ts';

const isCollected = oncePerLab((book, lab) => book.searches.some((one) => one.lab === lab && !one.isPending));

const toUse = (name: string): Remedy => ({ type: 'repository', repository: name, label: `Use ${name}` });

/** Work that `collect` may have missed. `branches.ts` has the rule for branches. */
export function missedWork(one: StudentLab, book: Book): Found[] {
  const { login, assessment } = one;
  const { lab, owner } = one.work;
  const rows = book.rowsOf(lab, owner);
  const hasWork = rows.length + assessment.submissions.length > 0;
  const search = book.searchesOf(lab, owner).find(({ isPending }) => !isPending);
  if (search === undefined) return hasWork || !isCollected(book, lab) ? [] : notCollected();
  const assigned = book.assignedRepository(lab, owner);
  return search.findings.flatMap((seen): Found[] => {
    const { kind, name } = seen;
    switch (kind) {
      case 'missing-repository': {
        // Staff have entered work that was submitted in another way.
        if (hasWork && search.repository === undefined) return [];
        if (assigned && (seen.isTaken || !sameName(assigned, name))) return notCollected(assigned);
        const text = seen.isTaken ? `${name} is from an earlier term` : `found no repository ${name}`;
        const use: Remedy = seen.isTaken ? toUse(name) : { type: 'repository' };
        return [
          {
            kind,
            subject: name,
            text,
            remedies: [use, { type: 'confirm', label: 'Go on without a repository' }],
          },
        ];
      }
      case 'unfetchable': {
        const text = `${name} can't be fetched`;
        return [{ kind, subject: name, text, remedies: [{ type: 'collect' }] }];
      }
      case 'second-repository': {
        if (assigned !== undefined && sameName(assigned, name)) return notCollected(assigned);
        const text = `the repository ${name} has work that was not collected`;
        const remedies: Remedy[] = [toUse(name), { type: 'confirm', label: `Ignore ${name}` }];
        return [{ kind, subject: `${name} ${seen.commit}`, text, remedies }];
      }
      case 'lost-push': {
        if (hasWork && !couldCount(book.course, assessment, rows, seen.pushedAt)) return [];
        const text = `a force push removed commit ${name.slice(0, 12)}, which may have had work; it counts if it is pushed again`;
        return [{ kind, subject: name, text }];
      }
      case 'wrong-folder': {
        if (hasWork) return [];
        const text = `${name} may be work outside ${seen.expected}`;
        const label = 'Grade a corrected copy';
        const copy: Remedy = { type: 'submission', repository: '', commit: '', label };
        return [{ kind, subject: name, text, remedies: [copy] }];
      }
      case 'invitation': {
        if (book.enrollment.byLogin.get(name)?.login !== login) return [];
        const text = seen.isExpired
          ? `the invitation of ${login} has expired`
          : `${login} has not accepted the invitation to the repository`;
        const remedies: Remedy[] = seen.isExpired ? [{ type: 'invite' }] : [];
        return [{ kind, category: hasWork ? 'chore' : undefined, text, remedies }];
      }
      default:
        return [];
    }
  });
}

/** A student without work who couldn't push any. Staff may well remove all access once a lab is released. */
export function missingAccess({ login, work, release, assessment }: StudentLab, book: Book): Found[] {
  if (accessOf(book, work, login) !== 'none' || !isCollected(book, work.lab) || work.pushes.length > 0)
    return [];
  if (shownScore(release, login, assessment).status === 'released') return [];
  return [
    { kind: 'invitation', text: `${login} has no access to the repository`, remedies: [{ type: 'invite' }] },
  ];
}

/** Days before a student had a repository cost nothing without a decision. */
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
