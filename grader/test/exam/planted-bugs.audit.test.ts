import { bundleSubmission, runChecks } from 'harness/runtime';
import { describe, expect, it } from 'vitest';
import { implementations } from '../../src/authoring/audit/implementations.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { createJob, supervision } from '../../src/judging/job.ts';
import { plantBugs, withChange } from '../../src/judging/planted-bugs.ts';

describe.each([3, 4, 5, 6])('in Lab %d', (number) => {
  const lab = readLab(number);
  const checks = lab.expected.filter(({ hidden, points }) => !hidden && points > 0).map(({ id }) => id);

  async function verdictOf(files, id) {
    const { code } = await bundleSubmission(files, lab.manifest.exports);
    const job = createJob(lab, 'simulated', code, { ids: [id], skipsExplaining: true });
    return (await runChecks(job, supervision())).outcomes[0].verdict;
  }

  it.each(implementations(lab).filter(({ kind }) => kind === 'variant'))(
    '8 bugs can be planted in $name, and each fails its check',
    async ({ files }) => {
      const bugs = await plantBugs(lab, files, { checks, seed: 1, changes: 8, removals: 2, avoid: [] });
      expect(
        new Set(bugs.filter(({ change }) => change.after !== '').map(({ change }) => change.before)).size,
      ).toBe(8);
      for (const { change, check } of bugs)
        expect(await verdictOf(withChange(files, change), check), change.after).toBe('fail');
    },
  );
});
