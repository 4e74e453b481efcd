import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readInput } from '../../../files/limits.ts';
import { writeFile } from '../../../files/write.ts';
import { formatCount, plainText } from '../../../plain-text.ts';
import { UsageError } from '../../../usage-error.ts';
import { BLOCKING, findingsOf } from '../cases/holds/rules.ts';
import { type ListedFinding, listFindings } from '../cases/list.ts';
import type { StudentLabEntry } from '../cases/term/term.ts';
import { labsOf, type Term } from '../cases/term/term.ts';
import type { Book } from '../facts/book/book.ts';
import { pendingRows } from '../facts/book/pending.ts';
import { findOriginal } from '../facts/results/originals.ts';
import type { Graded } from '../facts/results/results.ts';
import { keepCourse, requireOwnCourse } from '../facts/rules/policy.ts';
import { changeFolder } from '../facts/store/change.ts';
import type { Release } from '../facts/tables/releases.ts';
import { forLogin } from '../facts/tables/releases.ts';
import { awaitedBy } from '../grades/age/awaited.ts';
import { waitsForDownload } from '../grades/age/downloads.ts';
import { requireWaitIsOver, withoutWait } from '../grades/age/early.ts';
import { requireDecidedRules, waitsForRules } from '../grades/age/rules.ts';
import { releasedScore } from '../grades/score.ts';
import { detailsToRelease } from '../grades/score-details.ts';
import type { StudentLab } from '../grades/student-lab.ts';
import { studentLab } from '../grades/student-lab.ts';

/** A release, and why some students were held back. */
interface Released {
  readonly release: Release;
  /** What holds students back, or could have. */
  readonly findings: readonly ListedFinding[];
  readonly heldBack: readonly { readonly login: string; readonly reasons: readonly string[] }[];
}

const OLD_DOWNLOAD =
  'no download of this work is known to be from after the slip days; collect a new one, and say when it was made';

interface ReleaseOptions {
  /** Staff have said not to wait for the free slip days. */
  readonly early?: boolean | undefined;
}

/** Throws `UsageError` if the lab can't be released now, whatever its results. */
export function requireReleasable(
  book: Book,
  { lab, reveal }: Pick<Release, 'lab' | 'reveal'>,
  { early }: ReleaseOptions,
): void {
  if (!book.course.labs.some(({ id }) => id === lab)) throw new UsageError(`The course has no ${lab}.`);
  requireDecidedRules(book, [lab]);
  if (!early) requireWaitIsOver(book, lab, reveal);
}

/**
 * Releases the results of a lab and records them in `releases.jsonl`. Students with blockers are held back until the lab is released
 * again. Throws `UsageError` if there is nothing to release. Read the book within the same `changeFolder`, so that it is current.
 */
export function release(
  given: Book,
  row: Pick<Release, 'lab' | 'by' | 'at' | 'reveal'>,
  options: ReleaseOptions = {},
): Released {
  const { lab } = row;
  const book = options.early ? withoutWait(given, [lab]) : given;
  requireOwnCourse(book.folder);
  requireReleasable(book, row, options);
  const own = book.students.map(({ login }) => {
    const one = studentLab(book, login, lab);
    const findings = findingsOf(book, one, BLOCKING);
    const reasons = findings.flatMap(({ isBlocking, text }) => (isBlocking ? text : []));
    return {
      ...one,
      findings,
      reasons: reasons.length === 0 && waitsForDownload(book, one) ? [OLD_DOWNLOAD] : reasons,
    };
  });
  const heldBack = own.flatMap(({ login, reasons }) => (reasons.length === 0 ? [] : [{ login, reasons }]));
  const ready = own.filter(({ reasons }) => reasons.length === 0);
  if (ready.length === 0 || !hasResults(book, own)) {
    const [first] = heldBack;
    const reason = first === undefined ? '' : ` For ${first.login}: ${first.reasons.join('; ')}`;
    throw new UsageError(`${lab} has no scores to release.${reason}`);
  }
  const released: Release = {
    ...row,
    sequence: (book.releases.at(-1)?.sequence ?? 0) + 1,
    held: heldBack.map(({ login }) => login.toLowerCase()),
    scores: Object.fromEntries(
      ready.map(({ login, assessment }) => [login.toLowerCase(), releasedScore(assessment)]),
    ),
    results: Object.fromEntries(
      ready.flatMap(({ login, graded }) =>
        graded === undefined ? [] : [[login.toLowerCase(), graded.digest]],
      ),
    ),
    details: detailsToRelease(book.course, ready),
  };
  changeFolder(book.folder, () => {
    keepCourse(book.folder, book.course);
    const path = join(book.folder, 'releases.jsonl');
    const before = existsSync(path) ? readInput(path, 'log').toString().replace(/\n?$/, '\n') : '';
    writeFile(path, `${before}${JSON.stringify(released)}\n`);
  });
  return { release: released, heldBack, findings: listFindings(own) };
}

/** A lab without any work is more likely not collected than not done, until its source has shown otherwise. */
export function hasResults(book: Book, own: readonly StudentLab[]): boolean {
  return (
    own.some(({ graded }) => graded !== undefined) ||
    own.every(
      (one) =>
        awaitedBy(book, one) === undefined &&
        one.assessment.counted.undated.length + pendingRows(book.course, one.assessment, one.work).length ===
          0,
    )
  );
}

/** The students for whom a release now would change something. */
export function unreleased(term: Term, lab: string): StudentLabEntry[] {
  if (waitsForRules(term.book, lab)) return [];
  const own = labsOf(term.students, [lab]);
  return (hasResults(term.book, own) ? own : []).filter((one) => {
    const { login, release: last, score, graded } = one;
    return (
      (last === undefined ||
        score.status === 'changed' ||
        isOtherSubmission(term.book, last, login, graded)) &&
      !isHeldBack(term.book, one)
    );
  });
}

function isHeldBack(book: Book, one: StudentLabEntry): boolean {
  return one.blockers.length > 0 || waitsForDownload(book, one);
}

export function needsRelease(term: Term, lab: string): boolean {
  return unreleased(term, lab).length > 0;
}

/** Pages show the released submission, so another one needs a release even if it has the same score. */
function isOtherSubmission(
  { folder }: Book,
  { results }: Release,
  login: string,
  graded: Graded | undefined,
): boolean {
  const digest = forLogin(results, login);
  if (results === undefined || digest === graded?.digest) return false;
  return (
    digest === undefined ||
    graded === undefined ||
    findOriginal(join(folder, graded.path), digest) === undefined
  );
}

/** How many students a release now would reach, and how many it would hold back. */
export function readiness(term: Term, lab: string): { ready: number; heldBack: number } {
  const own = labsOf(term.students, [lab]);
  const heldBack = own.filter((one) => isHeldBack(term.book, one)).length;
  return { ready: own.length - heldBack, heldBack };
}

/** A correction shows the hidden checks if the earlier release did. */
export function wasRevealed({ book }: Term, lab: string): boolean {
  return book.releases.some((one) => one.lab === lab && one.reveal);
}

/** Describes a release for staff, with the students who were held back. */
export function describeRelease({ release: { lab, by, reveal, scores = {} }, heldBack }: Released): string[] {
  const count = formatCount(Object.keys(scores).length, 'student');
  return [
    `${by} released ${lab} to ${count}${reveal ? ', with hidden checks' : ''}.`,
    ...heldBack.map(({ login, reasons }) => `Held back: ${login}: ${reasons.join('; ')}`),
  ].map((line) => plainText(line));
}
