/** The entry point of dist/bench.cjs. The package leaves it out, because benchmarks name seeded bugs and edit solutions. */
import { tmpdir } from 'node:os';
import { OWN_CODE_VARIABLE } from 'harness/runtime';
import type { BenchOptions } from '../src/cli/staff/authoring/bench.ts';
import { UsageError } from '../src/usage-error.ts';

/** Returns the exit code. */
export async function runBench(what: string, options: BenchOptions): Promise<number> {
  const { against, labs, only } = options;
  const benchmarks: Record<string, () => Promise<number>> = {
    all: async () => (await import('./all/table.ts')).benchAll(options),
    check: async () => (await import('./commands.ts')).benchCheck(labs, against, only),
    page: async () => (await import('./page/page.ts')).benchPage(labs),
    bugs: async () => (await import('./bugs.ts')).benchBugs(options),
    lines: async () => (await import('./lines.ts')).benchLines(labs, only),
    mistakes: async () => (await import('./mistakes.ts')).benchMistakes(labs, only),
    busy: async () => (await import('./busy.ts')).benchBusy(labs, only),
    sim: async () => (await import('./sim.ts')).benchSim(labs),
    explore: async () => (await import('./explore.ts')).benchExplore(),
    linearizability: async () => (await import('./linearizability.ts')).benchLinearizability(),
    loops: async () => (await import('./loops.ts')).benchLoops(),
  };
  const run = benchmarks[what];
  if (run === undefined) throw new Error(`unknown benchmark: ${what}`);
  // Benchmarks check only our own code, which they write to scratch folders.
  process.env[OWN_CODE_VARIABLE] = tmpdir();
  try {
    return await run();
  } catch (error) {
    // The command line has its own copy of this class, and would report an internal error.
    if (!(error instanceof UsageError)) throw error;
    console.error(error.message);
    return 2;
  }
}
