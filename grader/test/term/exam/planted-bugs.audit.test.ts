import { bundleSubmission, runChecks } from 'harness/runtime';
import { describe, expect, it } from 'vitest';
import { implementations } from '../../../src/authoring/audit/runs/implementations.ts';
import { readLab } from '../../../src/course/catalogue.ts';
import { aboutPlants } from '../../../src/feedback/questions/about-code.ts';
import { createJob, supervision } from '../../../src/judging/job.ts';
import { plantBugs, scopeOf, withChange } from '../../../src/judging/planted-bugs.ts';

describe.each([3, 4, 5, 6])('in Lab %d', (number) => {
  const lab = readLab(number);

  async function losesPoints(files, id) {
    const { code } = await bundleSubmission(files, lab.manifest.exports);
    const job = createJob(lab, 'simulated', code, { ids: [id], skipsExplaining: true });
    const [{ verdict, wrongSteps = [] }] = (await runChecks(job, supervision())).outcomes;
    return verdict === 'fail' || wrongSteps.length > 0;
  }

  it.each(implementations(lab).filter(({ kind }) => kind === 'variant'))(
    '8 lines can be changed or removed in $name, each costs points, and none is in the bank',
    async ({ files }) => {
      const wanted = {
        ...scopeOf(lab, () => true),
        seed: 1,
        changes: 8,
        removals: 5,
        predictions: 0,
        avoid: [],
      };
      const { bugs } = await plantBugs(lab, files, wanted);
      const lines = aboutPlants({ bugs, predictions: [] }, { lab, files }).map(({ subject }) => subject);
      expect(new Set(lines).size).toBeGreaterThanOrEqual(8);
      expect(bugs.map(({ change }) => change.path)).not.toContain('bank.ts');
      for (const {
        change,
        harm: { check },
      } of bugs)
        expect(await losesPoints(withChange(files, change), check), change.after).toBe(true);
    },
  );
});
