import type { Guarantee } from 'harness/author';

/** Requirements 3.23 to 3.25. None is about safety: an eventual detector may be wrong for a while. */
export const COMPLETENESS: Guarantee = { id: 'completeness', title: 'Strong completeness', kind: 'progress' };
export const ACCURACY: Guarantee = { id: 'accuracy', title: 'Eventual strong accuracy', kind: 'progress' };
export const AGREEMENT: Guarantee = { id: 'agreement', title: 'Eventual agreement', kind: 'progress' };
