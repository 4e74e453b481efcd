import { expect, it } from 'vitest';
import { audit } from '../../src/authoring/audit/audit.ts';
import { auditFaults } from '../../src/authoring/audit/faults.ts';
import { OutcomeStore } from '../../src/authoring/audit/runs/outcome-store.ts';
import { labNumbers, readLab } from '../../src/course/catalogue.ts';

it.each(labNumbers())('the reference of Lab %i passes all checks without a warning', async (number) => {
  const lab = readLab(number);
  const includes = ({ kind }) => kind === 'reference';
  const audited = await audit(lab, 60, { isQuick: true, includes, store: new OutcomeStore(lab) });
  expect(audited.map(({ points, outcomes }) => [points, outcomes.size])).toEqual([
    [100, lab.expected.length],
  ]);
  expect(auditFaults(audited, 60)).toEqual([]);
});
