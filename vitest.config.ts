import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { Durations } from './grader/test/durations.ts';
import { inlineCss } from './grader/test/inline-css.ts';
import { Progress } from './grader/test/progress.ts';
import { LongestFirst } from './grader/test/sequencer.ts';
import { findObstacles } from './grader/test/system/needs.ts';
import { removeFolder } from './grader/test/system/remove-folder.ts';
import { SkippedTests } from './grader/test/system/skipped-tests.ts';

/** The options of `npm run test:full`, if that is the command. */
const full: string[] | null = JSON.parse(process.env.LAB_FULL_TEST ?? 'null');
const progress = full && new Progress(import.meta.dirname, full.includes('--continue'));
/** The audits that `test:full` leaves out. A complete audit has all the tests of a quick one. */
const audits = `grader/test/labs/lab[0-9]*${full?.includes('--without-labs') ? '' : '.guard.test.ts'}`;
const skipped = new SkippedTests(findObstacles());

const tests = (suffix: string) => [
  `{harness,grader}/test/**/*${suffix}`,
  `solutions-private/*/test/**/*${suffix}`,
];
/** Lab 2 runs in real time. On a busy machine, a seeded bug that retries too soon may not be too soon any more. */
const realTime = (kind: string) => [`grader/test/labs/lab2.${kind}.test.ts`];
const project = (name: string, groupOrder: number, isolate = false) => ({
  extends: true as const,
  test: {
    name,
    isolate,
    include: tests(`.${name}.test.ts`),
    // An isolated file imports the rules itself, because a module that is loaded here can't be mocked.
    setupFiles: ['grader/test/after-each-file.ts', ...(isolate ? [] : ['grader/test/platform-rules.ts'])],
    exclude: realTime(name),
    sequence: { groupOrder },
    // Beside the complete audits, a test gets a fraction of a core.
    ...(name === 'audit' && { testTimeout: 3 * 3_600_000, hookTimeout: 3 * 3_600_000 }),
  },
});
const alone = (kind: string, groupOrder: number) => ({
  extends: true as const,
  test: { name: `${kind}-alone`, include: realTime(kind), sequence: { groupOrder } },
});

/**
 * Most code of a test runs rarely, so V8 should optimize less of it. Its objects die young, so it should collect them less often.
 * Node refuses unknown options, so later versions keep their defaults.
 */
const V8_OPTIONS = process.version.startsWith('v20.')
  ? [
      '--max-inlined-bytecode-size-cumulative=200',
      '--interrupt-budget=250000',
      '--min-semi-space-size=16',
      '--single-threaded-gc',
    ]
  : [];

// The folders that `grader/test/scratch-folder.ts` created.
process.once('exit', () => removeFolder(join(tmpdir(), `lab-tests-${process.pid}`)));

/** The tests of this repository. `grader/bin/test.mjs` says which command runs which projects. */
export default defineConfig({
  plugins: [inlineCss],
  test: {
    setupFiles: ['grader/test/fixed-seed.ts', 'grader/test/undo-stubs.ts', 'grader/test/no-flushing.ts'],
    tags: skipped.tags,
    reporters: [
      new Durations(import.meta.dirname),
      'default',
      ...(process.env.GITHUB_ACTIONS === 'true' ? ['github-actions'] : []),
      ...(progress ? [progress] : []),
      skipped,
    ],
    ...(progress && { exclude: [...progress.passed, audits] }),
    // Otherwise each project transforms the same sources again. Some are private, and the jail can read the default folder in node_modules.
    experimental: { fsModuleCache: true, fsModuleCachePath: join(import.meta.dirname, '.lab', 'vitest') },
    // Otherwise Vitest replaces each style sheet with an empty string.
    css: true,
    unstubEnvs: true,
    unstubGlobals: true,
    // Otherwise each use of a name from a CommonJS package, or from Node, goes through a proxy.
    deps: { interopDefault: false },
    // It imports JSON files in a way that Node rejects.
    server: { deps: { inline: [/@actions\//] } },
    // More workers than cores, because many tests wait for processes.
    maxWorkers: 4,
    execArgv: V8_OPTIONS,
    sequence: { sequencer: LongestFirst },
    // These stop a test that hangs. Audits take longer, and set their own limit.
    testTimeout: 900_000,
    hookTimeout: 900_000,
    // Without isolation, test files share their worker processes, and each module is loaded once. Workers are only kept
    // while files of the same project follow each other, hence `groupOrder`.
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          isolate: false,
          include: tests('.test.ts'),
          exclude: tests('.{integration,isolated,guard,guard-isolated,audit}.test.ts'),
          setupFiles: ['grader/test/no-processes.ts', 'grader/test/platform-rules.ts'],
        },
      },
      project('integration', 1),
      // These tests freeze the intrinsics of their process, or mock modules.
      project('isolated', 1, true),
      project('guard', 2),
      project('guard-isolated', 2, true),
      alone('guard', 3),
      project('audit', 4),
      alone('audit', 5),
    ],
  },
});
