import { describe, expect, it } from 'vitest';
import { implementations } from '../../../src/authoring/audit/runs/implementations.ts';
import { bundled, judgeMany } from '../../../src/authoring/audit/runs/judge-many.ts';
import { readLab } from '../../../src/course/catalogue.ts';
import { aboutPlants } from '../../../src/feedback/questions/about-code.ts';
import { plantBugs, scopeOf, withChange } from '../../../src/feedback/questions/planted-bugs.ts';
import { KINDS } from '../../../src/feedback/questions/question.ts';
import { readOral } from '../../../src/term/exam/lab-questions.ts';
import { planExam } from '../../../src/term/exam/plan.ts';
import { aboutTheory, drawQuestions, WANTED } from '../../../src/term/exam/questions.ts';

describe.each([3, 4, 5, 6, 7])('in Lab %d', (number) => {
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
    '$name fills an exam with each kind about its code, each change costs points, and none is in the bank',
    async ({ files }) => {
      const wanted = { ...scopeOf(lab, () => true), ...WANTED, seed: 1, avoid: [] };
      const { bugs, predictions } = await plantBugs(lab, files, wanted);
      const pool = [
        ...aboutPlants({ bugs, predictions }, { lab, files }),
        ...readOral(lab).theory.map(aboutTheory),
      ];
      const drawn = drawQuestions(pool, { taken: new Set() }).map((question) => ({ lab: '', question }));
      const kinds = planExam(drawn, 15).map(({ question }) => question.kind);
      expect(kinds).toEqual(expect.arrayContaining(['predict', 'planted-bug', 'needed-line']));
      const minutesLeft = kinds.reduce((left, kind) => left - KINDS[kind].minutes, 15);
      expect(minutesLeft).toBeLessThan(KINDS.theory.minutes);
      expect(bugs.map(({ change }) => change.path)).not.toContain('bank.ts');
      expect(await findHarmless(files, bugs)).toEqual([]);
    },
  );
});

it('finds a new bug for a quiz that has asked about the first ones', async () => {
  const lab = readLab(6);
  const { files } = implementations(lab).find(({ name }) => name === 'ticks-and-deadlines');
  const wanted = { ...scopeOf(lab, () => true), changes: 1, removals: 0, predictions: 0, seed: 1 };
  const linesOf = async (avoid) =>
    (await plantBugs(lab, files, { ...wanted, avoid })).bugs.map(({ change }) => change.before);
  const asked = await linesOf([]);
  expect(asked).not.toEqual([]);
  expect((await linesOf(asked)).filter((line) => !asked.includes(line))).not.toEqual([]);
});
