import {
  type Env,
  facade,
  fc,
  formatNodes,
  type NodeId,
  type ObservedStep,
  type Scenario,
  type Schedule,
  simulate,
} from 'harness/author';
import { ELECTION_EVENTS, HeartbeatElection } from '../../paxos-common/heartbeat-election.ts';
import { formatRole, type LeaderElection } from '../../paxos-common/leader-election.ts';
import { RestlessElection, ScriptedElection } from '../../paxos-common/scripted-elections.ts';
import type { Lab4 } from './interface.ts';
import { SPREADING_RULES } from './rules/decision-rules.ts';
import { paxosRules, RULES_OF, type RuleGroup, type Rules, SAFETY } from './rules.ts';
import { clientWord } from './support/client-values.ts';
import { safetyOf } from './support/outcomes.ts';
import { OwnElection } from './support/own-election.ts';
import { situations } from './support/situations.ts';
import { VOTE_VIEW } from './support/view.ts';

/** The `ms` of all nodes, and the `delta` of their failure detectors, in virtual ms. */
export const MS = 100;

/** The methods of an election that a node may call. */
const METHODS = ['onStart', 'onMessage', 'onTimer', 'leader', 'subscribe'] as const;

export type Elections = (env: Env, student: Lab4) => LeaderElection;

/** The election of Lab 3: ours, or the student's with `--own-lab3`. */
export const heartbeats: Elections = (env, student) => {
  if (!('EvtFailureDetector' in student)) return new HeartbeatElection(env, MS);
  const { EvtFailureDetector, MonLeaderDetector } = student;
  if (EvtFailureDetector === undefined || MonLeaderDetector === undefined)
    throw new Error('--own-lab3 requires both detectors');
  return new OwnElection({ EvtFailureDetector, MonLeaderDetector }, env, MS);
};

/** The leader changes all the time, and several nodes trust themselves. */
export const restless: Elections = (env) => new RestlessElection(env, MS / 2);

/** Node `id` trusts the node `choose(id)`. It notices changes after up to 400 ms. */
export function trusting(choose: (id: NodeId) => NodeId): Elections {
  return (env) => new ScriptedElection(env, () => choose(env.id), 4 * MS);
}

/** In a stable network, a new leader is elected and completes a few rounds within this time. */
export const SOON = 100 * MS;

/** These differ between runs, so that a node can't recognize a check or guess a value. */
export interface Draw {
  readonly seed: number;
  /** The client value of each node. */
  readonly values: readonly string[];
  /** When the first leader crashes, in ms: before its round can end. */
  readonly crashAt: number;
}

/** Without bias: fast-check prefers small numbers, which a node could recognize. */
export const draws: fc.Arbitrary<Draw> = fc.noBias(
  fc.noShrink(
    fc
      .tuple(
        fc.maxSafeNat(),
        fc.array(fc.integer({ min: 100, max: 999 }), { minLength: 7, maxLength: 7 }),
        fc.integer({ min: 0, max: 3 }),
      )
      .map(([seed, numbers, crashAt]) => ({
        seed,
        values: numbers.map((number, id) => clientWord(id, number)),
        crashAt,
      })),
  ),
);

type Setting = ({ readonly nodes: number } | { readonly schedule: Schedule }) & {
  readonly elections?: Elections;
  readonly isLossless?: boolean;
  readonly maxSteps?: number;
  /** The check fires timers early, so no rule about times applies. */
  readonly isUntimed?: boolean;
  /** The run is watched with the rules of this stage and the earlier ones. */
  readonly stage: RuleGroup;
  /** For a run that only warns: these replace the guarantees and the rules of the stage. */
  readonly onlyRules?: Rules;
  /** The ids of the rules that the check is about. Only these fail the run. */
  readonly about?: readonly string[];
  /** The values in messages that the check forges. */
  readonly forgedValues?: readonly string[];
  /** Called after each step. */
  readonly onStep?: (step: ObservedStep) => void;
};

/** Creates a run with a `PaxosNode` on each node. The safety guarantees are checked after each step. */
export function runPaxos(
  draw: Draw,
  {
    elections = heartbeats,
    stage,
    onlyRules,
    about = [],
    forgedValues,
    isUntimed = false,
    onStep = () => {},
    ...setting
  }: Setting,
): Scenario {
  const elected = new Map<NodeId, LeaderElection>();
  const nodeCount = 'schedule' in setting ? setting.schedule.nodes : setting.nodes;
  const rules = onlyRules ?? RULES_OF[stage].filter((rule) => !isUntimed || SAFETY.includes(rule));
  const run = simulate<Lab4>({
    waitsInFull: true,
    seed: draw.seed,
    ...setting,
    node: (student, env) => {
      const election = elections(env, student);
      elected.set(env.id, election);
      return new student.PaxosNode(env, facade(election, METHODS), MS);
    },
    guarantees: onlyRules === undefined ? safetyOf(nodeCount, forgedValues) : [],
    situations: () => situations(nodeCount, (id) => elected.get(id)?.leader() === id),
    monitors: [
      paxosRules(
        {
          nodeCount,
          ms: MS,
          leaderOf: (id) => elected.get(id)?.leader(),
          hasHeartbeats: elections === heartbeats,
        },
        'schedule' in setting ? excuseLateNodes(rules, setting.schedule) : rules,
      ),
      {
        view: {
          background: ELECTION_EVENTS,
          statusOf: (id): string =>
            `${decisions(run, id).length > 0 ? 'decided' : 'undecided'}, ${formatRole(id, elected.get(id)?.leader())}`,
          ...VOTE_VIEW,
        },
        step: (step) => {
          onStep(step);
          return undefined;
        },
      },
    ],
  });
  if (about.length > 0) run.expectRules('Every step follows Paxos', ...about);
  return run;
}

/** A node that is paused, or whose clock drifts, misses deadlines through no fault of its own. */
function excuseLateNodes(rules: Rules, { faults, clockRates }: Schedule): Rules {
  const late = clockRates.flatMap((rate, id) => (rate === 1000 ? [] : id));
  for (const fault of faults) if (fault.type === 'pause') late.push(fault.node);
  if (late.length === 0) return rules;
  // Catching up depends on the timers of other nodes too.
  return rules
    .filter((rule) => !SPREADING_RULES.includes(rule))
    .map((rule) =>
      SAFETY.includes(rule)
        ? rule
        : {
            ...rule,
            check: (step, history) => (late.includes(step.node) ? undefined : rule.check(step, history)),
          },
    );
}

/** A client proposes its value to each of these nodes, or to all nodes. Each `edition` has other values. */
export function propose(
  run: Scenario,
  { values }: Draw,
  ids: readonly NodeId[] = run.ids,
  edition = 0,
): void {
  const suffix = edition === 0 ? '' : `.${edition}`;
  for (const id of ids) run.request(100 + id, id, { type: 'propose', value: `${values[id]}${suffix}` });
}

/** The values that a node has decided, before and after restarts. */
export function decisions(run: Scenario, id: NodeId): readonly unknown[] {
  return run.emitted(id, 'decide').map(({ value }) => value);
}

export function allDecided(run: Scenario, ids: readonly NodeId[] = run.up): true | string {
  const undecided = ids.filter((id) => decisions(run, id).length === 0);
  if (undecided.length === 0) return true;
  return `${formatNodes(undecided)} ${undecided.length === 1 ? 'has' : 'have'} not decided`;
}
