/** `simulate`, with which a check starts a simulated run. */

import { type Focus, formatRun, type RunReport, reportRun } from '../evidence/run-report.ts';
import type { CheckedGuarantee } from '../explore/checked-guarantee.ts';
import type { NodeHandlers } from '../node/handlers.ts';
import { type OptionNames, requireKnownOptions } from '../node/known-options.ts';
import type { Env, NodeId } from '../node/node.ts';
import { Simulation } from '../sim/engine/simulation.ts';
import { type Fault, type Schedule, STABLE } from '../sim/faults/schedule.ts';
import { type Ending, Findings } from '../sim/findings.ts';
import type { Monitor } from '../sim/monitors/monitor.ts';
import { type Situation, SituationWatch } from '../sim/monitors/situations.ts';
import type { Conditions } from '../sim/network/network.ts';
import { Scenario } from '../sim/scenario.ts';
import { withRecentSlots } from '../sim/traces/shown-logs.ts';
import { currentRun } from './current-run.ts';
import { GuaranteeMonitor } from './guarantee-monitor.ts';

export interface ScenarioOptions<S> {
  /** The number of nodes, or their ids. A schedule determines it otherwise. */
  readonly nodes?: number | readonly NodeId[];
  /** Random network conditions and faults. By default, the network is stable. */
  readonly schedule?: Schedule;
  /** Creates a node. Each call gets a new instance of the submission, so nodes share nothing. */
  readonly node: (student: S, env: Env) => object;
  /** Those about safety are checked after each step. Wait for the others with `expectReached`. */
  readonly guarantees?: readonly CheckedGuarantee[];
  readonly monitors?: readonly Monitor[];
  /** Monitors whose rules have no `explains`. They only explain a failure, so a first try without an adversary leaves them out. */
  readonly explainers?: readonly Monitor[];
  /** What the runs of the lab should reach. Only the audit calls this, once for each run. */
  readonly situations?: () => readonly Situation[];
  /**
   * Asked when the run fails: a later stage whose feature the nodes used in it, although the check needs none. If a check of that
   * stage fails too, that one is explained first, with its hints.
   */
  readonly laterStage?: () => string | undefined;
  readonly conditions?: Partial<Conditions>;
  readonly seed?: number;
  /** A run with more steps fails. */
  readonly maxSteps?: number;
  /** A lower limit for a message or a stored value than 4 MiB, for a check of splitting them. */
  readonly maxBytes?: number | undefined;
  /** If no step broke a rule, pictures of a longer run than this have only the steps that show its failure. */
  readonly shownSteps?: number;
  /** Don't remove messages to shrink a failure, even if the check loses some. For example, in a preparatory run. */
  readonly isLossless?: boolean;
  /**
   * `expectEventually` waits its whole time even if the check has already stalled. Slower, but it finds harm that comes late. Otherwise,
   * later runs stop waiting when the text of the mistake stays the same, so keep the current time out of that text.
   */
  readonly waitsInFull?: boolean;
  /** Always record a trace, for benchmarks. */
  readonly traced?: boolean;
}

const OPTIONS: OptionNames<ScenarioOptions<unknown>> = {
  nodes: true,
  schedule: true,
  node: true,
  guarantees: true,
  monitors: true,
  explainers: true,
  situations: true,
  laterStage: true,
  conditions: true,
  seed: true,
  maxSteps: true,
  maxBytes: true,
  shownSteps: true,
  isLossless: true,
  waitsInFull: true,
  traced: true,
};
const SCHEDULE: OptionNames<Schedule> = {
  kind: true,
  nodes: true,
  ids: true,
  seed: true,
  conditions: true,
  faults: true,
  clockRates: true,
  stableAt: true,
  adversary: true,
};
const FAULT: OptionNames<Fault> = {
  type: true,
  at: true,
  for: true,
  node: true,
  afterEffects: true,
  groups: true,
  from: true,
  to: true,
  direction: true,
  ms: true,
};

/**
 * Runs nodes of the submission in the simulator:
 *
 * ```ts
 * const run = simulate<Lab3>({ nodes: 3, node: (student, env) => new student.LeaderNode(env, 100) });
 * run.start();
 * run.runFor(500);
 * run.crash(2);
 * run.expectEventually('Eventual agreement', () => run.last(0, 'trust')?.leader === 1 || 'node 0 …', { within: 1000 });
 * ```
 */
export function simulate<S>(options: ScenarioOptions<S>): Scenario {
  const { schedule, guarantees = [], explainers = [], maxSteps } = options;
  requireKnownOptions('`simulate`', options, OPTIONS);
  requireKnownOptions('a schedule', schedule ?? {}, SCHEDULE);
  for (const fault of schedule?.faults ?? []) requireKnownOptions('a fault', fault, FAULT);
  const watcher = new GuaranteeMonitor(guarantees);
  const run = currentRun();
  // An adversary goes on from wrong steps, even in a run that passes.
  const isExplained = run.isFirstTry !== true || run.log.needsAllRules || schedule?.adversary !== undefined;
  const monitors = (options.monitors ?? []).concat(isExplained ? explainers : []);
  const situations =
    run.countsSituations && options.situations ? new SituationWatch(options.situations()) : undefined;
  const watching = guarantees.length === 0 ? monitors : [watcher, ...monitors];
  const count = schedule?.ids ?? schedule?.nodes ?? options.nodes ?? 1;
  const nodes = typeof count === 'number' ? Array.from({ length: count }, (_, i) => i) : count;
  const seed = schedule?.seed ?? options.seed ?? 0;
  const simulation = new Simulation({
    nodes: [...nodes].sort((a, b) => a - b),
    make: (env) => options.node(run.makeSubmission() as S, env) as NodeHandlers,
    seed,
    conditions: schedule?.conditions ?? { ...STABLE, ...options.conditions },
    clockRates: Object.fromEntries(schedule?.clockRates.map((rate, i) => [nodes[i], rate]) ?? []),
    tracing: options.traced === true ? 'steps' : run.tracing,
    detailedSteps: run.detailedSteps,
    maxBytes: options.maxBytes,
    onCall: (call) => {
      run.log.lastCall = call;
    },
    monitors: situations === undefined ? watching : [situations, ...watching],
    ...(maxSteps === undefined ? {} : { maxSteps }),
  });
  for (const loss of options.isLossless === true ? [] : run.lost) simulation.network.withhold(loss);
  const findings = new Findings(simulation);
  const focusOf = (ending: Ending): Focus => ({
    firstViolation: findings.causeOf(ending),
    isUnsafe: ending.guarantee?.kind === 'safety',
    isLoop: ending.isLoop,
    topic: ending.topic,
    maxSteps: options.shownSteps ?? Number.POSITIVE_INFINITY,
  });
  run.log.attach({
    simulation,
    findings,
    situations,
    lines: (ending) => formatRun(simulation, focusOf(ending)),
    report: (ending) => {
      const laterStage = options.laterStage?.();
      return {
        ...withShortLogs(reportRun(simulation, focusOf(ending))),
        ...(findings.adversary && run.tracing === 'steps' && { moves: findings.adversary.moves }),
        ...(laterStage !== undefined && { laterStage }),
      };
    },
  });
  const scenario: Scenario = new Scenario(
    simulation,
    schedule,
    run,
    seed,
    findings,
    (guarantee) => watcher.holds(guarantee, scenario.up, scenario.ids),
    options.waitsInFull,
  );
  for (const guarantee of guarantees)
    if (guarantee.kind === 'safety') scenario.expectAlways(guarantee, () => watcher.holds(guarantee));
  run.onSimulation?.(simulation);
  return scenario;
}

function withShortLogs(report: RunReport): RunReport {
  return report.trace === undefined ? report : { ...report, trace: withRecentSlots(report.trace) };
}
