/** My own messages. */
import type { Decision, Round, Slot } from './messages.ts';

export type OwnMessage =
  /** A prepare or accept was refused, because `rnd` is promised. */
  | { readonly type: 'nack'; readonly rnd: Round }
  /** The leader announces one decision. */
  | { readonly type: 'commit'; readonly decision: Decision }
  /** The leader asks how far we are. All replicas have stored the slots up to `stable`. */
  | { readonly type: 'poll'; readonly executed: Slot; readonly stable: Slot }
  | { readonly type: 'status'; readonly executed: Slot }
  /** Decisions for a replica that lags. */
  | { readonly type: 'backlog'; readonly decisions: readonly Decision[] };
