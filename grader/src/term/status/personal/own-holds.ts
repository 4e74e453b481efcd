/** A student is told why she is held back only if she can end the hold herself. None of these causes depends on hidden checks. */

import {
  BLOCKING,
  type Book,
  type Finding,
  findingsOf,
  type StudentLabEntry,
  traitsOf,
} from '../../gradebook/gradebook.ts';
import { noticeOf } from './notices.ts';

/** What keeps her work or her repair from being graded, if she can fix it herself. */
export function ownHolds(book: Book, one: StudentLabEntry): (Finding & { readonly advice: string })[] {
  const state = noticeOf(book, one)?.state;
  if (state !== 'held' && state !== 'failed') return [];
  return findingsOf(book, one, BLOCKING).flatMap((finding) => {
    const { advice } = traitsOf(finding.kind);
    return advice !== undefined && BLOCKING.includes(finding.category) ? { ...finding, advice } : [];
  });
}
