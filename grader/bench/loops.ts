import { join } from 'node:path';
import { execa } from 'execa';
import { toolRoot } from 'harness/runtime';
import { applyMutant, type Mutant } from '../src/authoring/lab/mutants.ts';
import { readLab } from '../src/course/catalogue.ts';
import { withScratch } from '../src/files/scratch.ts';
import { ENDLESS_LOOPS } from './endless-loops.ts';

/** `npm run bench -- loops`: the time of `lab4 --check` with each endless loop, in turns with the reference. */
export async function benchLoops(): Promise<number> {
  for (const [i, loop] of ENDLESS_LOOPS.entries()) {
    const reference = { ...loop, edits: [] };
    // The first start builds the lab.
    if (i === 0) await timeCheck(reference, 0);
    const referenceMs = await timeCheck(reference, 0);
    const ratio = (await timeCheck(loop, 1)) / referenceMs;
    console.log(
      `${loop.name.padEnd(16)} ${ratio.toFixed(2)} × the reference (${Math.round(referenceMs)} ms)`,
    );
  }
  return 0;
}

async function timeCheck(mutant: Mutant, expectedExitCode: number): Promise<number> {
  return withScratch('bench', async (cwd) => {
    applyMutant(readLab(4), mutant, join(cwd, 'impl'));
    const args = [join(toolRoot(), 'grader/bin/run.mjs'), 'lab4', '--check', '--impl', 'impl'];
    const { exitCode, stderr, durationMs } = await execa(process.execPath, args, { cwd, reject: false });
    if (exitCode !== expectedExitCode) throw new Error(`${mutant.name}: exit code ${exitCode}\n${stderr}`);
    return durationMs;
  });
}
