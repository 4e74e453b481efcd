/** Stores what was collected for a lab, as one change. So nothing counts as seen without its work. */

import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { keepStarterCode } from '../../submissions/starter-history.ts';
import {
  type Book,
  changeFolder,
  openBook,
  type RegradeRequest,
  readRegradeRequests,
  recordSeen,
  type Search,
  storeCollected,
  writeRegradeRequests,
} from '../../term/gradebook/gradebook.ts';
import { addLines, type SubmissionLine } from '../../term/grading/submissions-file.ts';
import { once } from '../../term/lookup.ts';
import type { Located } from './locate.ts';
import type { Inspection } from './pushes.ts';
import type { Found } from './read-owner.ts';
import { stampOf } from './unchanged.ts';

interface Collection {
  readonly all: ReadonlyMap<Located, Found>;
  /** The stamps of the repositories that weren't fetched again. */
  readonly unchanged: ReadonlyMap<Located, string>;
  /** When collecting began. */
  readonly at: string;
  /** Whether the lab wasn't collected from GitHub before. */
  readonly isFirst: boolean;
}

export function storeFound(inspection: Inspection, collection: Collection): void {
  const { book, lab } = inspection;
  const { folder } = book;
  const { id } = lab.manifest;
  const { all, unchanged, isFirst } = collection;
  const fetched = [...all].flatMap(([located, found]) => (unchanged.has(located) ? [] : found));
  const lines = fetched.flatMap((one) => one.lines);
  const searches = [...all.values()].map(({ search }) => search);
  const requests = [...all.values()].flatMap((one) => one.requests);
  const isNew = (search: Search): boolean => !isDeepStrictEqual(search, book.searchesOf(id, search.owner)[0]);
  changeFolder(folder, () => {
    if (isFirst) recordSeen(folder, [{ lab: id, what: 'github' }]);
    keepStarterCode(lab, folder);
    if (fetched.length > 0) storeLines(book, lines);
    if (fetched.length > 0 || searches.some(isNew)) storeCollected(folder, { searches });
    const stored = readRegradeRequests(folder).filter((one) => one.lab === id);
    if (!isSameRequests(requests, stored)) writeRegradeRequests(folder, id, requests);
    recordRepositories(inspection, collection);
  });
}

export function storeLines(book: Book, lines: readonly SubmissionLine[]): void {
  addLines(
    book.folder,
    lines.map((line) => withStoredOwner(book, line)),
  );
}

/** A stamp covers what was just stored, so the folder is read again. */
function recordRepositories(inspection: Inspection, { all, unchanged, at }: Collection): void {
  const { folder, course } = inspection.book;
  const lab = inspection.lab.manifest.id;
  const after = once(() => ({ ...inspection, book: openBook(folder, course, { withChoices: false }) }));
  const lines = [...all]
    .filter(([, { search }]) => isComplete(search))
    .map(([located, { snapshot }]) => {
      const hash = snapshot ? stampOf(after(), located, snapshot) : unchanged.get(located);
      return { lab, what: 'github' as const, owner: located.owner, at, hash };
    });
  recordSeen(folder, lines);
}

function isSameRequests(a: readonly RegradeRequest[], b: readonly RegradeRequest[]): boolean {
  const asOnGitHub = ({ otherRequestAt: _, ...request }: RegradeRequest): RegradeRequest => request;
  return isDeepStrictEqual(a.map(asOnGitHub), b.map(asOnGitHub));
}

/** A repository that can't be fetched, or that is gone, may have more work. */
function isComplete({ findings, repository }: Search): boolean {
  return !findings.some(
    ({ kind }) => kind === 'unfetchable' || (kind === 'missing-repository' && repository !== undefined),
  );
}

/** A row from before a rename keeps the earlier name, which its clone has too. Otherwise, it would be added and graded again. */
function withStoredOwner(book: Book, line: SubmissionLine): SubmissionLine {
  const stored = { ...line, owner: basename(line.repository, '.git') };
  return book.withOwnerNow(stored).owner === line.owner ? stored : line;
}
