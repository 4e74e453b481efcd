import type { Guarantee } from 'harness/author';

export const AGREEMENT: Guarantee = { id: 'agreement', title: 'Agreement', kind: 'safety' };
export const VALIDITY: Guarantee = { id: 'validity', title: 'Validity', kind: 'safety' };
export const EXACTLY_ONCE: Guarantee = { id: 'exactly-once', title: 'Exactly once', kind: 'safety' };
export const DURABILITY: Guarantee = { id: 'durability', title: 'Durability', kind: 'safety' };
export const LINEARIZABILITY: Guarantee = { id: 'linearizability', title: 'Linearizability', kind: 'safety' };
export const PROGRESS: Guarantee = { id: 'progress', title: 'Progress', kind: 'progress' };

/** What can break when a replica has the wrong balances or sessions. */
export const WRONG_STATE: readonly string[] = [
  AGREEMENT.id,
  EXACTLY_ONCE.id,
  DURABILITY.id,
  LINEARIZABILITY.id,
];
/** What can break when a slot can get a second value. */
export const WRONG_LOG: readonly string[] = [...WRONG_STATE, PROGRESS.id];
export const NO_PROGRESS: readonly string[] = [PROGRESS.id];
