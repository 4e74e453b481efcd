import { expect, it } from 'vitest';
import { implementations } from '../../src/authoring/audit/runs/implementations.ts';
import { bundled, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { reportOutcome } from '../../src/judging/load/locate.ts';
import { score } from '../../src/judging/points/score.ts';

it.each([
  [5, 'refuses-reconfiguration', 'rc-refused', 'rc-works'],
  [6, 'candidate-forgets-compacted-term', 'sn-bounded', 'sn-install'],
])('Lab %i: %s earns nothing for %s, because %s fails', async (number, name, passing, gate) => {
  const lab = readLab(number);
  const { files } = implementations(lab).find((one) => one.name === name);
  const declared = [passing, gate];
  const checks = lab.expected.filter(({ id }) => declared.includes(id));
  const entry = { checks, bundles: await bundled(lab, name, files) };
  const [{ outcomes }] = await judgeMany(lab, [entry], { skipsExplaining: true });
  expect(declared.map((id) => outcomes.get(id).verdict)).toEqual(['pass', 'fail']);
  const findings = { declared, outcomes: [...outcomes.values()].map((one) => reportOutcome(one)) };
  const { points, limit } = score(lab, checks, findings, { passAbove: 60, safetyLimit: true });
  expect([points, limit]).toEqual([0, undefined]);
});
