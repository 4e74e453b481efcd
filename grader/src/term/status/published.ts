/** Whether students' pages show the last release. */

import { hashJson } from '../../course/checks-hash.ts';
import { hasRepository, seenIn, sourcesOf } from '../gradebook/age/sources.ts';
import { answersTo, requestsOf } from '../gradebook/book/answers.ts';
import type { Book } from '../gradebook/book/book.ts';
import { oncePerBook } from '../gradebook/book/once-per-lab.ts';
import { isArchive } from '../gradebook/folder/folder-format.ts';
import { forLogin } from '../gradebook/tables/releases.ts';
import type { Seen } from '../gradebook/tables/seen.ts';
import { recordSeen } from '../gradebook/tables/seen.ts';
import { isUpload } from '../gradebook/tables/submissions.ts';
import type { OwnerEntry, StudentLabEntry, Term } from '../gradebook/term.ts';
import { byLogin } from '../lookup.ts';

const rulesOf = oncePerBook(({ course: { $schema: _, ...rules } }) => hashJson(rules));
const adjustmentsOf = oncePerBook(({ adjustments }) => byLogin(adjustments));

export function isOnGitHub(book: Book, lab: string): boolean {
  return sourcesOf(book, lab).includes('github');
}

/** Identifies what the pages of an owner are made from. Undefined if there are none, or no place for them. */
function pagesHash({ book, labs }: Term, { work, members, labs: own }: OwnerEntry): string | undefined {
  const isPushed = isOnGitHub(book, work.lab);
  const isGone = book
    .searchesOf(work.lab, work.owner)[0]
    ?.findings.some(({ kind }) => kind === 'missing-repository');
  if (isPushed && (hasRepository(book, work) ? isGone : !work.pushes.some(isUpload))) return undefined;
  // The repository of the first individual lab has the scores of all labs.
  const hasAll = isPushed && work.lab === labs.find((lab) => lab.work === 'individual')?.id;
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

function isAsReleased({ score, blockers }: StudentLabEntry): boolean {
  return score.status === 'released' && blockers.length === 0;
}

function newLines(term: Term, entry: OwnerEntry): Seen[] {
  const { lab, owner } = entry.work;
  const hash = pagesHash(term, entry);
  const isKnown = seenIn(term.book)
    .of(lab, owner)
    .some((line) => line.what === 'pages' && line.hash?.startsWith(hash ?? ''));
  return hash === undefined || isKnown ? [] : [{ lab, what: 'pages', owner, at: term.book.now, hash }];
}

/** Whether a page is older than its release, or the answer to a request is not posted yet. */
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
