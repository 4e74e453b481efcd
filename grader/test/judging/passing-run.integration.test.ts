import { join } from 'node:path';
import { expect, it } from 'vitest';
import { privateFolder, readLab } from '../../src/course/catalogue.ts';
import { checkSubmission } from '../../src/judging/check-submission.ts';
import { recordPassingRun } from '../../src/judging/explain/passing-run.ts';
import { course2020 } from '../gradebook/records.ts';

function checked(ids: string[], seed?: number) {
  const lab = readLab(3);
  return checkSubmission(lab, course2020, join(privateFolder(lab), 'solution'), {
    type: 'own-tests',
    ids,
    seed,
  });
}

it('records all steps and states of a simulated run that passes, which its seed decides', async () => {
  const run = await recordPassingRun(await checked(['highest-leads', 'ln-agreement']));
  expect(run.check.id).toBe('ln-agreement');
  expect(run.trace.steps.length).toBeGreaterThan(25);
  expect(run.trace.steps).toHaveLength(run.trace.length);
  expect(run.states.steps[1]).toHaveLength(run.trace.nodes.length);
  const other = await recordPassingRun(await checked(['ln-agreement'], 77));
  expect(other.trace).not.toEqual(run.trace);
});

it('finds no run in a check of direct calls', async () => {
  const direct = await checked(['highest-leads']);
  expect(direct.result.checks.find(({ id }) => id === 'highest-leads').verdict).toBe('pass');
  expect(await recordPassingRun(direct)).toBeUndefined();
});
