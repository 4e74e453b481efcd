/** One question: would other accepted work give a better grade? */

import { FULL_POINTS } from '../../../../course/catalogue.ts';
import { dayCount } from '../../../../course/policy/dates.ts';
import { hasSeen, isChosen } from '../../../../course/policy/grades/choice.ts';
import { distinctSubmissions, lastPushed } from '../../../../course/policy/submissions.ts';
import {
  betterWork,
  displacedWork,
  type Outcome,
  outcomeIn,
} from '../../../../course/policy/what-if/better-work.ts';
import { type Role, unseenBy } from '../../../../course/policy/what-if/candidates.ts';
import { sha256 } from '../../../../files/hash.ts';
import { groupBy } from '../../../lookup.ts';
import type { Book } from '../../facts/book/book.ts';
import { termsOf } from '../../facts/book/choice-basis.ts';
import { wasKeptAgainst } from '../../facts/book/confirmed.ts';
import { candidatesOf, type ListedVersion, pendingRows, versionsOf } from '../../facts/book/pending.ts';
import { shownScore } from '../../grades/score.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
import { platformRules } from '../platform-rules.ts';
import type { Remedy } from '../remedy.ts';
import { overlookedWork, unreliableResult } from '../results/results.ts';
import { choices, formatVersion, rowName, versionName } from '../version-text.ts';

/** The candidates with a time. Of graded ones, one push stands for its submission. */
export function rivalsOf({ login, assessment, work }: StudentLab, book: Book): [ListedVersion, Role][] {
  const { counted, resit } = assessment;
  if (work.ungraded.length === 0 && work.submissions.every((one) => one === counted.submission)) return [];
  const known = [...candidatesOf(book, login, work, assessment)].filter(
    // Choosing the work of a resit can save the late days of a worse version before it.
    ([{ at, submission }, role]) =>
      at && role !== 'unknown' && (resit || !submission || submission !== counted.submission),
  );
  return [...groupBy(known, ([{ submission, commit }]) => submission?.files ?? commit).values()].map(
    ([first]) => first,
  );
}

export function betterVersions(one: StudentLab, book: Book): Found[] {
  const { login, assessment, work } = one;
  const {
    lab,
    counted: { submission: counted },
  } = assessment;
  const rivals = rivalsOf(one, book).flatMap(([{ submission }]) => submission ?? []);
  // This reads no results of other labs.
  if (counted === undefined || rivals.length + assessment.resits.length + assessment.daysLate === 0)
    return [];
  const record = book.recordOf(login);
  const all = [...betterWork(book.course, record, lab, rivals), ...displacedWork(book.course, record, lab)];
  const better = all.filter((other) => !isSettled(one, book, other));
  const [best] = better;
  if (best === undefined) return [];
  const now = outcomeIn(book.course, record, lab);
  const terms = [...new Set([now, ...better].map(termsOf))];
  const describe = ({ submission, own: { resit, line } }: Outcome): string =>
    (submission ? formatVersion(book, work, submission) : 'it would be ignored') +
    (resit?.cap === undefined ? '' : ` (at most ${resit.cap} in the resit)`) +
    (line.ledger.days === 0 ? '' : ` and costs ${dayCount(line.ledger.days)}`) +
    (now.own.line.passed === best.own.line.passed
      ? ''
      : `, which ${line.passed ? 'passes' : 'fails the lab'}`);
  const byRule = now.own.daysLate > 0 && !now.own.resit ? 'late version' : 'version that counts';
  const current = isChosen(now.own.choice, counted) ? `version chosen in ${now.own.choice?.source}` : byRule;
  const offered = best.own.choice === now.own.choice ? undefined : best.submission;
  const text =
    offered?.files === counted.files
      ? `a worse late version before the resit costs ${dayCount(now.own.line.ledger.days)}; choosing the work of the resit makes that ${best.own.line.ledger.days}`
      : `the ${current} gives a worse grade: ${describe(now)}, but ${offered ? '' : 'without the extra time from staff, '}${describe(best)}`;
  // “Keep” would seem to mean the released score.
  const verb = shownScore(one.release, login, assessment).status === 'changed' ? 'Change it to' : 'Keep';
  const label = `${verb} ${counted.points}${best.submission?.points === counted.points ? ' with its late days' : ''}`;
  const remedies: Remedy[] = [...(offered ? choices(offered) : []), { type: 'confirm', label }];
  const subject = `${counted.first.commit} ${sha256(terms.join()).slice(0, 8)}`;
  return [{ kind: 'worse-late-version', subject, text, remedies }];
}

/** Whether staff have decided against `other`, as it is now. */
function isSettled({ login, assessment, work }: StudentLab, book: Book, other: Outcome): boolean {
  const { choice, lab } = assessment;
  if (wasKeptAgainst(book, login, assessment, other)) return true;
  if (choice === undefined || !work.submissions.some(({ files }) => files === other.submission?.files))
    return false;
  if (!choice.basis)
    return !unseenBy(choice, versionsOf(work)).some(
      (one) => one.submission?.files === other.submission?.files,
    );
  return [other, outcomeIn(book.course, book.recordOf(login), lab)].every((outcome) =>
    hasSeen(choice, outcome.submission?.first.commit ?? '', termsOf(outcome)),
  );
}

/** Candidates that are not graded, or whose files may be missing. */
export function unknownRivals(one: StudentLab, book: Book): Found[] {
  const { assessment, work } = one;
  return doubtsAbout(one, book, (other, { commit, submission, row }, role) => {
    if (submission === undefined) {
      // Nothing is known until the decisive pushes are graded, and those have a blocker.
      if (pendingRows(book.course, assessment, work).length > 0) return [];
      const text = `it is not graded (${row?.source})`;
      return [{ kind: 'punctual-not-graded', subject: `for ${commit}`, text, remedies: [{ type: 'grade' }] }];
    }
    if (role !== 'decisive') return [];
    // Unfinished work often lacks files, so that is a doubt only in the last push of an attempt.
    const isLast = assessment.windows.some(
      (window) => lastPushed(work.submissions, window)?.submission === submission,
    );
    return [...platformRules().unreadableWork(other, book), ...(isLast ? overlookedWork(other, book) : [])];
  });
}

/** Only grading settles these, but a score that is released stays so. */
export function unreliableRivals(one: StudentLab, book: Book): Found[] {
  return doubtsAbout(one, book, (other) => unreliableResult(other, book));
}

/** The problems of the candidates that would be better with full points. */
function doubtsAbout(
  one: StudentLab,
  book: Book,
  find: (other: StudentLab, version: ListedVersion, role: Role) => Found[],
): Found[] {
  const { login, work } = one;
  return rivalsOf(one, book).flatMap(([version, role]) => {
    const { submission, row } = version;
    const graded = work.resultOf(submission);
    const problems = graded && graded === one.graded ? [] : find({ ...one, graded }, version, role);
    if (problems.length === 0) return [];
    const { at, writtenAt } = submission?.arrival ?? version;
    const full = distinctSubmissions([
      { commit: 'full', files: 'full', at, writtenAt, timeSource: 'push', sequence: 0, points: FULL_POINTS },
    ]);
    const better = betterWork(book.course, book.recordOf(login), work.lab, full);
    if (better.every((other) => isSettled(one, book, other))) return [];
    const name = submission ? versionName(book, work, submission) : row && rowName(book, row);
    return problems.map(
      ({ text, remedies = [], ...found }): Found => ({
        ...found,
        category: 'anomaly',
        text: `${name} may be the best: ${text}`,
        remedies: remedies.filter(({ type }) => type !== 'choose'),
      }),
    );
  });
}
