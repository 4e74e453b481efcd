/**
 * Whether students' pages are up to date. For each lab and owner, `seen.jsonl` has two hashes of what was last published.
 *
 * `pages` identifies the releases. It doesn't cover the wording of a result, or each new version of the tool would push to all
 * repositories. `notices` is a hash of text: the personal page, and what a lab's page says besides its result.
 */

import { hashJson } from '../../course/checks-hash.ts';
import {
  answersTo,
  type Book,
  forLogin,
  hasRepository,
  isArchive,
  isWaivedInGrade,
  type OwnerEntry,
  type OwnerWork,
  oncePerBook,
  oncePerLab,
  recordSeen,
  requestsOf,
  type Seen,
  type StudentEntry,
  type StudentLabEntry,
  seenIn,
  type Term,
  waitsForRules,
} from '../gradebook/gradebook.ts';
import { byLogin } from '../lookup.ts';
import { hasPlace, homeOf, isOnGitHub, repositoryName } from './personal/home.ts';
import { knownTo } from './personal/known.ts';
import { lateWorkText } from './personal/late-work-text.ts';
import { loadErrorText } from './personal/load-errors.ts';
import { isAsReleased, isRequired, isVerdict, noticeOf } from './personal/notices.ts';
import { scoresPage } from './personal/scores-page.ts';
import { verdictText } from './personal/verdict-text.ts';

const rulesOf = oncePerBook(({ course: { $schema: _, ...rules } }) => hashJson(rules));
const adjustmentsOf = oncePerBook(({ adjustments }) => byLogin(adjustments));

/** Identifies the releases that the pages of an owner show. Undefined if there are none, or no place for them. */
function pagesHash({ book }: Term, { work, members, labs: own }: OwnerEntry): string | undefined {
  if (!hasPlace(book, work)) return undefined;
  const hasAll = isOnGitHub(book, work.lab) && members.some((one) => homeOf(book, one) === work);
  const shown = (hasAll ? members.flatMap((member) => member.labs) : own).filter(
    ({ release }) => release !== undefined,
  );
  // A page waits while its readers are held back.
  if (shown.every(({ blockers }) => blockers.length > 0)) return undefined;
  const released = shown.map(({ login, release, score, work: { lab } }) => [
    [login, score.released, forLogin(release?.results, login), release?.reveal],
    adjustmentsOf(book)(login)
      .flatMap((row) => ((row.lab ?? lab) === lab ? row.id : []))
      .sort(),
  ]);
  const start = hashJson([rulesOf(book), repositoryName(book, work), released]).slice(0, 12);
  // A release doesn't record the late days. While they are drafts, any page of this release will do.
  if (!shown.every(isAsReleased)) return start;
  return (
    start +
    hashJson(shown.map(({ assessment }) => [assessment.daysLate, assessment.line.ledger.extra])).slice(0, 4)
  );
}

/** Identifies the early verdicts, to which staff agree before they are told. It is the start of `noticesHash`. */
function verdictsHash(book: Book, { labs }: OwnerEntry): string {
  const verdicts = labs.flatMap((one) => {
    const notice = noticeOf(book, one);
    if (!isVerdict(notice)) return [];
    const { state, submission } = notice;
    return [[one.login, state, submission?.first.commit, one.work.resultOf(submission)?.digest]];
  });
  return hashJson(verdicts).slice(0, 8);
}

function noticesHash(book: Book, entry: OwnerEntry): string {
  const { work, members, labs } = entry;
  const texts = members.map((member) => {
    const known = knownTo(book, member);
    const one = member.labs.find((own) => own.work === work);
    const notice = one && noticeOf(book, one);
    // Staff send files by hand, so the file of a lab that is done isn't written again for other labs.
    const hasPersonalPage = isOnGitHub(book, work.lab)
      ? bringsPersonalPage(book, member, work)
      : notice !== undefined;
    return [
      notice && verdictText(book, one, notice, known),
      known.lost,
      homeOf(book, member)?.lab,
      hasPersonalPage && scoresPage(book, member, { isPublished: true }),
    ];
  });
  const shared = [...loadErrorText(book, labs), ...lateWorkText(book, labs)];
  const hash = hashJson([rulesOf(book), repositoryName(book, work), shared, texts]);
  return verdictsHash(book, entry) + hash.slice(0, 8);
}

/** Without a repository for her page, it is written to a file whenever one of her labs is published. */
function bringsPersonalPage(book: Book, student: StudentEntry, work: OwnerWork): boolean {
  const home = homeOf(book, student);
  return home === undefined || home === work || !hasRepository(book, home);
}

function isRecorded(book: Book, { lab, owner }: OwnerWork, what: Seen['what'], start = ''): boolean {
  return seenIn(book)
    .of(lab, owner)
    .some((line) => line.what === what && line.hash?.startsWith(start));
}

/** Notices tell of work that came too late, so a student whose labs were closed without that condition gets no new ones. */
function wasFinished(book: Book, { labs }: StudentEntry): boolean {
  const required = labs.filter((one) => isRequired(book, one));
  const [first] = labs;
  return (
    first !== undefined &&
    required.every((one) => isAsReleased(one) && !one.awaited) &&
    isWaivedInGrade(book, first, 'ignored-work')
  );
}

/** Pages without a record of their notices aren't outdated once no more work is awaited. */
function hasNotices(book: Book, { work, members, labs }: OwnerEntry): boolean {
  if (!hasPlace(book, work) || members.every((one) => wasFinished(book, one))) return false;
  if (isRecorded(book, work, 'notices') || labs.some((one) => isVerdict(noticeOf(book, one)))) return true;
  const isHome = isOnGitHub(book, work.lab) && members.some((one) => homeOf(book, one) === work);
  const shown = isHome ? members.flatMap((one) => one.labs) : labs;
  return shown.some(({ awaited }) => awaited) && shown.some((one) => one.release || noticeOf(book, one));
}

function newLines(term: Term, entry: OwnerEntry): Seen[] {
  const { book } = term;
  const { lab, owner } = entry.work;
  const ifNew = (what: Seen['what'], hash: string | undefined): Seen[] =>
    hash === undefined || isRecorded(book, entry.work, what, hash)
      ? []
      : [{ lab, what, owner, at: book.now, hash }];
  const pages = ifNew('pages', pagesHash(term, entry));
  if (pages.length === 0 && !hasNotices(book, entry)) return [];
  return [...pages, ...ifNew('notices', noticesHash(book, entry))];
}

const untoldIn = oncePerLab(() => new WeakMap<Term, readonly StudentLabEntry[]>());

/** The students whose verdict so far isn't published. */
export function untold(term: Term, lab: string): readonly StudentLabEntry[] {
  const { book } = term;
  if (!book.course.earlyVerdict) return [];
  const found =
    untoldIn(book, lab).get(term) ??
    (term.labs.find(({ id }) => id === lab)?.owners ?? [])
      .filter(
        (one) => hasPlace(book, one.work) && !isRecorded(book, one.work, 'notices', verdictsHash(book, one)),
      )
      .flatMap(({ labs }) => labs.filter((one) => isVerdict(noticeOf(book, one))));
  untoldIn(book, lab).set(term, found);
  return found;
}

/** Whether a page is out of date, or the answer to a request is not posted yet. */
export function isUnpublished(term: Term, entry: OwnerEntry): boolean {
  const { book } = term;
  const { work, labs } = entry;
  return (
    newLines(term, entry).length > 0 ||
    (requestsOf(book, work).some((request) => answersTo(book, work, request).length > 0) &&
      pagesHash(term, entry) !== undefined &&
      labs.every(isAsReleased))
  );
}

/** A lab that waits gets only a shortened personal page. Its verdicts stay told, and the rest is due again after the wait. */
function outdatedNotices(book: Book, { lab, owner }: OwnerWork): Seen[] {
  return seenIn(book)
    .of(lab, owner)
    .filter(({ what }) => what === 'notices')
    .map((line) => ({ ...line, hash: line.hash?.slice(0, 8) }));
}

export function recordPublished(term: Term, owners: readonly OwnerEntry[]): void {
  const lines = owners.flatMap((entry) =>
    waitsForRules(term.book, entry.work.lab) ? outdatedNotices(term.book, entry.work) : newLines(term, entry),
  );
  if (lines.length > 0 && !isArchive(term.book.folder)) recordSeen(term.book.folder, lines);
}
