/** What the visitor works on, which is also what the main button checks. */
import type { Exercise } from '../../exercise.ts';

export interface Selection {
  /** As after `--only`: a stage, or a word for a few checks in it. Absent if the exercise has no stages. */
  readonly only: string | undefined;
  /** The index of the stage. */
  readonly stage: number;
}

export function firstSelection(exercise: Exercise): Selection {
  return selectionOfStage(exercise, 0);
}

export function selectionOfStage({ stages }: Exercise, stage: number): Selection {
  return { only: stages[stage]?.only, stage };
}

/** What a word of `--only` selects: `stage 2`, `part 1` in a lab without stages, or the word in quotes. */
export function nameOf(exercise: Exercise, only: string): string {
  const index = exercise.stages.findIndex((stage) => stage.only === only);
  return index < 0 ? `“${only}”` : `${nounOf(exercise)} ${index + 1}`;
}

/** A lab without stages has parts. */
export function nounOf({ stages }: Exercise): 'stage' | 'part' {
  return stages[0]?.only === 'stage1' ? 'stage' : 'part';
}

/** The text of the button that checks a selection. */
export function checkLabel(exercise: Exercise, { only }: Selection): string {
  return only === undefined ? 'Check' : `Check ${nameOf(exercise, only)}`;
}
