import { FULL_POINTS, type Lab } from '../../course/catalogue.ts';
import type { Audited } from './audit.ts';

const MIN_STAGE_GAIN = 5;

/** Work that has finished the first `stageCount` stages. */
interface Milestone {
  readonly name: string;
  readonly stageCount: number;
  readonly points: number;
}

/** Lists the stages that add too few points before the limit. Only designs with the same base are compared. */
export function stageFaults({ manifest }: Lab, audited: readonly Audited[]): string[] {
  const stages = manifest.stages?.map(({ id }) => id) ?? [];
  const staged = audited.filter(({ stage }) => stage !== undefined);
  const start = audited.find(({ kind }) => kind === 'skeleton')?.pointsBeforeLimit ?? 0;
  return [...new Set(staged.map(({ base }) => base))].flatMap((base) =>
    gainFaults([
      { name: 'the starter code', stageCount: 0, points: start },
      ...staged
        .filter((one) => one.base === base)
        .map(({ name, stage = '', pointsBeforeLimit }) => ({
          name,
          stageCount: stages.indexOf(stage) + 1,
          points: pointsBeforeLimit,
        })),
      { name: base ?? 'the reference', stageCount: stages.length, points: FULL_POINTS },
    ]),
  );
}

function gainFaults(milestones: readonly Milestone[]): string[] {
  return milestones.flatMap(({ name, stageCount, points }) => {
    const [previous] = milestones
      .filter((other) => other.stageCount < stageCount)
      .sort((a, b) => b.stageCount - a.stageCount || b.points - a.points);
    if (previous === undefined) return [];
    const min = previous.points + MIN_STAGE_GAIN * (stageCount - previous.stageCount);
    if (points >= min) return [];
    return [
      `each stage must add ${MIN_STAGE_GAIN} points before the limit, but ${previous.name} gets ${previous.points} and ${name} ${points}`,
    ];
  });
}

/** Lists the optional parts in which code can earn points without working. */
export function ungatedPartNotes({ manifest, expected }: Lab): string[] {
  return manifest.parts
    .filter(
      ({ id, isOptional }) => isOptional && !expected.some(({ part, isBasic }) => part === id && isBasic),
    )
    .map(
      ({ id }) =>
        `Note: the optional part ${id} has no check with isBasic, so code that leaves it out may earn some of its points.`,
    );
}

/** Lists the stages at which no design stops. The reference stands for the last one. */
export function untestedStages({ manifest }: Lab, audited: readonly Audited[]): string[] {
  return (manifest.stages ?? [])
    .slice(0, -1)
    .filter(({ id }) => !audited.some(({ stage }) => stage === id))
    .map(({ id }) => `no design has "stage": "${id}"`);
}
