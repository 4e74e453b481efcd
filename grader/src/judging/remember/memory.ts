/** What a check knows of earlier ones, and the step that saves its own findings. No points depend on either. */
import type { SourceFile } from 'harness/core';
import type { Lab } from '../../course/catalogue.ts';
import type { Judged } from '../judge/runs.ts';
import type { MemoryPlan } from '../plan/plan.ts';
import type { SavedFailure } from '../result/failure-record.ts';
import type { FailureStore } from '../result/failure-store.ts';
import { wasJudged } from '../result/final.ts';
import type { Result } from '../result/schema.ts';
import { rememberFailures, rememberReplay } from './failures.ts';
import { LastChecks, type VersionStore } from './last-checks.ts';

/** Where a check keeps what the next one needs. */
export interface Stores {
  readonly failures: FailureStore;
  readonly versions: VersionStore;
}

export interface Memory {
  readonly store: FailureStore;
  /** The failures of earlier checks that this one repeats. */
  readonly saved: readonly SavedFailure[];
  /** The files at earlier checks. */
  readonly history: LastChecks | undefined;
  /** The history again, but only if those checks made the same runs as this one, so that a difference comes from an edit. */
  readonly comparable: LastChecks | undefined;
  /** Remarks on files that could not be used. */
  readonly notes: readonly string[];
}

export function recall(
  lab: Lab,
  files: readonly SourceFile[],
  { failures: store, versions }: Stores,
  plan: MemoryPlan,
): Memory {
  const history = plan.history === 'none' ? undefined : new LastChecks(versions, files);
  const failures =
    plan.failures.type === 'all' ? store.read(lab.expected.map((check) => check.id)) : undefined;
  return {
    store,
    saved: failures?.saved ?? [],
    history,
    comparable: plan.history === 'compare' ? history : undefined,
    notes: [...(history?.notes ?? []), ...(failures?.notes ?? [])],
  };
}

export function remember(
  { store, saved, comparable }: Memory,
  result: Result,
  { outcomes, extra }: Pick<Judged, 'outcomes' | 'extra'>,
  { failures }: MemoryPlan,
): void {
  if (failures.type === 'all') rememberFailures(store, result, extra, saved);
  const hasRunWhole = outcomes.some(({ isOutdated }) => isOutdated);
  if (failures.type === 'replayed') rememberReplay(store, result, failures.failure, hasRunWhole);
  if (wasJudged(result)) comparable?.save(result.checks);
}
