import { join } from 'node:path';
import { build } from 'esbuild';
import { execa } from 'execa';
import { toolRoot } from 'harness/runtime';
import { withScratch } from '../src/files/scratch.ts';
import { UsageError } from '../src/usage-error.ts';

const PROGRAM = 'harness/test/explore/bench.program.ts';

/**
 * `npm run bench -- explore`: compares the explorer with a naive search on Paxos models of known size, on one
 * core. The models belong to the explorer's tests, which assert the number of worlds. The program is bundled
 * like the judge.
 */
export async function benchExplore(): Promise<number> {
  return withScratch('bench', async (folder) => {
    const outfile = join(folder, 'bench.mjs');
    await build({
      absWorkingDir: toolRoot(),
      entryPoints: [PROGRAM],
      outfile,
      bundle: true,
      platform: 'node',
      format: 'esm',
      target: 'node20.19',
      logLevel: 'silent',
    }).catch(() => {
      throw new UsageError(`The benchmark needs ${PROGRAM}, which is not in this repository.`);
    });
    await execa(process.execPath, ['--max-old-space-size=8192', outfile], { stdio: 'inherit' });
    return 0;
  });
}
