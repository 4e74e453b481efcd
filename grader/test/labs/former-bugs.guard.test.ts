import { expect, it } from 'vitest';
import { bundled, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { readBlindBugs } from '../../src/authoring/lab/blind-bugs.ts';
import { readLab } from '../../src/course/catalogue.ts';

it.each([
  ['new-round-counts-votes-of-old-replicas', 'rc-changes'],
  ['state-is-sent-before-sync', 'rc-large-state'],
])('shows the former bug %s of Lab 5 in the public runs of %s', async (name, id) => {
  const lab = readLab(5);
  const { files } = readBlindBugs(lab).find((bug) => bug.name === name);
  const checks = lab.expected.filter((check) => check.id === id);
  const entry = { checks, bundles: await bundled(lab, name, files) };
  const [{ outcomes }] = await judgeMany(lab, [entry], { skipsExplaining: true, defersSearch: true });
  expect(outcomes.get(id).failure?.guarantee).toBeDefined();
});
