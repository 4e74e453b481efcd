import { sha256 } from '../src/files/hash.ts';
import { type BuiltFile, bundle, contentsOf, ES_MODULE } from './bundle.ts';

const LAB_BUILDER = ['lab-builder.cjs', 'describe-checks.cjs', 'student.js'];

/** Hashes that tell whether the work of an earlier build is still valid: graded results, and built labs. */
export async function buildHashes(programs: readonly BuiltFile[]): Promise<BuiltFile[]> {
  // Never run: it is all code outside the jail that can affect a result.
  const outside = await bundle('outside.mjs', 'grader/src/term/grading/decides.ts', {
    ...ES_MODULE,
    minify: true,
    sourcemap: false,
  });
  return [
    ['outside.sha256', sha256(contentsOf(outside, 'outside.mjs'))],
    ['lab-builder.sha256', sha256(LAB_BUILDER.map((name) => contentsOf(programs, name)).join())],
  ];
}
