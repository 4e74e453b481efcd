/** Examines a run in which the nodes stopped making progress. */
import { currentRun } from '../checks/current-run.ts';
import { isUnsafe } from '../run/failure.ts';
import type { Simulation } from '../sim/engine/simulation.ts';
import { isFault } from '../sim/traces/causal-past.ts';
import { type TraceStep, toJson } from '../sim/traces/trace.ts';
import { formatCondition } from './describe-use.ts';
import type { Use } from './flow.ts';
import type { Followed, Observed } from './observe.ts';
import type { Diagnosis } from './records.ts';
import type { Site } from './sites.ts';
import { ranIn } from './suspicion.ts';
import { type Checkpoint, hasThrown, type Trial } from './trials.ts';

/** Fewer passing runs say nothing, and neither does an exit that many of them take. */
const PASSING = { minCount: 5, maxShare: 0.12 };
/** For how much of a stall a changed run may stay without progress. */
const PATIENCE = { minSteps: 120, share: 0.12 };
const MIN_REPEATS = 3;
const EXITS: Readonly<Record<string, string>> = {
  ReturnStatement: 'returned',
  BreakStatement: 'stopped',
  ContinueStatement: 'skipped it',
};

/** An early exit of a handler, and the `if` that led to it. */
export interface Exit {
  readonly use: Use;
  readonly guard: Use;
}

/** Whether something that a simulated run waited for never happened. */
export function isStall({ failure }: Pick<Trial, 'failure'>): boolean {
  if (failure?.run === undefined || hasThrown({ failure }) || isUnsafe(failure)) return false;
  const { liveness, guarantee, run } = failure;
  if (run.firstViolation !== undefined) return run.firstViolation.liveness === true;
  return liveness === true || guarantee?.kind === 'progress' || run.waitingClients !== undefined;
}

/** The number of the last step with a fault or with news: a stalled node only repeats its indications. */
function lastProgress(steps: readonly TraceStep[]): number {
  const known = new Set<string>();
  let last = 0;
  for (const one of steps) {
    const before = known.size;
    for (const effect of one.effects)
      if (effect.type === 'emit') known.add(JSON.stringify([one.node, effect.indication]));
    if (known.size > before || isFault(one)) last = one.step;
  }
  return last;
}

/** Most of a stalled run is waiting. A change that brings no news in the first part of that time is given up. */
export function checkpointOf({ cost }: Trial, simulation: Simulation): Checkpoint | undefined {
  const idleCount = simulation.steps - lastProgress(simulation.trace?.trace().steps ?? []);
  const patience = Math.max(PATIENCE.minSteps, PATIENCE.share * idleCount);
  // A repair may need more steps than nodes that fell silent.
  if (idleCount <= patience) return undefined;
  const known = countNews(simulation);
  return {
    cost: cost - idleCount + patience,
    hasProgress: () => countNews(currentRun().log.reported?.simulation) > known,
  };
}

function countNews(simulation: Simulation | undefined): number {
  const news = simulation?.ids.flatMap((id) =>
    simulation.indications(id).map((one) => JSON.stringify([id, toJson(one)])),
  );
  return new Set(news).size;
}

/** The first time in the stall that a handler gave up, at an exit that repeats and that passing runs hardly ever take. */
export function findExit({ uses, steps }: Followed, passing: readonly Observed[]): Exit | undefined {
  const compared = passing.filter(({ isSimulated }) => isSimulated);
  if (compared.length < PASSING.minCount) return undefined;
  const since = lastProgress(steps);
  const exits = new Map<Site, Exit[]>();
  for (const [i, use] of uses.entries()) {
    const isAwaited = ['deliver', 'request'].includes(steps[use.step - 1]?.event.type ?? '');
    if (use.step < since || !isAwaited || EXITS[use.site.node.type] === undefined) continue;
    const guard = guardOf(use);
    if (guard === undefined || !isIdle(uses, i)) continue;
    if (!exits.has(use.site)) exits.set(use.site, []);
    exits.get(use.site)?.push({ use, guard });
  }
  const [best] = [...exits]
    .filter(([, all]) => new Set(all.map(({ use }) => use.step)).size >= MIN_REPEATS)
    .map(([site, [first]]) => ({ first, count: compared.filter((run) => ranIn(run, site)).length }))
    .filter(({ count }) => count <= PASSING.maxShare * compared.length)
    .sort((a, b) => a.count - b.count);
  return best?.first;
}

export function describeExit({ use, guard }: Exit, { steps, isShown }: Followed): Diagnosis['ignored'] {
  const step = steps[use.step - 1];
  const { path, line, node } = use.site;
  if (!isShown || step === undefined || guard.site.node.type !== 'IfStatement') return undefined;
  return {
    step,
    text: `${path}:${line} ${EXITS[node.type]}, because ${formatCondition(guard, guard.site.node.test)}`,
  };
}

/** The innermost `if` around a statement. */
function guardOf({ sources, site: { node } }: Use): Use | undefined {
  return [...sources].findLast(
    ({ site: { node: other } }) =>
      other.type === 'IfStatement' && other.start < node.start && node.end <= other.end,
  );
}

/** Whether the call that ends at `uses[index]` has changed nothing, sent nothing and returned no result. */
function isIdle(uses: readonly Use[], index: number): boolean {
  const exit = uses[index];
  if (exit === undefined || [...exit.values.values()].at(-1)) return false;
  for (let i = index; uses[i]?.step === exit.step && uses[i] !== exit.caller; i--)
    if (uses[i]?.hasEffect || uses[i]?.write?.target.includes('.')) return false;
  return true;
}
