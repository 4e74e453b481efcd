/** What the supervisor and a judge's worker send each other. Jobs and records travel as JSON, so they arrive as they do in Node. */

export type ToJudge =
  | { readonly type: 'job'; readonly json: string }
  /** Without an id, the current job has no more checks. */
  | { readonly type: 'check'; readonly id: string | undefined }
  /** Nothing follows. */
  | { readonly type: 'end' };

export type FromJudge =
  | { readonly type: 'record'; readonly json: string }
  /** From now on, the submission may compute for so long without progress. */
  | { readonly type: 'watch'; readonly limitMs: number }
  /** The judge itself threw. */
  | { readonly type: 'crashed'; readonly error: string };
