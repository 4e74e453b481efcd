/** The laws that keep a term with its own course, rules and checks. */
import '../mocks.ts';
import fc from 'fast-check';
import { afterAll, expect, vi } from 'vitest';
import { editions } from '../editions.ts';
import { lawsAbout } from './law.ts';
import { allGrades, type Play, played } from './play.ts';
import { terms } from './terms.ts';

const checkout = vi.hoisted(() => ({ id: 'first' }));
vi.mock(import('../../../src/term/gradebook/folder/course-id.ts'), async (original) => ({
  ...(await original()),
  readCourseId: () => checkout.id,
}));

afterAll(() => {
  vi.useRealTimers();
});

const VISITORS = ['another course', 'a later term'];
const law = lawsAbout(terms, 3, []);
const labOf = ({ term }: Play) => ['--lab', term.labs[0].slice(3)];
const resultsOf = ({ office }: Play) =>
  Object.entries(office.files()).filter(([path]) => /^(results|releases)/.test(path));

law(
  'another course or a later term collects nothing, and changes no grade',
  fc.constantFrom(...VISITORS),
  async (term, visitor, reach) => {
    checkout.id = 'first';
    await played({ ...term, hasRulesInCheckout: true }, async (play) => {
      const [grades, files] = [allGrades(play), play.office.files()];
      const refused = [
        ['deadline', '--yes'],
        ['collect', ...labOf(play), '--org', 'course'],
      ];
      if (visitor === 'a later term') editions.course = editions.course.replaceAll('2020-', '2024-');
      else {
        checkout.id = 'second';
        editions.course = editions.course.replaceAll('2020-', '2016-');
        refused.push(['grade', 'batch'], ['grade', 'seeds'], ['release', ...labOf(play), '--by', 'ta']);
      }
      for (const args of refused) {
        const { exitCode, printed } = await play.office.run(...args);
        expect([exitCode, printed], args.join(' ')).toEqual([2, expect.stringContaining('start a new term')]);
      }
      expect(play.office.files()).toEqual(files);
      await play.office.run('report');
      expect(allGrades(play)).toEqual(grades);
      reach(visitor);
    });
  },
  VISITORS,
  fc.sample(terms, { numRuns: VISITORS.length, seed: 1 }).map((term, i) => [term, VISITORS[i]]),
);

law(
  'replaced checks come back only if a person agrees',
  fc.constant(undefined),
  async (term, _, reach) => {
    checkout.id = 'first';
    await played(term, async (play) => {
      const { office } = play;
      const [lab] = term.labs;
      const batch = () => office.run('grade', 'batch', ...labOf(play));
      const shard = `${office.home}/shard`;
      await office.run('grade', 'batch', ...labOf(play), '--out', shard);
      if (!resultsOf(play).some(([path]) => path.startsWith(`results/${lab}`))) return;
      editions.checks[lab]++;
      await batch();
      await office.run('report');
      const [grades, results] = [allGrades(play), resultsOf(play)];

      editions.checks[lab]--;
      await office.run('report');
      expect(allGrades(play), 'the grades in a checkout without the fix').toEqual(grades);
      const unanswered = [
        batch,
        () => office.run('grade', 'merge', shard),
        () =>
          office.atTerminal(() => office.run('deadline', ...labOf(play), '--yes', '--by', 'ta'), {
            isAnswering: true,
          }),
      ];
      for (const run of unanswered) {
        const { exitCode, printed } = await run();
        expect([exitCode, printed]).toEqual([2, expect.stringContaining('have been replaced')]);
        expect(resultsOf(play)).toEqual(results);
      }

      await office.atTerminal(batch, { isAnswering: true });
      expect(resultsOf(play)).not.toEqual(results);
      expect((await batch()).printed).not.toContain('have been replaced');
      reach('went back');
    });
  },
  ['went back'],
);
