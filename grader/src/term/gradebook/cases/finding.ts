import type { CheckResult } from '../../../judging/result/schema.ts';
import type { SavedPair } from '../facts/results/saved-pairs.ts';
import type { RegradeRequest } from '../facts/tables/regrades.ts';
import type { FindingKind } from './kinds.ts';
import type { Remedy } from './remedy.ts';

/**
 * The most urgent first. Whatever could change a score holds the student back: a `blocker` until its cause is gone, an `anomaly` also
 * until staff confirm the grade. A `regrade`, a `chore` and a `changed` score are things to do that leave the score as it was computed.
 * A `failure`, a `regrade`, and `identical` or `similar` code keep the grade from being final until staff have dealt with them.
 */
export const CATEGORIES = [
  'regrade',
  'blocker',
  'anomaly',
  'failure',
  'changed',
  'chore',
  'similar',
  'identical',
  'note',
] as const;
export type Category = (typeof CATEGORIES)[number];

/** Something about one lab of one student that needs attention. */
export interface Finding {
  readonly kind: FindingKind;
  readonly category: Category;
  /** The kind, and what it is about. `confirmations.csv` stores it, so that a confirmation doesn't cover later anomalies. */
  readonly key: string;
  /** Whether it holds the student back. */
  readonly isBlocking: boolean;
  /** What ends it without a person: a date, the end of a hold in an earlier lab, or the next run of `deadline`. */
  readonly waitsFor?: 'date' | 'earlier-lab' | 'run' | undefined;
  /** The problem. */
  readonly text: string;
  /** Replaces the text in the student's export, if that names someone else. */
  readonly textForStudent?: string;
  /** Each of them settles it. */
  readonly remedies?: readonly Remedy[];
  /** Whether the marks of the student may be others than those that were read. */
  readonly isAboutMarks?: boolean;
  /** Whether the oral exam may have another outcome than the recorded one. */
  readonly isAboutExam?: boolean;
  /** Whether the student may read it only after the hidden checks are revealed. */
  readonly isSecret?: boolean;
  /** The check whose run shows it. */
  readonly check?: string;
  /** The students or groups whose code is alike. */
  readonly owners?: readonly string[];
  /** The sentences of its text that say who of them worked together in an earlier lab. */
  readonly partners?: readonly string[];
  readonly pair?: SavedPair;
  readonly request?: OpenRequest;
}

export interface OpenRequest extends RegradeRequest {
  /** Undefined if no check matches the request. */
  readonly result: CheckResult | undefined;
}

/** A finding as its rule returns it. */
export interface Found extends Omit<Finding, 'category' | 'key' | 'isBlocking' | 'waitsFor'> {
  /** The rest of the key, such as a commit. */
  readonly subject?: string;
  /** Only one of its own remedies ends it, so staff aren't offered to confirm it. */
  readonly needsChoice?: boolean;
  /** Instead of the rule's category, for a case that is less urgent. */
  readonly category?: 'anomaly' | 'chore' | 'note' | undefined;
}

/** Such a finding names other students, so it is not part of a student's export. It never changes an exit code. */
export function isAboutCopying({ category }: Finding): boolean {
  return category === 'identical' || category === 'similar';
}

/** Notes and waiting are no cases for a person. */
export function needsAttention({ category, waitsFor }: Finding): boolean {
  return category !== 'note' && waitsFor === undefined;
}

/** Whether staff have to do something that ends it. Only such findings make an exit code 1. */
export function canBeSettled(finding: Finding): boolean {
  return needsAttention(finding) && !isAboutCopying(finding);
}
