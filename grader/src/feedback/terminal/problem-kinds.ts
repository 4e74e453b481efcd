/** What a terminal and a page call each kind of problem. */
import type { ResultProblem } from '../../judging/result/schema.ts';

export const KINDS: Readonly<Record<ResultProblem['kind'], string>> = {
  missing: 'missing file',
  syntax: 'syntax error',
  structure: 'not allowed here',
  types: 'type error',
  bundle: 'import',
  submission: 'unreadable submission',
};
