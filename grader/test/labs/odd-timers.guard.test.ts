import { expect, it } from 'vitest';
import { luckyCatches } from '../../src/authoring/audit/changes/vary.ts';
import { implementations } from '../../src/authoring/audit/runs/implementations.ts';
import { readLab } from '../../src/course/catalogue.ts';

it('limits unsafe code whose timers are shorter or longer than the handout allows', async () => {
  const lab = readLab(6);
  const bugs = implementations(lab).filter(({ name }) => name === 'half-is-a-majority');
  expect(bugs).toHaveLength(1);
  const misses = [];
  for await (const miss of luckyCatches(lab, bugs, 0, 1)) misses.push(miss);
  expect(misses).toEqual([]);
});
