import { expect, it } from 'vitest';
import { bundled, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { readReference } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';

it.each([
  ['changes-notified', 1, 'suspect(2)'],
  ['changes-notified', 0, 'suspect(1)'],
  ['changes-notified', -1, 'suspect(2)'],
  ['no-change-no-call', 2, 'suspect(3)'],
])('%s ends with the call that does not announce %i', async (id, lost, wrongCall) => {
  const lab = readLab(3);
  const files = readReference(lab).map((file) => ({
    ...file,
    text: file.text.replace('observer.onTrust(', `if (leader !== ${lost}) $&`),
  }));
  const checks = lab.expected.filter((check) => check.id === id);
  const [{ outcomes }] = await judgeMany(lab, [{ bundles: await bundled(lab, id, files), checks }], {}, 1);
  const { failure } = outcomes.get(id);
  expect(failure.message).toMatch(/notifi/);
  expect(failure.counterexample.at(-1)).toContain(wrongCall);
});
