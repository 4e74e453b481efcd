import type { Guarantee } from 'harness/author';

export const AGREEMENT: Guarantee = { id: 'agreement', title: 'Agreement', kind: 'safety' };
export const VALIDITY: Guarantee = { id: 'validity', title: 'Validity', kind: 'safety' };
export const DURABILITY: Guarantee = { id: 'durability', title: 'Durability', kind: 'safety' };
export const PROGRESS: Guarantee = { id: 'progress', title: 'Progress', kind: 'progress' };

/** The guarantees that a second value can break. */
export const SECOND_VALUE: readonly string[] = [AGREEMENT.id, DURABILITY.id];

/** Progress, with the outcome that a scenario expects. */
export function progress(expected: string): Guarantee {
  return { ...PROGRESS, title: `${PROGRESS.title}: ${expected}` };
}
