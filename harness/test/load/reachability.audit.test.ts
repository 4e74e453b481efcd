import { join } from 'node:path';
import { build } from 'esbuild';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import * as z from 'zod';

const Report = z.object({
  functions: z.number(),
  calls: z.number(),
  promises: z.array(z.string()),
  evaluators: z.array(z.string()),
});

it('no function that a submission can reach returns a promise or evaluates text', async () => {
  const { outputFiles } = await build({
    entryPoints: [join(import.meta.dirname, 'reachability.program.ts')],
    bundle: true,
    write: false,
    format: 'esm',
    platform: 'node',
  });
  const input = outputFiles[0]?.text ?? '';
  const { stdout } = await execa(process.execPath, ['--input-type=module', '-'], { input });
  const found = Report.parse(JSON.parse(stdout));
  expect(found.promises.sort()).toEqual([
    'planted.Compartment.prototype.import',
    'planted.Compartment.prototype.load',
    'planted.promise',
  ]);
  expect(found.evaluators).toEqual(['planted.evaluator']);
  // JavaScript itself has about 500 functions.
  expect(found.functions).toBeGreaterThan(400);
  expect(found.calls).toBeGreaterThan(40_000);
});
