import { expect, it } from 'vitest';
import { audit } from '../../src/authoring/audit/audit.ts';
import { auditFaults } from '../../src/authoring/audit/faults.ts';
import { implementations } from '../../src/authoring/audit/implementations.ts';
import { labNumbers, readLab } from '../../src/course/catalogue.ts';

/** `npm run test:full` tries all mutants, with all runs. */
const MUTANTS = 3;
const MAX_RUNS = 20;

it.concurrent.each(labNumbers())(
  'Lab %i: the reference passes, and a sample of mutants fails',
  async (number) => {
    const lab = readLab(number);
    const mutants = implementations(lab).filter(({ kind }) => kind === 'mutant');
    const distance = Math.floor(mutants.length / MUTANTS);
    const sample = new Set(mutants.filter((_, i) => i % distance === 0).map(({ name }) => name));
    const audited = await audit(lab, 60, {
      stopsWhenCaught: true,
      includes: ({ name }) => sample.has(name),
      maxRuns: MAX_RUNS,
    });
    expect(audited.length).toBe(sample.size + 1);
    expect(auditFaults(audited, 60)).toEqual([]);
  },
);
