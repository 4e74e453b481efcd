import {
  type Collection,
  canReach,
  checksOf,
  type Env,
  exploration,
  explore,
  type Monitor,
  reach,
  type WorldView,
} from 'harness/author';
import type { Lab4 } from './interface.ts';
import { SAFETY, SAFETY_WITHOUT_CRASHES, safetyRules } from './rules.ts';
import { clientValueOf, finalsIn, GUARANTEES, hasVote, IDS, outcomes } from './support/explored-outcomes.ts';
import { sentIn } from './support/messages.ts';
import { isDecision } from './support/outcomes.ts';
import { RolesNode, type Shape } from './support/roles-node.ts';
import { SteeredNode } from './support/steered-node.ts';

const check = checksOf<Lab4>('explored');

const MS = 100;

/** They find the first wrong step of a counterexample. */
function rules(watched: Parameters<typeof safetyRules>[1]) {
  return (): readonly Monitor[] => [safetyRules(IDS, watched)];
}

/** At any time, a client proposes a value to each of these nodes. */
function proposals(ids: readonly number[]) {
  return ids.map((node) => ({
    name: `a client proposes "v${node}"`,
    node,
    client: 100 + node,
    request: { type: 'propose', value: clientValueOf(node) },
  }));
}

/** The roles alone. Messages are lost, duplicated and reordered. */
function roles(student: Lab4, shape: Shape, proposers: readonly number[]) {
  return {
    nodes: shape.nodes,
    make: (env: Env) => new RolesNode(student, env, shape),
    network: { kind: 'unordered', duplicates: true, loses: true },
    events: proposals(proposers),
    observers: [outcomes],
    invariants: GUARANTEES,
  } as const;
}

check(
  'ex-two-proposers',
  {
    title: 'The roles agree with two proposers, in every order of messages',
    points: 3,
    stage: 'roles',
    requires: ['4.1', '4.2', '4.3', '4.7'],
    hint: 'The report shows a short run. Which step accepts a second value, and what did that node forget?',
  },
  exploration(
    (student) => explore({ ...roles(student, { nodes: 3, hasLearner: true }, [0, 1]), minWorlds: 1000 }),
    rules(SAFETY_WITHOUT_CRASHES),
  ),
);

check(
  'ex-three-proposers',
  {
    title: 'The roles agree with three proposers',
    points: 1,
    stage: 'roles',
    requires: ['4.7'],
    hint: 'A proposer can receive reports of two different values.',
  },
  exploration(
    (student, depth) =>
      explore({
        ...roles(student, { nodes: 3, hasLearner: false }, [0, 1, 2]),
        ...depth.within(14),
        minWorlds: 1000,
      }),
    rules(SAFETY_WITHOUT_CRASHES),
  ),
);

/** Whole nodes. At any time, nodes 0 and 1 start to trust themselves. */
function nodes(student: Lab4) {
  return {
    nodes: 3,
    make: (env: Env) => new SteeredNode(student, env, MS),
    network: { kind: 'unordered', duplicates: false, loses: true },
    events: [
      ...proposals([0, 1]),
      ...[0, 1].map((node) => ({ name: `trust(${node})`, node, run: (one: SteeredNode) => one.trust(node) })),
    ],
    observers: [outcomes],
  } as const;
}

/** For the search for a first decision. It takes a few thousand worlds, but nodes that never decide have many millions. */
function withoutFaults(student: Lab4) {
  return { ...nodes(student), timers: 0, drops: 0, limit: { worlds: 100_000 } } as const;
}

const DECIDED = {
  name: 'a node sends a learn, and a node decides',
  holds: (world: WorldView) => hasVote(world) && finalsIn(world).some(isDecision),
};
/** Node 1 must still be able to propose another value afterward. */
const CHOSEN = {
  name: 'node 0 gets a value chosen',
  holds: (world: WorldView) =>
    hasVote(world) && finalsIn(world).some(({ value }) => value !== clientValueOf(1)),
};

const prepared: Collection<{ readonly node: number; readonly crnd: number }> = {
  name: 'prepared',
  itemsOf: ({ node, effects }) =>
    sentIn(effects, 'prepare').map(({ message }) => ({ node, crnd: Number(message.crnd) })),
};

/**
 * For nodes that get nowhere without timers, such as those that delay their answers. Timers create too many worlds for a complete
 * search, so this takes random walks. Retries are left out: at random times, they would interrupt almost every round.
 */
function withTimers(student: Lab4) {
  return {
    ...nodes(student),
    observers: [outcomes, prepared],
    invariants: GUARANTEES,
    within: (world: WorldView) => {
      const rounds = world.observed(prepared.name) as readonly { readonly node: number }[];
      return new Set(rounds.map(({ node }) => node)).size === rounds.length;
    },
    drops: 0,
    search: { walks: 60, length: 120, seed: 4 },
  } as const;
}

check(
  'ex-node-leaders',
  {
    title: 'Nodes agree with two leaders, in every order of messages',
    points: 2,
    stage: 'retries',
    requires: ['4.20'],
    hint: 'The election decides which node proposes. It must not matter for the value.',
  },
  exploration((student, depth) => {
    const all = explore({
      ...nodes(student),
      invariants: GUARANTEES,
      timers: 0,
      drops: 1,
      ...depth.within(12),
    });
    if (all.verdict !== 'pass') return all;
    // Nodes that never decide always agree.
    const decided = canReach(DECIDED, withoutFaults(student));
    if (decided.verdict === 'pass') return all;
    return canReach(DECIDED, withTimers(student)).verdict === 'pass' ? explore(withTimers(student)) : decided;
  }, rules(SAFETY_WITHOUT_CRASHES)),
);

check(
  'ex-node-crash',
  {
    title: 'A chosen value survives a crash at any point',
    points: 3,
    stage: 'stored-acceptor',
    requires: ['4.23', '4.24'],
    hint: 'Store and sync before you answer, and read the state in `onStart`.',
  },
  exploration((student, depth) => {
    const crashes = { max: 1, nodes: [1, 2] };
    // Once a value is chosen, node 0 is isolated. One of the others crashes, perhaps between two effects, and restarts.
    const all = reach(CHOSEN, withoutFaults(student)).explore({
      invariants: GUARANTEES,
      timers: 0,
      drops: 0,
      links: (from, to) => from !== 0 && to !== 0,
      crashes,
      ...depth.within(18),
    });
    if (all.failure?.type !== 'unreached' || canReach(CHOSEN, withTimers(student)).verdict !== 'pass')
      return all;
    return explore({ ...withTimers(student), crashes });
  }, rules(SAFETY)),
);
