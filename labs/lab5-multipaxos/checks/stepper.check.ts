/** Whole replicas to step through with `--explore`. They are worth no points: they have too many worlds for a complete search. */
import {
  agreement,
  type Collection,
  type Decision,
  type Env,
  exploration,
  explore,
  labTest,
  type NodeId,
} from 'harness/author';
import { formatResult } from '../../bank-common/bank-model.ts';
import { appliedValues } from '../../bank-common/explored-log.ts';
import { deposit } from '../../bank-common/transactions.ts';
import { toResult } from '../../bank-common/values.ts';
import { AGREEMENT, EXACTLY_ONCE } from '../guarantees.ts';
import type { Lab5 } from './interface.ts';
import { multiPaxosRules } from './rules.ts';
import { MS, requestOf } from './runs.ts';
import { SteeredReplica } from './support/steered-replica.ts';

const NODES = [0, 1, 2];
const CLIENTS = [
  { client: 100, amount: 5 },
  { client: 101, amount: 7 },
];
/** How often each event can happen. */
const TIMES = 3;
/** These rules need an election, a steady network, or the disk, which is a later stage. */
const UNWATCHED = ['leader-trusts-itself', 'accepts-once', 'keeps-log', 'sync-before-send'];

const answered: Collection<Decision> = {
  name: 'answered',
  itemsOf: ({ effects }) =>
    effects.flatMap((effect) => {
      if (effect.type !== 'emit' || effect.indication.type !== 'reply') return [];
      const { clientId } = effect.indication;
      const result = toResult(effect.indication.result);
      if (typeof clientId !== 'number' || result === undefined) return [];
      return [{ subject: clientId, value: formatResult(result) }];
    }),
};

const guarantees = [
  agreement({
    ...AGREEMENT,
    decisions: appliedValues(
      'slot',
      (slot) => typeof slot === 'number',
      ({ val }) => val,
    ),
    format: (a, b) => `slot ${a.subject} was executed with ${a.value} and ${b.value}`,
  }),
  // A request that is executed twice gets two answers.
  agreement({
    ...EXACTLY_ONCE,
    decisions: answered,
    format: (a, b) => `the request of client ${a.subject} got the answers ${a.value} and ${b.value}`,
  }),
];

labTest<Lab5>(
  'whole-replicas',
  exploration(
    (student) =>
      explore({
        nodes: NODES.length,
        make: (env: Env) => new SteeredReplica(student, env, MS),
        network: { kind: 'unordered', duplicates: false, loses: true },
        events: NODES.flatMap((node) => [
          ...CLIENTS.map(({ client, amount }) => ({
            node,
            client,
            times: TIMES,
            request: requestOf(client, 1, 'a', deposit(amount)),
          })),
          ...[node, node === 0 ? 1 : 0].map((leader: NodeId) => ({
            node,
            name: `trust(${leader})`,
            times: TIMES,
            run: (one: SteeredReplica) => one.trust(leader),
          })),
        ]),
        guarantees,
        timers: 1,
        crashes: { max: 1 },
        // Vitest runs each exploration as a test.
        bound: { depth: 2 },
      }),
    () => [multiPaxosRules({ nodes: NODES, replicas: NODES, leadersOf: () => undefined }, UNWATCHED)],
  ),
);
