import type { ConflictEvent } from '../monitors/monitor.ts';

/** What a failure is about. */
export type Topic =
  /** A safety guarantee is broken by these events, or else by the last step. */
  | {
      readonly type: 'conflict';
      readonly events: readonly ConflictEvent[];
    }
  /** No order of a history explains these operations. The last answer is first. */
  | { readonly type: 'history'; readonly operations: readonly ClientOperation[] }
  | { readonly type: 'stall'; readonly waiting?: Waiting | undefined }
  | { readonly type: 'count'; readonly counted: Counted }
  /** With `loop`, messages went back and forth, and the run was stopped before one arrived on this link. */
  | { readonly type: 'thrown'; readonly loop?: Link | undefined }
  /** The check didn't say. */
  | { readonly type: 'other' };

export interface Link {
  readonly from: number;
  readonly to: number;
}

/** A client has had no answer since this time. */
export interface Waiting {
  readonly client: number;
  readonly since: number;
}

export interface ClientOperation {
  readonly client: string | number;
  /** That of its marks, if it has any. */
  readonly name?: string | undefined;
  readonly call: number;
  readonly return?: number | undefined;
}

/** The messages that a check counts. */
export interface Counted {
  /** By default, all types. */
  readonly type?: string | undefined;
  /** So many of them were sent before the count began. */
  readonly since: number;
  readonly max: number;
  /** Fewer messages would pass too. */
  readonly isLimit?: boolean;
}
