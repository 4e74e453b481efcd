import type { Env, NodeHandlers } from 'harness/author';

export * from '../../../skeletons/lab7-transactions/bank.ts';
export type * from '../../../skeletons/lab7-transactions/messages.ts';

/** The exports of a submission. */
export interface Lab7 {
  readonly Server: new (env: Env, ms: number) => NodeHandlers;
}

/** The `ms` of the handout. */
export const MS = 100;
