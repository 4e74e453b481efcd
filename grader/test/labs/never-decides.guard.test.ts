import { expect, it } from 'vitest';
import { implementations } from '../../src/authoring/audit/runs/implementations.ts';
import { bundled, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { readLab } from '../../src/course/catalogue.ts';

it('soon ends the search for a decision of nodes that never decide', async () => {
  const lab = readLab(4);
  const [reference] = implementations(lab);
  const files = reference.files.map((file) => ({
    ...file,
    text: file.text.replaceAll("'decide'", "'done'"),
  }));
  const checks = lab.expected.filter(({ id }) => id === 'ex-node-leaders');
  const entry = { checks, bundles: await bundled(lab, 'never-decides', files) };
  const [{ outcomes }] = await judgeMany(lab, [entry], { skipsExplaining: true });
  expect(outcomes.get('ex-node-leaders')).toMatchObject({ verdict: 'inconclusive', worlds: 100_000 });
});
