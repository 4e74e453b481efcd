/** The rules about one platform live in `platforms/`, which the gradebook can't import. Each program that opens a term adds them here. */

import type { Book } from '../facts/book/book.ts';
import type { SubmissionRow } from '../facts/tables/submissions.ts';
import type { StudentLab } from '../grades/student-lab.ts';
import type { Category, Found } from './finding.ts';

export type Find = (one: StudentLab, book: Book) => Found[];

export interface Rule {
  readonly category: Category;
  readonly find: Find;
  /** Whether it also applies to a student who is exempt from the lab. */
  readonly evenIfExempt?: true;
}

export interface PlatformRules {
  readonly rules: readonly Rule[];
  /** The rule about uploads for which several times are possible. */
  readonly undecidedTimes: Find;
  /** The rule about work without code. */
  readonly unreadableWork: Find;
  /** The submissions of a lab whose time the platform's own lateness contradicts, each with the time that this implies. */
  readonly correctedTimes: (book: Book, lab: string) => ReadonlyMap<SubmissionRow, string | undefined>;
}

let added: PlatformRules | undefined;

export function setPlatformRules(rules: PlatformRules): void {
  added = rules;
}

/** Throws if there are none, because a score would then be released that they hold back. */
export function platformRules(): PlatformRules {
  if (added === undefined)
    throw new Error('Call addPlatformRules of platforms/rules.ts before a term is opened.');
  return added;
}
