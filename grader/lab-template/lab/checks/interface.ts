import type { Env, NodeHandlers } from 'harness/author';

/** The exports of a submission. */
export interface Student {
  readonly BroadcastNode: new (env: Env, retryMs: number) => NodeHandlers;
}
