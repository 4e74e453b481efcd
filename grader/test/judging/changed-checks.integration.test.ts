import { bundleSubmission, runChecks } from 'harness/runtime';
import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { repeat, repeatOnce, trySaved, verdictOn } from '../../src/judging/judge/extra-runs.ts';
import { createJob, supervision } from '../../src/judging/judge/job.ts';
import { SavedFailures } from '../../src/judging/result/saved-failures.ts';
import { scratchFolder } from '../scratch-folder.ts';

const manifest = { seed: 1, exports: { echo: 'echo.ts' }, parts: [{ id: 'all' }] };
const bundles = {};
beforeAll(async () => {
  for (const [name, value] of Object.entries({ wrong: 'Math.abs(x)', right: 'x' })) {
    const files = [{ path: 'echo.ts', text: `export const echo = (x: number) => ${value};` }];
    bundles[name] = (await bundleSubmission(files, manifest.exports)).code;
  }
});

let home: string;
beforeEach(() => {
  home = scratchFolder();
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(home);
  return () => cwd.mockRestore();
});

function jobOf(body: string, solution = 'wrong') {
  const code = `const { checksOf, expect, fc, property, series } = require('harness/author');
    const echoes = (x) => (student) => { expect(student.echo(x)).toBe(x); };
    checksOf('all')('echoes', { title: 'Echoes', points: 100 }, ${body});`;
  const checks = [{ name: 'echo.check.ts', code }];
  return createJob({ manifest, checks }, 'simulated', bundles[solution], { ids: ['echoes'] });
}

const stories = (values: number[], solution?: string) => jobOf(`series([${values}].map(echoes))`, solution);

async function savedBy(job) {
  const { replay, seed } = (await runChecks(job, supervision())).outcomes[0].failure;
  const memory = new SavedFailures('lab1', home, job);
  memory.save('echoes', false, { kind: 'expectation', message: '', counterexample: [], replay, seed });
  return memory.find('echoes');
}

it.each([
  ['--replay', async (job, saved) => (await repeat(job, supervision(), saved)).outcomes[0]],
  ['--debug', async (job, saved) => (await repeatOnce(job, supervision(), saved, 'property')).outcomes[0]],
  ['--watch', (job, saved) => verdictOn(job, supervision(), saved)],
])('%s finds a bug whose story has moved', async (_, play) => {
  const saved = await savedBy(stories([1, -1]));
  expect(await play(stories([0, 1, -1]), saved)).toMatchObject({ verdict: 'fail', isOutdated: true });
});

it('plays only the saved run while the checks are the same, unless the failure does not name them', async () => {
  const saved = await savedBy(stories([1, -1]));
  const fixed = stories([1, -1], 'right');
  const same = await verdictOn(fixed, supervision(), saved);
  expect([same.verdict, same.isOutdated]).toEqual(['pass', undefined]);
  const unnamed = await verdictOn(fixed, supervision(), { ...saved, checksVersion: undefined });
  expect(unnamed).toMatchObject({ verdict: 'pass', isOutdated: true });
});

it('runs a changed check with the saved seed in a plain --check', async () => {
  const job = jobOf('property([fc.integer()], (student, x) => echoes(x)(student), { runs: 1 })');
  // This value passes, so only the one that the seed draws can fail.
  const replay = { values: [0], lost: [], stopAtViolation: false };
  const seeds = Array.from({ length: 20 }, (_, i) => (i + 1) * 100_000_007);
  const { seed } = (await runChecks({ ...job, seeds }, supervision())).outcomes[0].failure;
  const saved = { check: 'echoes', checksVersion: 'other', failure: { replay, seed } };
  const { outcomes } = await trySaved(job, supervision(), [saved]);
  expect(outcomes).toMatchObject([{ outcome: { verdict: 'fail', failure: { seed } } }]);
});
