import { sweepCrashes } from 'harness/author';
import { decide, keepFromVoting, ledBy, nthDeposit } from './moves.ts';

/**
 * Node 0 executes slot 1 without a vote, takes over, and gets slot 2 chosen without hearing of it. Its own acceptor misses all of that.
 * After its restart, it takes over again, and the earlier promises arrive once more. They report neither slot, so they must not count.
 */
export function sweepRepeatedTakeover(): void {
  sweepCrashes({
    start: () => {
      const script = ledBy(2);
      keepFromVoting(script);
      decide(script, 2, nthDeposit(1));
      script.trust(0, [1, 2]);
      script.reachesItself = false;
      return script;
    },
    steps: [
      (script) => script.elect(0, [1, 2]),
      (script) => {
        for (const id of [1, 2]) script.run.cut(id, 0);
        script.propose(0, nthDeposit(2), [1, 2]);
        script.run.heal();
      },
    ],
    victims: [0],
    recover: (script) => {
      script.restart(0);
      script.elect(0, []);
      for (const id of [1, 2]) script.deliver(script.messages('promise', id, 0));
      script.propose(0, nthDeposit(3), [1, 2]);
    },
    finish: (script) => script.finish(1),
  });
}
