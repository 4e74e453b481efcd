/**
 * The protocol between the judge and a student's process: JSON lines over the process's stdin and stdout. Replies carry data for
 * the check; they never decide a verdict.
 */
import type { Mismatch, Returns } from '../node/contract.ts';

/** An error from a student's process. */
export interface RemoteError {
  readonly name: string;
  readonly message: string;
  readonly stack: string;
  /** Such as `ECONNRESET`. */
  readonly code?: string | undefined;
  /** The export that the check used and that the submission doesn't have. */
  readonly missing?: string | undefined;
}

export type Request =
  | {
      readonly type: 'load';
      /** Every reply must carry it. The submission doesn't know it, so it can't forge replies. Only the first request has it. */
      readonly token?: string;
      readonly code: string;
      /** The student file of each export. */
      readonly files: Readonly<Record<string, string>>;
      readonly returns: Returns;
    }
  /** `code` is the source of a function that takes a `RunContext` and `argument`. */
  | { readonly type: 'run'; readonly id: number; readonly code: string; readonly argument: unknown }
  /** Reply when all input received so far has been handled. */
  | { readonly type: 'drain'; readonly id: number }
  /** Reply with the kinds of open sockets, servers and timers. */
  | { readonly type: 'list-open'; readonly id: number }
  /** Report where each of them was started, then reply. */
  | { readonly type: 'report-open'; readonly id: number }
  /** Close all sockets and servers of the submission. Reply with `true` if another check can use the process. */
  | { readonly type: 'reset'; readonly id: number };

/** `lastExport` is the export that the check used last. */
export type Reply =
  | { readonly type: 'loaded' }
  | {
      readonly type: 'returned';
      readonly id: number;
      readonly value?: unknown;
      readonly lastExport?: string | undefined;
    }
  | {
      readonly type: 'threw';
      readonly id: number;
      readonly error: RemoteError;
      readonly lastExport?: string | undefined;
    }
  | { readonly type: 'mismatch'; readonly mismatch: Mismatch }
  | { readonly type: 'emitted'; readonly value?: unknown }
  /** `json` is an `Activity`. */
  | { readonly type: 'activity'; readonly json: string }
  | { readonly type: 'crashed'; readonly error: RemoteError };

export type SignedReply = Reply & { readonly token: string };
