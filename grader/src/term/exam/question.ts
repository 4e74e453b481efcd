import type { Trace } from 'harness/trace';
import type { Change } from './runs.ts';

/** An excerpt of the group's code. */
export interface Snippet {
  readonly path: string;
  /** 1-based. */
  readonly line: number;
  readonly endLine: number;
  /** Such as `Acceptor.handlePrepare`. */
  readonly fn: string;
  readonly text: string;
  /** The line that the question is about. */
  readonly marked?: number | undefined;
  /** Whether the function continues after the excerpt. */
  readonly isCut: boolean;
}

export type QuestionKind =
  | 'own-function'
  | 'partner-function'
  | 'next-event'
  | 'lost-message'
  | 'crash-now'
  | 'smaller-quorum'
  | 'rule'
  | 'would-write'
  | 'failed-check'
  | 'theory';

export interface Question {
  readonly kind: QuestionKind;
  readonly question: string;
  /** Messages in flight and pending timers. They determine which event comes next. */
  readonly underWay?: readonly string[] | undefined;
  /** What a good answer contains. */
  readonly good: readonly string[];
  readonly snippet?: Snippet | undefined;
  readonly run?: ShownRun | undefined;
}

export interface ShownRun {
  readonly scenario: string;
  readonly setting: string;
  /** The last step that the student sees; undefined for the whole run. */
  readonly until: number | undefined;
  readonly trace: Trace;
  /** The change that the question is about, to replay it. */
  readonly change: Change;
}
