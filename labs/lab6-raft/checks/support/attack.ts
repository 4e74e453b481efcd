import { adversaries, diceOf, type fc, type Schedule } from 'harness/author';
import { MS } from '../../../bank-common/clients.ts';
import type { Raft } from '../runs.ts';

/** More open operations would slow down the search for a linearization. */
const MAX_SUBMITTED = 18;

/** Three nodes find most bugs soonest, but the handout allows 1 to 7. */
const NODE_COUNTS = [3, 3, 3, 3, 3, 3, 3, 3, 1, 1, 2, 2, 4, 4, 6, 7];

/** Adversaries with all kinds of fault, for clusters of any size. */
export function attacks(duration: number): fc.Arbitrary<Schedule> {
  return adversaries({ nodes: [3, 3], duration, timeout: MS }).map((schedule) => ({
    ...schedule,
    nodes: diceOf(schedule.seed, 'nodes').pick(...NODE_COUNTS),
  }));
}

/** Lets the adversary of the run's schedule act. It also fires timeouts early and, `withRequests`, asks the leaders. */
export function attack(raft: Raft, { withRequests = true } = {}): void {
  raft.hurry(0);
  raft.run.play({
    timeout: (node) => raft.hurry(node),
    ...(withRequests && {
      request: (_node, choice) => {
        const { leaders } = raft;
        const leader = leaders[choice % leaders.length];
        if (leader !== undefined && raft.submittedCount < MAX_SUBMITTED) raft.submit(leader);
      },
    }),
  });
}
