/** Applies the setting `stages` of `course.json` to a lab. */
import type { ExpectedCheck, LabManifest } from 'harness/core';
import { UsageError } from '../usage-error.ts';

export type StagePoints = Readonly<Record<string, number>>;

interface Scored {
  readonly manifest: LabManifest;
  readonly expected: readonly ExpectedCheck[];
}

const TOTAL = 100;

/** Scales `weights` to whole numbers that add up to `total`. The largest remainders are rounded up. */
export function apportion(weights: readonly number[], total: number): number[] {
  const all = sum(weights);
  const exact = weights.map((weight) => (all === 0 ? total / weights.length : (weight * total) / all));
  const order = [...exact.entries()].sort(([, a], [, b]) => (b % 1) - (a % 1)).map(([i]) => i);
  const left = total - sum(exact.map(Math.floor));
  return exact.map((share, i) => Math.floor(share) + Number(order.indexOf(i) < left));
}

/** The checks that count toward a stage's points. */
export function checksIn({ manifest, expected }: Scored, stage: string): ExpectedCheck[] {
  return expected.filter(
    (check) => check.stage === stage && !manifest.parts.some(({ id, bonus }) => id === check.part && bonus),
  );
}

/** Throws `UsageError` for an unknown stage, or if one is dropped that a later one needs. */
export function withStages<L extends Scored>(lab: L, points: StagePoints): L {
  const { manifest, expected } = lab;
  const all = manifest.stages?.map(({ id }) => id) ?? [];
  const kept = all.filter((id) => points[id] !== 0);
  const refuse = (why: string): UsageError =>
    new UsageError(`course.json, "stages" of ${manifest.id}: ${why}.`);
  const unknown = Object.keys(points).find((id) => !all.includes(id));
  if (unknown !== undefined)
    throw refuse(`there is no stage "${unknown}"; the lab has ${all.join(', ') || 'none'}`);
  if (all.length === 0) return lab;
  if (kept.length === 0) throw refuse('no stage is left; to drop the lab, remove its entry');
  const gap = all.findIndex((id) => points[id] === 0);
  if (gap >= 0 && gap < kept.length)
    throw refuse(
      `${all[gap]} can't be dropped, because ${kept.slice(gap).join(', ')} build on it; drop these too, or give it at least 1 point`,
    );

  const pointsOf = (checks: readonly ExpectedCheck[]): number[] => checks.map((check) => check.points);
  // Without the private part, the hidden checks are only known to have the remaining points.
  const unseen = Math.max(0, TOTAL - sum(all.flatMap((id) => pointsOf(checksIn(lab, id)))));
  const shares = apportion(
    [...kept.map((id) => points[id] ?? sum(pointsOf(checksIn(lab, id)))), unseen],
    TOTAL,
  );
  const scaled = new Map(
    kept.flatMap((id, i) => {
      const checks = checksIn(lab, id);
      return apportion(pointsOf(checks), shares[i] ?? 0).map((share, j) => [checks[j], share] as const);
    }),
  );
  const left = expected
    .filter(({ stage = '' }) => kept.includes(stage))
    .map((check) => ({ ...check, points: scaled.get(check) ?? check.points }));
  const parts = manifest.parts.filter(({ id }) => left.some(({ part }) => part === id));
  return {
    ...lab,
    expected: left,
    manifest: { ...manifest, parts, stages: manifest.stages?.filter(({ id }) => kept.includes(id)) },
  };
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
