import { expect, it } from 'vitest';
import { implementations } from '../../src/authoring/audit/runs/implementations.ts';
import { readDesigns } from '../../src/authoring/lab/designs.ts';
import { readMutants } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { auditLab } from './audit-lab.ts';
import { hitRates } from './hit-rates.ts';

auditLab(6, ['half-is-a-majority']);

const lab = readLab(6);

it('shows the harm of two rare bugs in random runs, for 19 of 20 seeds', async () => {
  const names = ['counts-earlier-terms', 'vote-only-in-memory'];
  const bugs = implementations(lab).filter(({ name }) => names.includes(name));
  const rates = await hitRates(lab, bugs, 20);
  expect(rates).toHaveLength(2);
  for (const { name, hits } of rates) expect(hits.length, name).toBeGreaterThanOrEqual(19);
});

it('has at least 15 bugs from public reports', () => {
  const reports = [...readMutants(lab), ...readDesigns(lab)].flatMap(({ reported }) => reported ?? []);
  expect(new Set(reports).size).toBeGreaterThanOrEqual(15);
});
