/** Draws what has happened to a follower before its old messages arrive again. `late-messages.ts` plays it. */
import { fc } from 'harness/author';

/** The first value of each field is the simplest one, because a failure shrinks toward it. */
export interface Past {
  /**
   * What precedes the leader's term. The follower or the heir may have led, and kept entries that reached no other node. Or the heir
   * stands in the same term as the leader. Then the follower's vote is at stake instead of its entries, and the leader gets no requests.
   */
  readonly opening: 'nothing' | 'follower-led' | 'heir-led' | 'heir-stands';
  /** The number of requests that reach the follower before it falls behind. */
  readonly earlyCount: number;
  /** The follower falls behind, and catches up with what the leader sends it next, or with the entries that it has missed. */
  readonly catchesUp: 'never-behind' | 'from-leader' | 'from-late-entries';
  /** The number of last requests. Of the nodes that outlive the leader, only one gets them. */
  readonly lastCount: number;
  /** The follower misses the last requests, so it must not win the next election. */
  readonly missesLast: boolean;
  /** A last heartbeat announces that these requests are committed. */
  readonly knowsCommit: boolean;
  /** The follower takes snapshots much less often than the leader. */
  readonly keepsLongLog: boolean;
  /** Just before the old messages, the follower gets the last snapshot that was sent to it, and then restarts. */
  readonly installsBefore: boolean;
  readonly restartsBefore: boolean;
  /** One message of the leader's term arrives again, or all messages of elections and of earlier terms do. */
  readonly kind: Kind;
  /** Picks that one message. */
  readonly pick: number;
  /** This shows what the old message has done to the disk. */
  readonly restartsAfter: boolean;
}

export type Kind = 'snapshot' | 'entries' | 'heartbeat' | 'others';

type Fields = { readonly [Name in keyof Past]: fc.Arbitrary<Past[Name]> };

/** A value that is listed several times is drawn more often. */
const USUAL: Fields = {
  opening: fc.constantFrom('nothing', 'nothing', 'nothing', 'follower-led'),
  earlyCount: fc.constantFrom(0, 1, 2),
  catchesUp: fc.constantFrom('never-behind', 'from-leader', 'from-leader', 'from-late-entries'),
  lastCount: fc.constantFrom(0, 1, 2, 3),
  missesLast: fc.constantFrom(false, false, false, false, true),
  knowsCommit: fc.boolean(),
  keepsLongLog: fc.constantFrom(false, false, true),
  installsBefore: fc.constant(false),
  restartsBefore: fc.constantFrom(false, true, true, true),
  kind: fc.constantFrom('snapshot', 'snapshot', 'snapshot', 'snapshot', 'entries', 'entries', 'heartbeat'),
  pick: fc.nat(11),
  restartsAfter: fc.constantFrom(false, false, true),
};

/** The follower installs a snapshot while the entries after it are at stake. Any later message of the leader would make that snapshot old. */
const JUST_INSTALLED: Fields = {
  ...USUAL,
  catchesUp: fc.constant('from-late-entries'),
  lastCount: fc.constant(0),
  missesLast: fc.constant(false),
  knowsCommit: fc.constant(false),
  installsBefore: fc.constant(true),
  restartsBefore: fc.constantFrom(false, false, false, true),
};

/** Old messages come from another leader or candidate. */
const WITH_RIVAL: Fields = {
  ...USUAL,
  opening: fc.constantFrom('follower-led', 'heir-led', 'heir-led', 'heir-stands', 'heir-stands'),
  catchesUp: fc.constantFrom('never-behind', 'from-leader'),
  kind: fc.constant('others'),
};

export const PASTS_WITH_SNAPSHOTS: fc.Arbitrary<Past> = anyOf(USUAL, USUAL, JUST_INSTALLED, WITH_RIVAL);

export const PASTS_WITHOUT_SNAPSHOTS: fc.Arbitrary<Past> = anyOf(
  { ...USUAL, kind: fc.constantFrom('entries', 'entries', 'heartbeat'), restartsBefore: fc.constant(true) },
  { ...WITH_RIVAL, restartsBefore: fc.constant(true) },
);

function anyOf(...families: readonly Fields[]): fc.Arbitrary<Past> {
  return fc.noBias(fc.oneof(...families.map((fields) => fc.record<Past>(fields))));
}
