import { fc, type NodeId } from 'harness/author';
import { isOfRoles } from './history.ts';
import type { Value } from './interface.ts';
import type { Script } from './script.ts';

/** A short time in which one of three nodes leads, with the promise of one other node. */
export interface Term {
  readonly leader: NodeId;
  /** The other node is so many ids after the leader. */
  readonly peer: number;
  /** It continues its last round, if it has one. */
  readonly resumes: boolean;
  /** The other node gets the accepts of the reported slots. */
  readonly finishes: boolean;
  readonly spreadsNews: boolean;
  /** `voter` is so many ids after the leader. With 0, only the leader votes. */
  readonly requests: readonly { readonly client: number; readonly voter: number }[];
  /** This node gets the last messages of the roles, late or again. */
  readonly flooded: NodeId | null;
  readonly restarts: readonly NodeId[];
}

const NODES: readonly NodeId[] = [0, 1, 2];
const MAX_FLOOD = 8;

/** Many changes of the leader in few steps, each with the smallest quorum. */
export function terms(hasRestarts: boolean): fc.Arbitrary<readonly Term[]> {
  const rarely = fc.constantFrom(false, false, true);
  const term = fc.record({
    leader: fc.nat(2),
    peer: fc.integer({ min: 1, max: 2 }),
    resumes: rarely,
    finishes: fc.boolean(),
    spreadsNews: rarely,
    requests: fc.array(fc.record({ client: fc.nat(4), voter: fc.constantFrom(0, 0, 1, 2) }), {
      maxLength: 3,
    }),
    flooded: fc.constantFrom(null, null, null, ...NODES),
    restarts: hasRestarts ? fc.subarray([...NODES]) : fc.constant([]),
  });
  return fc.noBias(fc.array(term, { minLength: 2, maxLength: 6 }));
}

/** Plays the terms, and finishes the run. */
export function playTerms(
  script: Script,
  all: readonly Term[],
  requestOf: (clientId: number) => Value,
): void {
  const leading = new Set<NodeId>();
  for (const { leader, peer, resumes, finishes, spreadsNews, requests, flooded, restarts } of all) {
    const after = (distance: number): readonly NodeId[] => (distance === 0 ? [] : [(leader + distance) % 3]);
    script.spreadsNews = spreadsNews;
    if (!resumes || !leading.has(leader)) script.elect(leader, after(peer), finishes ? after(peer) : []);
    leading.add(leader);
    for (const { client, voter } of requests) script.propose(leader, requestOf(100 + client), after(voter));
    script.restart(...restarts);
    for (const id of restarts) leading.delete(id);
    const old = script.sent.filter(
      ({ from, to, message }) => to === flooded && from !== to && isOfRoles(message),
    );
    script.deliver(old.slice(-MAX_FLOOD).reverse());
  }
  script.finish(((all.at(-1)?.leader ?? 0) + 1) % 3);
}
