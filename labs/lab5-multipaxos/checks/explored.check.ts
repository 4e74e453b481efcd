import { checksOf, type Env, exploration, type Monitor, reach } from 'harness/author';
import { acceptancesIn, accepted, agreement } from '../../paxos-common/accepted-values.ts';
import type { Lab5 } from './interface.ts';
import { DISK, multiPaxosRules } from './rules.ts';
import { RolesNode } from './support/roles-node.ts';

const check = checksOf<Lab5>('roles');

/** The rules for counterexamples. Explored nodes have no election, storage and clients. */
const rules = (): readonly Monitor[] => {
  const nodes = [0, 1, 2];
  const except = [...DISK, 'leader-trusts-itself', 'validity'];
  return [multiPaxosRules({ nodes, replicas: nodes, leadersOf: () => undefined }, except)];
};

check(
  'ex-leader-change',
  {
    title: 'The roles agree when the leader changes, in every order of messages',
    points: 1,
    stage: 'roles',
    requires: ['5.1', '5.3', '5.7', '5.8', '5.9'],
    hint: 'The model checker found a short trace. Find the step that lets a second value through.',
  },
  exploration(
    (student, depth) =>
      // Node 0 leads, and proposes for slots 1 and 2. One node has accepted slot 2, nobody slot 1.
      reach(
        {
          name: 'slot 2 is accepted by one node, slot 1 by none',
          holds: (world) =>
            acceptancesIn(world)
              .map(({ slot }) => slot)
              .join() === '2',
        },
        {
          nodes: 3,
          make: (env: Env) => new RolesNode(student, env, 3, env.id === 0 ? 2 : 1),
          network: { kind: 'unordered', duplicates: true, loses: true },
          events: [0, 1].map((node) => ({
            name: `lead (${node})`,
            node,
            run: (one: RolesNode) => one.lead(),
          })),
          observers: [accepted],
        },
        // Then node 1 leads, while what node 0 sent is still under way.
      ).explore({ invariants: [agreement(3)], ...depth.within(12), minWorlds: 500 }),
    rules,
  ),
);
