import { cpSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { scratchFolder } from '../../scratch-folder.ts';
import { copySolution, replaceIn, runForResult, solutionOf } from '../submissions.ts';

const scratch = scratchFolder();

it('searches again for a violation whose saved run passes', async () => {
  const home = mkdtempSync(join(scratch, 'home-'));
  const lab4 = (...args: string[]) => runForResult(home, 'lab4', ...args);
  const unsafe = copySolution(scratch, 4);
  replaceIn(unsafe, 'proposer.ts', 'val = promise.vval;', '');
  const first = await lab4('--check', '--impl', unsafe, '--only', 'pn-agreement');
  expect(first.result.limit).toMatchObject({ check: 'pn-agreement', guarantee: 'agreement' });

  // Without time for the adversary the run passes, as it may after an unrelated edit.
  const file = join(home, '.lab', 'lab4-pn-agreement.json');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/"stableAt": ?\d+/g, '"stableAt": 0'));
  const { result, exitCode } = await lab4('--replay', 'pn-agreement', '--impl', unsafe);
  expect(result.extra).toMatchObject({
    searched: ['pn-agreement'],
    failures: [{ failure: { guarantee: { id: 'agreement' } } }],
  });
  expect(exitCode).toBe(1);

  cpSync(solutionOf(4), unsafe, { recursive: true });
  const fixed = await lab4('--check', '--impl', unsafe, '--only', 'pn-agreement');
  expect(fixed.result.extra).toMatchObject({ searched: ['pn-agreement'], failures: [] });
  expect(readdirSync(join(home, '.lab'))).toEqual(['last-checks']);
});
