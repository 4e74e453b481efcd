/**
 * A student's personal page and news go to the first individual repository that she has joined: her home.
 *
 * If she has joined none, the page waits for her in the first one that exists, and staff are asked to send it.
 */

import {
  accessOf,
  type Book,
  canOnlyRead,
  hasRepository,
  isUpload,
  type OwnerWork,
  type StudentEntry,
  sourcesOf,
} from '../../gradebook/gradebook.ts';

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

export function repositoryName(book: Book, { lab, owner }: OwnerWork): string | undefined {
  return book.searchesOf(lab, owner)[0]?.repository?.name;
}

function isFound(book: Book, work: OwnerWork): boolean {
  return hasRepository(book, work) && hasPlace(book, work);
}

/** False unless GitHub has shown who has access. An invitation gives none, and the right to read is enough. */
export function lacksAccess(book: Book, { student }: StudentEntry, work: OwnerWork): boolean {
  return (
    (accessOf(book, work, student.login) ?? 'accepted') !== 'accepted' &&
    !canOnlyRead(book, work, student.login)
  );
}

export function hasJoined(book: Book, student: StudentEntry, work: OwnerWork | undefined): boolean {
  return work !== undefined && isFound(book, work) && !lacksAccess(book, student, work);
}

export function individualWork(book: Book, { student }: StudentEntry): OwnerWork[] {
  return book.course.labs.flatMap(({ id, work }) =>
    work === 'individual' ? book.workOf(student.login).filter(({ lab }) => lab === id) : [],
  );
}

/** Undefined if the course has no individual lab. */
export function homeOf(book: Book, student: StudentEntry): OwnerWork | undefined {
  const own = individualWork(book, student);
  return (
    own.find((work) => hasJoined(book, student, work)) ?? own.find((work) => isFound(book, work)) ?? own[0]
  );
}
