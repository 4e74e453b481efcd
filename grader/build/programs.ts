/** The programs in dist/ that Node runs, and their entry points. */
import type { BuildOptions } from 'esbuild';
import { type BuiltFile, bundle, COMMON_JS, ES_MODULE } from './bundle.ts';

const PROGRAMS: readonly (readonly [name: string, entry: string, options: BuildOptions])[] = [
  ['cli.cjs', 'grader/src/cli/cli.ts', COMMON_JS],
  ['bench.cjs', 'grader/bench/main.ts', COMMON_JS],
  ['gradescope.cjs', 'grader/src/platforms/gradescope/autograder.ts', COMMON_JS],
  ['lab-builder.cjs', 'grader/src/course/builder/main.ts', COMMON_JS],
  ['for-vitest.cjs', 'grader/src/course/for-vitest.ts', COMMON_JS],
  ['describe-checks.cjs', 'harness/src/programs/describe-checks.ts', COMMON_JS],
  ['judge.cjs', 'harness/src/programs/judge.ts', COMMON_JS],
  ['code-cache.cjs', 'harness/src/programs/code-cache.ts', COMMON_JS],
  ['page-server.cjs', 'grader/src/feedback/viewer/page/page-server-main.ts', COMMON_JS],
  ['stepper.mjs', 'harness/src/programs/interactive.ts', ES_MODULE],
  ['cluster.mjs', 'harness/src/programs/cluster.ts', ES_MODULE],
  // CommonJS, because loading an ES module starts the thread pool in each process of a student.
  ['runner.cjs', 'harness/src/sockets/runner.ts', { ...ES_MODULE, format: 'cjs', banner: {} }],
  // Becomes part of each bundled submission.
  ['student.js', 'harness/src/student.ts', { format: 'esm', platform: 'neutral', target: 'node20.19' }],

  // These run in the jail.
  ['judging.mjs', 'grader/src/judging/jailed-judging.ts', ES_MODULE],
  ['reader.mjs', 'grader/src/submissions/reader.ts', ES_MODULE],
  ['probe.mjs', 'grader/src/jail/probe.ts', ES_MODULE],
  ['oral-runs.mjs', 'grader/src/term/exam/jailed-runs.ts', ES_MODULE],
  ['tokens.mjs', 'grader/src/term/similarity/jailed-tokens.ts', ES_MODULE],
];

export async function buildPrograms(): Promise<BuiltFile[]> {
  return (await Promise.all(PROGRAMS.map((program) => bundle(...program)))).flat();
}
