import {
  agreement,
  type Collection,
  checksOf,
  type Decision,
  type Depth,
  type Env,
  exploration,
  explore,
  labTest,
  type Monitor,
  type NodeId,
  type Result,
  reach,
  type ScenarioEvent,
  type SearchStage,
  type Setup,
  type WorldView,
} from 'harness/author';
import { requestOf } from '../../bank-common/clients.ts';
import { appliedValues } from '../../bank-common/explored-log.ts';
import { deposit } from '../../bank-common/transactions.ts';
import { ELECTION_SAFETY, STATE_MACHINE_SAFETY } from '../guarantees.ts';
import { isCount, type Lab6, toValue } from './interface.ts';
import { RaftRules } from './rules.ts';
import { TimedReplica } from './timed-replica.ts';

const check = checksOf<Lab6>('model-checking');
const NODES = [0, 1, 2];
const MAX_DEPTH = 30;
const hint = 'The model checker found a short trace: every step in it matters.';

const leaders: Collection<Decision> = {
  name: 'leaders',
  itemsOf: ({ node, effects }) =>
    effects.flatMap((effect) =>
      effect.type === 'emit' && effect.indication.type === 'leader' && isCount(effect.indication.term)
        ? [{ subject: effect.indication.term, value: node }]
        : [],
    ),
};

const applied = appliedValues('index', isCount, ({ command }) => toValue(command));

const guarantees = [
  agreement({
    ...ELECTION_SAFETY,
    decisions: leaders,
    format: (a, b) => `term ${a.subject} has two leaders: node ${a.value} and node ${b.value}`,
  }),
  agreement({
    ...STATE_MACHINE_SAFETY,
    decisions: applied,
    format: (a, b) => `entry ${a.subject} was applied with ${a.value} and ${b.value}`,
  }),
];

const time = (node: NodeId, times = 1): ScenarioEvent<TimedReplica> => ({
  node,
  times,
  name: `time passes (${node})`,
  run: (one) => one.passTime(),
});
const client = (node: NodeId): ScenarioEvent<TimedReplica> => ({
  node,
  client: 100 + node,
  request: requestOf(100 + node, 1, 'a', deposit(1 + node)),
});

function setupOf(student: Lab6, events: readonly ScenarioEvent<TimedReplica>[]): Setup<TimedReplica> {
  return {
    nodes: NODES.length,
    make: (env: Env) => new TimedReplica(student, env),
    network: { kind: 'unordered', duplicates: true, loses: true },
    events,
  };
}

const rules = (hasDisk: boolean) => (): readonly Monitor[] => [
  new RaftRules(NODES, ({ needsDisk }) => hasDisk || !needsDisk),
];

/**
 * Searches deeper until a search has had `worlds` worlds. With pre-vote, an election takes twice as many steps, but these have fewer
 * choices. A fixed depth would be too little for one design, or take too long for another.
 */
function deepening(worlds: number, depth: Depth, search: (stage: SearchStage) => Result): Result {
  const isDeep = depth.within(1).bound.depth === undefined;
  for (let steps = 6, before = 0; ; steps++) {
    const result = search({ guarantees, bound: { depth: steps }, minWorlds: 30 });
    if (
      result.verdict !== 'pass' ||
      steps === MAX_DEPTH ||
      result.worlds === before ||
      result.worlds >= worlds * (isDeep ? 100 : 1)
    )
      return result;
    before = result.worlds;
  }
}

check(
  'mc-elections',
  {
    title: 'Two candidates don’t both win a term, in any order of messages',
    points: 2,
    stage: 'elections',
    requires: ['6.3', '6.4', '6.8'],
    hint,
  },
  exploration(
    (student, depth) =>
      deepening(4000, depth, (stage) => explore({ ...setupOf(student, [time(0, 2), time(1)]), ...stage })),
    rules(false),
  ),
);

check(
  'mc-replication',
  {
    title: 'Two leaders don’t apply different commands, in any order of messages',
    points: 2,
    stage: 'replication',
    requires: ['6.7', '6.12', '6.15', '6.17', '6.19'],
    hint,
  },
  exploration((student, depth) => {
    const setup = setupOf(student, [time(0), time(1, 2), client(0), client(1)]);
    const committed = {
      name: 'an entry is applied',
      holds: (world: WorldView) => (world.observed(applied.name) as readonly Decision[]).length > 0,
    };
    return deepening(10_000, depth, (stage) => {
      // Nodes 0 and 2 commit an entry. Node 1 has heard nothing yet.
      const result = reach(committed, {
        ...setup,
        links: (from, to) => from !== 1 && to !== 1,
        bound: { depth: 12 },
      }).explore(stage);
      // With pre-vote, node 2 may wait for a timeout of its own. Other checks judge progress.
      return result.failure?.type === 'unreached' ? explore({ ...setup, ...stage }) : result;
    });
  }, rules(false)),
);

check(
  'mc-crash',
  {
    title: 'No crash lets two candidates win a term',
    points: 2,
    stage: 'persistence',
    requires: ['6.24', '6.26'],
    hint,
  },
  exploration(
    (student, depth) =>
      deepening(4000, depth, (stage) =>
        explore({ ...setupOf(student, [time(0), time(1)]), ...stage, crashes: { max: 1 } }),
      ),
    rules(true),
  ),
);

/** For `--explore`. It is worth no points, because it has too many worlds for a complete search. */
labTest<Lab6>(
  'whole-replicas',
  exploration(
    (student) =>
      explore({
        ...setupOf(
          student,
          NODES.flatMap((node) => [time(node, 6), client(node)]),
        ),
        network: { kind: 'unordered', duplicates: false, loses: true },
        guarantees,
        crashes: { max: 1 },
        // Vitest runs each exploration as a test.
        bound: { depth: 2 },
      }),
    rules(true),
  ),
);
