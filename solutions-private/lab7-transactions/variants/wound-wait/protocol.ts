/** The messages of wound-wait with acknowledged decisions. */
import type { NodeId } from 'harness/student';
import type { Shard } from './bank.ts';
import type { Abort, Commit, Install, Installed, Prepare, Yes } from './messages.ts';

/** `age` is a Lamport time: lower is older. A wounded transaction passes it to its next attempt. */
export type Claim = Prepare & { readonly age: number; readonly coordinator: NodeId };
export type Wound = { readonly type: 'wound'; readonly tx: string; readonly shard: Shard };
export type Ack = { readonly type: 'ack'; readonly tx: string; readonly shard: Shard };
export type Decision = Commit | Abort;
export type Message = Claim | Yes | Wound | Decision | Ack | Install | Installed;

export function oldestFirst(a: Claim, b: Claim): number {
  return a.age - b.age || a.coordinator - b.coordinator;
}
