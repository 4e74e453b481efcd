/** Whether students' pages show the last release, and today's verdicts and costs. */

import { hashJson } from '../../course/checks-hash.ts';
import { editedRules } from '../gradebook/age/rules.ts';
import { hasRepository, seenIn, sourcesOf } from '../gradebook/age/sources.ts';
import { answersTo, requestsOf } from '../gradebook/book/answers.ts';
import type { Book, OwnerWork } from '../gradebook/book/book.ts';
import { oncePerBook, oncePerLab } from '../gradebook/book/once-per-lab.ts';
import { isArchive } from '../gradebook/folder/folder-format.ts';
import { forLogin } from '../gradebook/tables/releases.ts';
import type { Seen } from '../gradebook/tables/seen.ts';
import { recordSeen } from '../gradebook/tables/seen.ts';
import { isUpload } from '../gradebook/tables/submissions.ts';
import type { OwnerEntry, StudentEntry, StudentLabEntry, Term } from '../gradebook/term.ts';
import { byLogin } from '../lookup.ts';
import { hasPassedLabs, knownTo } from './personal/known.ts';
import { hasOffer, offerOf, shownRepairs } from './personal/last-chance.ts';
import { hasCosts, isAsReleased, isVerdict, noticeOf, ownHolds } from './personal/notices.ts';

const rulesOf = oncePerBook(({ course: { $schema: _, ...rules } }) => hashJson(rules));
const adjustmentsOf = oncePerBook(({ adjustments }) => byLogin(adjustments));

export function isOnGitHub(book: Book, lab: string): boolean {
  return sourcesOf(book, lab).includes('github');
}

/** False for a lab on GitHub without a repository. */
export function hasPlace(book: Book, work: OwnerWork): boolean {
  if (!isOnGitHub(book, work.lab)) return true;
  if (!hasRepository(book, work)) return work.pushes.some(isUpload);
  const [search] = book.searchesOf(work.lab, work.owner);
  return !search?.findings.some(({ kind }) => kind === 'missing-repository');
}

/** The work whose repository gets a student's personal page: her first individual lab that isn't known to lack one. */
export function homeOf(book: Book, { student }: StudentEntry): OwnerWork | undefined {
  const own = book.course.labs.flatMap(({ id, work }) =>
    work === 'individual' ? book.workOf(student.login).filter(({ lab }) => lab === id) : [],
  );
  const isFound = (work: OwnerWork): boolean => hasRepository(book, work) && hasPlace(book, work);
  const [first] = own;
  return first && sourcesOf(book, first.lab).length > 0 ? (own.find(isFound) ?? first) : first;
}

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
  const start = hashJson([
    rulesOf(book),
    book.searchesOf(work.lab, work.owner)[0]?.repository?.name,
    released,
  ]).slice(0, 12);
  // A release doesn't record the late days. While they are drafts, any page of this release will do.
  if (!shown.every(isAsReleased)) return start;
  return (
    start +
    hashJson(shown.map(({ assessment }) => [assessment.daysLate, assessment.line.ledger.extra])).slice(0, 4)
  );
}

function noticeKey(book: Book, one: StudentLabEntry): unknown {
  const notice = noticeOf(book, one);
  const result = isVerdict(notice) ? one.work.resultOf(notice.submission)?.digest : undefined;
  const holds = ownHolds(book, one).map(({ key }) => key);
  return [one.login, notice?.state, notice?.submission?.first.commit, result, ...holds];
}

/** The start of `noticesHash`. */
function verdictsHash(book: Book, { labs }: OwnerEntry): string {
  const told = labs.filter((one) => isVerdict(noticeOf(book, one)));
  return hashJson(told.map((one) => noticeKey(book, one))).slice(0, 8);
}

/** Identifies all else that the pages show: verdicts, deadlines and the facts behind the costs. */
function noticesHash(book: Book, entry: OwnerEntry): string {
  const { work, members } = entry;
  const facts = members.map((member) => {
    const home = homeOf(book, member);
    const isPushed = isOnGitHub(book, work.lab);
    const isPersonal = !isPushed || !home || home === work || !hasRepository(book, home);
    const own = member.labs.filter((one) => one.work === work);
    const { grade, record, lost } = knownTo(book, member);
    const shared = [own.map((one) => noticeKey(book, one)), lost];
    // Staff send files by hand, so other labs outdate one only while it has costs.
    if (!isPersonal || !(isPushed || own.some((one) => noticeOf(book, one)))) return shared;
    const labs = member.labs.map((one) => {
      const { dueDates, resits, adjustment, exemption } = one.assessment;
      const terms = [dueDates.deadline.local, adjustment.forgivenDays, exemption !== undefined];
      const rows = hasCosts(noticeOf(book, one)) ? adjustment.rows : [];
      const adjusted = rows
        .map(({ id }) => id)
        .filter((id) => record.adjustments.some((row) => row.id === id));
      // Time alone outdates only pages that the tool delivers itself.
      const offers = isPushed && hasOffer(book, member, one) ? [offerOf(book, member, one.work.lab)] : [];
      return [
        noticeKey(book, one),
        terms,
        adjusted.sort(),
        resits.map(({ row }) => row.value),
        one.score.released,
        ...offers.map((offer) => shownRepairs(book, offer).length),
      ];
    });
    return [shared, labs, hasPassedLabs(book, member), grade.labs.map(({ ledger }) => ledger.days)];
  });
  const repository = book.searchesOf(work.lab, work.owner)[0]?.repository?.name;
  return verdictsHash(book, entry) + hashJson([rulesOf(book), repository, facts]).slice(0, 8);
}

function isRecorded(book: Book, { lab, owner }: OwnerWork, what: Seen['what'], start = ''): boolean {
  return seenIn(book)
    .of(lab, owner)
    .some((line) => line.what === what && line.hash?.startsWith(start));
}

/** Pages that an earlier version published aren't outdated once no more work is awaited. */
function hasNotices(book: Book, { work, members, labs }: OwnerEntry): boolean {
  if (!hasPlace(book, work)) return false;
  if (isRecorded(book, work, 'notices') || labs.some((one) => isVerdict(noticeOf(book, one)))) return true;
  const isHome = isOnGitHub(book, work.lab) && members.some((one) => homeOf(book, one) === work);
  const shown = isHome ? members.flatMap((one) => one.labs) : labs;
  return shown.some(({ awaited }) => awaited) && shown.some((one) => one.release || noticeOf(book, one));
}

/** Ends the hash of pages that left out what depends on an edit of the rules. They are written again after the answer. */
const PARTIAL = '-partial';

function newLines(term: Term, entry: OwnerEntry): Seen[] {
  const { book } = term;
  const { lab, owner } = entry.work;
  const hashes = [
    ['pages', pagesHash(term, entry)],
    ['notices', hasNotices(book, entry) ? noticesHash(book, entry) : undefined],
  ] as const;
  const { isLabPartWaiting } = editedRules(book);
  const lines = seenIn(book)
    .of(lab, owner)
    .filter(({ hash }) => isLabPartWaiting || !hash?.endsWith(PARTIAL));
  return hashes.flatMap(([what, hash]) =>
    hash === undefined || lines.some((line) => line.what === what && line.hash?.startsWith(hash))
      ? []
      : { lab, what, owner, at: book.now, hash: isLabPartWaiting ? hash + PARTIAL : hash },
  );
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

export function recordPublished(term: Term, owners: readonly OwnerEntry[]): void {
  const lines = owners.flatMap((entry) => newLines(term, entry));
  if (lines.length > 0 && !isArchive(term.book.folder)) recordSeen(term.book.folder, lines);
}
