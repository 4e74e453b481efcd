import type { Raft } from '../runs.ts';

/** More open operations would slow down the search for a linearization. */
const MAX_SUBMITTED = 18;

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
