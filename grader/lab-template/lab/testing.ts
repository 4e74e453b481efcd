/** For your own tests: see docs/for-students/own-tests.md. */
import { adversaryOf, scenariosOf } from 'harness/author';
import type { Student } from './checks/interface.ts';
import { RETRY_MS } from './checks/runs.ts';

export { expect } from 'harness/author';
export { startNodes as simulate } from './checks/runs.ts';
export const scenario = scenariosOf<Student>('broadcast');
/** Nodes of this lab don't restart, so leave `restart` out of its `faults`. */
export const withAdversary = adversaryOf(RETRY_MS);
