import fc from 'fast-check';
import { expect, it } from 'vitest';
import { drawQuestions } from '../../src/term/exam/questions.ts';
import { SeededRandom } from '../../src/term/exam/seeded-random.ts';

const path = 'node.ts';
const files = [{ path, text: Array.from({ length: 40 }, (_, i) => `right(${i + 1});`).join('\n') }];
const bugAt = (line, after) => ({
  change: { path, line, before: `right(${line});`, after },
  check: 'a',
  why: 'it is wrong',
  trace: { steps: [] },
});

it('shows the line of each question, but never the original of a planted bug', () => {
  const lines = fc.uniqueArray(fc.integer({ min: 1, max: 40 }), { minLength: 3, maxLength: 3 });
  fc.assert(
    fc.property(lines, fc.nat(), ([a, b, c], seed) => {
      const bugs = [bugAt(a, 'first();'), bugAt(b, 'second();'), bugAt(c, '')];
      const material = { files, bugs, checks: [], predictions: [], theory: [] };
      const questions = drawQuestions(material, new Set(), new SeededRandom(seed));
      expect(questions).toHaveLength(3);
      for (const { snippet, change } of questions) {
        expect(snippet.text.split('\n')[change.line - snippet.line]).toBe(change.after || change.before);
        for (const line of [a, b]) expect(snippet.text).not.toContain(`right(${line});`);
      }
    }),
    { seed: 1 },
  );
});

it('takes the key to a failed check from its explanation', () => {
  const place = { path, line: 7, column: 1, fn: 'Node.onStart' };
  const failure = {
    kind: 'expectation',
    message: 'the leader',
    expected: '2',
    received: '1',
    lastCall: place,
    counterexample: [],
  };
  const checks = [{ id: 'a', title: 'Elects', verdict: 'fail', failure }];
  const material = { lab: { id: 'lab9' }, files, bugs: [], checks, predictions: [], theory: [] };
  expect(drawQuestions(material, new Set(), new SeededRandom(0))).toMatchObject([
    { good: ['The leader: expected 2, was 1.'], snippet: { marked: 7 } },
  ]);
});
