import {
  type Claim,
  type Env,
  facade,
  type Guarantee,
  type Holds,
  type Monitor,
  type NodeId,
  type Schedule,
  simulate,
} from 'harness/author';
import { replicatedBank } from '../../bank-common/bank-model.ts';
import { MS, requestOf, serve } from '../../bank-common/clients.ts';
import type { BankRun } from '../../bank-common/expectations.ts';
import { hasNoStorm } from '../../bank-common/storm.ts';
import { toResult } from '../../bank-common/values.ts';
import { HeartbeatElection } from '../../paxos-common/heartbeat-election.ts';
import { formatRole } from '../../paxos-common/leader-election.ts';
import { FixedElection, RestlessElection, ScriptedElection } from '../../paxos-common/scripted-elections.ts';
import { AGREEMENT, DURABILITY, EXACTLY_ONCE, PROGRESS, VALIDITY } from '../guarantees.ts';
import type { Lab5, LeaderElection, Result, Transaction, Value } from './interface.ts';
import { DISK, type Facts, multiPaxosRules } from './rules.ts';
import { Leaders } from './support/leaders.ts';
import { Outcomes } from './support/outcomes.ts';
import { situations } from './support/situations.ts';
import { BANK_VIEW } from './support/view.ts';

export { MS, requestOf, serve };

/** Enough for a new leader and its first round in a reliable network. */
export const SOON = 30 * MS;

/** The `ms` that a replica may take to react to an event, with a margin. */
export const MAX_REACTION = 2 * MS;
/** From the leader's answer until each replica has executed that slot and synced the result: two reactions, and `ms` for the sync. */
export const MAX_TIME_TO_STORE = 3 * MS + MS / 10;

/** The methods that a replica may call. */
export const METHODS = ['onStart', 'onMessage', 'onTimer', 'among', 'leader', 'subscribe'] as const;

export type Elections = (env: Env) => LeaderElection;

export const heartbeats: Elections = (env) => new HeartbeatElection(env, MS);

/** No leader stays for long, and several replicas may lead at once. */
export const restless: Elections = (env) => new RestlessElection(env, 2 * MS);

/** Node `id` trusts `choose(id)`, a node or -1. It calls `choose` every 100 ms. */
export function trusting(choose: (id: NodeId) => NodeId): Elections {
  return (env) => new ScriptedElection(env, () => choose(env.id), MS);
}

/** All nodes always trust `leader`. */
export function fixed(leader: NodeId): Elections {
  return () => new FixedElection(leader);
}

/** A run, and its monitor's view. */
export interface Bank extends BankRun {
  readonly facts: Facts;
  readonly outcomes: Outcomes;
  /** The last slot with a request that had been executed when this node began to lead, or 0 if it doesn't lead. Its phase 1 must find it. */
  inheritedBy(id: NodeId): number;
  /** What a failure counts as: the guarantee, with the part that pays for it. See `excusesTransfer`. */
  claimOf(guarantee: Guarantee): Claim;
}

export interface Setting {
  readonly nodes?: number;
  readonly schedule?: Schedule;
  /** Default: all nodes. */
  readonly replicas?: readonly NodeId[];
  /** How long each message takes, in ms. Default: up to 10. */
  readonly delay?: number;
  readonly isLossless?: boolean;
  readonly maxSteps?: number;
  readonly maxBytes?: number;
  readonly shownSteps?: number;
  /** The check comes after the stage of the disk, or belongs to it. */
  readonly hasDisk?: boolean;
  /** The check plays other nodes, so the run can't break a guarantee. */
  readonly isForged?: boolean;
  /** One leader stays, and no message is lost. */
  readonly isSteady?: boolean;
  /**
   * For random faults outside of reconfiguration. Only that optional part needs a transfer of the state, but a late message can set
   * one off. A failure after it costs the points of that part, so that attempting it can't fail the lab.
   */
  readonly excusesTransfer?: boolean;
  /** The check draws its faults without a schedule. */
  readonly isRandom?: boolean;
  readonly monitor?: Monitor;
}

/** A `Replica` on each node, by default with heartbeats. The run fails when it breaks a safety guarantee. */
export function runBank(setting: Setting, elections: Elections = heartbeats): Bank {
  const count = setting.schedule?.nodes ?? setting.nodes ?? 3;
  const nodes = Array.from({ length: count }, (_, i) => i);
  const replicas = Object.freeze([...(setting.replicas ?? nodes)]);
  const leaders = new Map<NodeId, Leaders>();
  const { schedule, delay, isLossless, hasDisk, isForged, isSteady, excusesTransfer, monitor } = setting;
  // After random crashes and late messages, the rule can't tell which position a state answers.
  const isRandom = setting.isRandom ?? (schedule !== undefined || excusesTransfer === true);
  const except = [
    ...(isRandom ? ['keeps-log'] : []),
    ...(hasDisk ? [] : DISK),
    ...(isSteady ? [] : ['accepts-once']),
  ];
  const rules = multiPaxosRules({ nodes, replicas, leadersOf: (id) => leaders.get(id), ms: MS }, except);
  const outcomes = new Outcomes(replicas);
  const isExcused = (): boolean => excusesTransfer === true && outcomes.hasTransferredState;
  // The checks of reconfiguration charge for wrong steps in a transfer.
  const untilExcused: Monitor = {
    view: {
      statusOf: (id) => `${formatRole(id, leaders.get(id)?.now)}, executed ${outcomes.executed(id)}`,
      ...BANK_VIEW,
    },
    step: (observed) => {
      const violation = rules.step(observed);
      return isExcused() ? undefined : violation;
    },
  };
  const run = simulate<Lab5>({
    waitsInFull: true,
    node: (student, env) => {
      const election = elections(env);
      leaders.set(env.id, new Leaders(election, outcomes));
      return new student.Replica(env, facade(election, METHODS), MS, replicas);
    },
    monitors: [outcomes, untilExcused, ...(monitor === undefined ? [] : [monitor])],
    situations: () => situations(rules.facts, outcomes),
    laterStage: () => (outcomes.hasCrashAfterForgetting ? 'forgetting' : undefined),
    maxBytes: setting.maxBytes,
    shownSteps: setting.shownSteps ?? 24,
    ...(setting.maxSteps === undefined ? {} : { maxSteps: setting.maxSteps }),
    ...(schedule === undefined ? { nodes: count } : { schedule }),
    ...(isLossless === undefined ? {} : { isLossless }),
    ...(delay === undefined ? {} : { conditions: { delay: { min: delay, max: delay, shape: 'even' } } }),
  });
  const excused = (guarantee: Guarantee): Guarantee => ({ ...guarantee, part: 'reconfiguration' });
  const watch = (guarantee: Guarantee, holds: Holds): void => {
    run.expectAlways(guarantee, excusesTransfer ? () => isExcused() || holds() : holds);
    if (excusesTransfer) run.expectAlways(excused(guarantee), () => !isExcused() || holds());
  };
  for (const guarantee of isForged ? [] : [AGREEMENT, VALIDITY, EXACTLY_ONCE, DURABILITY])
    watch(guarantee, () => outcomes.holds(guarantee));
  if (!isForged) watch(PROGRESS, () => outcomes.hasNoLivelock());
  if (isRandom)
    watch(
      PROGRESS,
      hasNoStorm(run, MS, () => outcomes.requestCount),
    );
  return {
    run,
    facts: rules.facts,
    outcomes,
    model: replicatedBank,
    limits: { progress: SOON, clients: SOON },
    inheritedBy: (id) => (leaders.get(id)?.now === id ? (leaders.get(id)?.sinceSlot ?? 0) : 0),
    claimOf: (guarantee) => (isExcused() ? excused(guarantee) : guarantee),
  };
}

/** For a run that reconfigures to these sets of replicas. Without any, it needs nothing of that optional part. */
export function settingFor(sets: readonly unknown[]): Setting {
  return { hasDisk: true, ...(sets.length > 0 ? { replicas: [0, 1, 2] } : { excusesTransfer: true }) };
}

/** Only node 2 of three runs, and leads. The check plays the other two. */
export function runLeader(elections: Elections = fixed(2)): Bank {
  const bank = runBank({ nodes: 3, isForged: true }, elections);
  bank.run.start(2);
  return bank;
}

/** The answers of node `id` to a client's request. */
export function answers(
  { run }: Bank,
  id: NodeId,
  clientId: number,
  clientSeq: number,
): readonly (Result | undefined)[] {
  return run
    .emitted(id, 'reply')
    .filter((reply) => reply.clientId === clientId && reply.clientSeq === clientSeq)
    .map(({ result }) => toResult(result));
}

/** Client `clientId` sends one request to node `to`. */
export function ask(
  { run }: Bank,
  to: NodeId,
  clientId: number,
  clientSeq: number,
  transaction: Transaction,
  account = 'a',
): void {
  run.request(clientId, to, requestOf(clientId, clientSeq, account, transaction));
}

export function send(bank: Bank, to: NodeId, { clientId, clientSeq, transaction, account }: Value): void {
  ask(bank, to, clientId, clientSeq, transaction, account);
}

/** Runs until something has happened, and returns whether it has. The default is the longest that a replica may put off a step. */
export function waitFor({ run }: Bank, hasHappened: () => boolean, within: number = MS): boolean {
  const start = run.time;
  while (!hasHappened()) {
    const waited = run.time - start;
    if (waited >= within) return false;
    run.runFor(waited < 10 ? 1 : 5);
  }
  return true;
}
