import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ENDLESS_LOOPS, LOOP_MARK } from '../../../bench/endless-loops.ts';
import { applyMutant } from '../../../src/authoring/lab/mutants.ts';
import { readLab } from '../../../src/course/catalogue.ts';
import { runCommand } from '../../run-command.ts';
import { scratchFolder } from '../../scratch-folder.ts';

it.each(ENDLESS_LOOPS)('reports the line of an endless loop: $name', async (loop) => {
  const home = scratchFolder();
  applyMutant(readLab(4), loop, join(home, 'impl'));
  const lines = readFileSync(join(home, 'impl', loop.file), 'utf8').split('\n');
  const line = lines.findIndex((text) => text.endsWith(LOOP_MARK)) + 1;
  const { stdout } = await runCommand(home, 'lab4', '--check', '--impl', 'impl', '--only', 'crash', '--json');
  const failed = JSON.parse(stdout).checks.filter(({ failure }) => failure !== undefined);
  // In the model checker and in the simulator.
  expect(failed.map(({ id }) => id)).toContain('ex-node-crash');
  expect(failed.some(({ id }) => !id.startsWith('ex-'))).toBe(true);
  for (const check of failed)
    expect(check).toMatchObject({ verdict: 'fail', failure: { place: { path: loop.file, line } } });
});
