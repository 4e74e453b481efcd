import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { courseRoot, toolRoot } from 'harness/runtime';
import { UsageError } from '../../../usage-error.ts';

export interface BenchOptions {
  readonly students: number | undefined;
  /** Another checkout, with its packages installed. */
  readonly against: string | undefined;
  readonly labs: readonly number[] | undefined;
  readonly only: string | undefined;
  readonly seeds: number | undefined;
  readonly budget: number | undefined;
}

/** `npm run bench`. Returns the exit code. */
export function benchCommand(what: string, options: BenchOptions): Promise<number> {
  const program = join(toolRoot(), 'dist', 'bench.cjs');
  if (!existsSync(program) || courseRoot() !== toolRoot())
    throw new UsageError(
      `\`bench\` measures the tool itself. Run it in a checkout of the tool's repository:  npm run bench -- ${what}`,
    );
  return createRequire(import.meta.url)(program).runBench(what, options);
}
