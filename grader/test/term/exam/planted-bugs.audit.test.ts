import { describe, expect, it } from 'vitest';
import { implementations } from '../../../src/authoring/audit/runs/implementations.ts';
import { bundled, judgeMany } from '../../../src/authoring/audit/runs/judge-many.ts';
import { readLab } from '../../../src/course/catalogue.ts';
import { aboutPlants } from '../../../src/feedback/questions/about-code.ts';
import { plantBugs, scopeOf, withChange } from '../../../src/judging/planted-bugs.ts';

describe.each([3, 4, 5, 6])('in Lab %d', (number) => {
  const lab = readLab(number);

  /** The changes that lose no points in the check that should show their harm. */
  async function findHarmless(files, bugs) {
    const entries = [];
    for (const { change, harm } of bugs) {
      const bundles = await bundled(lab, change.after, withChange(files, change));
      entries.push({ change, harm, bundles, checks: lab.expected.filter(({ id }) => id === harm.check) });
    }
    const judged = await judgeMany(lab, entries, { skipsExplaining: true, defersSearch: true }, 1);
    return judged.flatMap(({ change, harm, outcomes }) => {
      const { verdict, wrongSteps = [] } = outcomes.get(harm.check);
      return verdict === 'fail' || wrongSteps.length > 0 ? [] : change;
    });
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
      expect(await findHarmless(files, bugs)).toEqual([]);
    },
  );
});
