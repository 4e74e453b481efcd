import {
  type Env,
  fc,
  formatValue,
  type NodeId,
  type Scenario,
  type Schedule,
  simulate,
} from 'harness/author';
import { AGREEMENT } from '../guarantees.ts';
import type { Lab3, SuspectRestorer } from './interface.ts';
import { detectorRules, leaderRules } from './rules.ts';
import { Outputs } from './support/outputs.ts';
import { situations } from './support/situations.ts';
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
    waitsInFull: true,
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
    waitsInFull: true,
    shownSteps: SHOWN_STEPS,
    ...setting,
    node: (student, env) => {
      submissions.set(env.id, student);
      return new student.LeaderNode(env, delta);
    },
    guarantees: [AGREEMENT],
    situations: () => ('schedule' in setting ? situations(nodesOf(setting), setting.schedule) : []),
    monitors: [{ view: { statusOf, ...TRUST_VIEW }, step }, outputs],
  });
  return Object.assign(run, { outputs });
}

/**
 * Gives half of the schedules ids with gaps, for up to five nodes. All ids have two digits, because smaller checks already find code that
 * sorts them as text.
 */
export function withGaps(schedules: fc.Arbitrary<Schedule>): fc.Arbitrary<Schedule> {
  const ids = fc.uniqueArray(fc.integer({ min: 10, max: 99 }), { minLength: 5, maxLength: 5 });
  return fc
    .tuple(fc.option(fc.noShrink(ids), { freq: 2 }), schedules)
    .map(([drawn, schedule]) =>
      drawn === null ? schedule : { ...schedule, ids: drawn.slice(0, schedule.nodes).sort((a, b) => a - b) },
    );
}

function nodesOf(setting: Setting): readonly NodeId[] {
  if ('nodes' in setting) return setting.nodes;
  return setting.schedule.ids ?? Array.from({ length: setting.schedule.nodes }, (_, id) => id);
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
