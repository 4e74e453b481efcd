import type { Guarantee } from 'harness/author';

export const INTEGRITY: Guarantee = { id: 'integrity', title: 'Integrity', kind: 'safety' };
export const VALIDITY: Guarantee = { id: 'validity', title: 'Validity', kind: 'progress' };
export const AGREEMENT: Guarantee = { id: 'agreement', title: 'Agreement', kind: 'progress' };
