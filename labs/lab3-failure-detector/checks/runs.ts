import { type Env, formatValue, type NodeId, type Scenario, type Schedule, simulate } from 'harness/author';
import { AGREEMENT } from '../guarantees.ts';
import type { Lab3, SuspectRestorer } from './interface.ts';
import { detectorRules, leaderRules } from './rules.ts';
import { Outputs } from './support/outputs.ts';
import { formatTrust, TRUST_VIEW } from './support/view.ts';

/** The default `delta`, in virtual ms. */
export const DELTA = 100;

/** A run without progress is long, so its picture has only the steps that show the failure. */
const SHOWN_STEPS = 20;

export type Run = Scenario & { readonly outputs: Outputs };

type Setting = { readonly delta?: number; readonly maxSteps?: number; readonly shownSteps?: number } & (
  | { readonly nodes: readonly NodeId[] }
  | { readonly schedule: Schedule }
);

/** Runs an `EvtFailureDetector` on each node. */
export function runDetectors({ delta = DELTA, ...setting }: Setting): Run {
  const outputs = new Outputs();
  const statusOf = (id: NodeId): string =>
    `suspects ${[...outputs.of(id).suspected].map(formatValue).join(', ') || 'no node'}`;
  const run = simulate<Lab3>({
    shownSteps: SHOWN_STEPS,
    ...setting,
    node: (student, env) => new student.EvtFailureDetector(env, delta, emitCalls(env)),
    monitors: [{ view: { statusOf }, step: detectorRules(nodesOf(setting), delta).step }, outputs],
  });
  return Object.assign(run, { outputs });
}

/** Runs a `LeaderNode` on each node. */
export function runLeaders({ delta = DELTA, ...setting }: Setting): Run {
  const submissions = new Map<NodeId, Lab3>();
  const outputs = new Outputs();
  const { step } = leaderRules(nodesOf(setting), delta, submissions);
  const statusOf = (id: NodeId): string => {
    const last = outputs.of(id).trusts.at(-1);
    return last === undefined ? 'no leader announced' : formatTrust(last.leader);
  };
  const run = simulate<Lab3>({
    shownSteps: SHOWN_STEPS,
    ...setting,
    node: (student, env) => {
      submissions.set(env.id, student);
      return new student.LeaderNode(env, delta);
    },
    guarantees: [AGREEMENT],
    monitors: [{ view: { statusOf, ...TRUST_VIEW }, step }, outputs],
  });
  return Object.assign(run, { outputs });
}

function nodesOf(setting: Setting): readonly NodeId[] {
  return 'nodes' in setting ? setting.nodes : Array.from({ length: setting.schedule.nodes }, (_, id) => id);
}

function emitCalls(env: Env): SuspectRestorer {
  return {
    suspect: (id) => env.emit({ type: 'suspect', id }),
    restore: (id) => env.emit({ type: 'restore', id }),
  };
}

/** The calls that a failure detector made so far, sorted, such as `restore(2)`. */
export function callsOf(run: Scenario, id: NodeId): readonly string[] {
  return run
    .emitted(id)
    .map((call) => `${call.type}(${formatValue(call.id)})`)
    .sort();
}

/** The leaders that a node announced, in order. */
export function announced(run: Scenario, id: NodeId): readonly unknown[] {
  return run.emitted(id, 'trust').map(({ leader }) => leader);
}
