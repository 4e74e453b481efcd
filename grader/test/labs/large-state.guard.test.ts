import { expect, it } from 'vitest';
import { implementations } from '../../src/authoring/audit/runs/implementations.ts';
import { bundled, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { readLab } from '../../src/course/catalogue.ts';

it('passes a replica that sends a new one its log, a piece for each acknowledgment', async () => {
  const lab = readLab(5);
  const { name, files } = implementations(lab).find((one) => one.name === 'never-forgets');
  const checks = lab.expected.filter(({ id }) => id === 'rc-large-state');
  const entry = { checks, bundles: await bundled(lab, name, files) };
  const [{ outcomes }] = await judgeMany(lab, [entry], { skipsExplaining: true });
  expect(outcomes.get('rc-large-state').verdict).toBe('pass');
});
