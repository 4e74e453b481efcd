import fc from 'fast-check';
import { expect, it } from 'vitest';
import { withChange } from '../../../../src/feedback/questions/planted-bugs.ts';
import { compare, retry } from '../../../../src/term/exam/repair/comparison.ts';
import { isSameCode, judgeRepair } from '../../../../src/term/exam/room/repair.ts';
import { submission } from '../term.ts';

const passed = (requirement) => ({ verdict: 'pass', wrongSteps: requirement && [{ requirement }] });
const failed = { verdict: 'fail' };
const open = { verdict: 'inconclusive' };
const compared = (versions, batchSize = 1) =>
  compare(Object.keys(versions.repaired), ['4.1'], async (version, ids) =>
    ids.slice(0, batchSize).flatMap((id) => (versions[version][id] ? { id, ...versions[version][id] } : [])),
  );

it.each([
  [[passed(), passed('4.1')], [], { type: 'as-good' }],
  [[passed(), passed('4.7')], [passed(), passed()], { type: 'worse', check: '1', requirement: '4.7' }],
  [[open, failed], [passed(), passed()], { type: 'worse', check: '1' }],
  [[{ ...failed, failure: { guarantee: { kind: 'safety' } } }], [failed], { type: 'worse', check: '0' }],
  [[open], [passed()], { type: 'unknown' }],
  [[failed], [open], { type: 'unknown' }],
  [[passed(), undefined], [], { type: 'unknown' }],
])('compares %j with %j', async (repaired, unchanged, expected) => {
  expect(await compared({ repaired, unchanged })).toEqual(expected);
});

it.each([
  [passed('4.1'), failed, 'as-good'],
  [failed, failed, 'worse'],
  [passed('4.7'), failed, 'worse'],
  [passed(), passed(), 'not-reproduced'],
  [open, failed, 'unknown'],
  [passed(), open, 'unknown'],
])('a failed check that gives %j with a repair, and %j without, is %s', async (repaired, unchanged, type) => {
  const run = async (version) => [{ repaired, unchanged }[version]];
  expect(await retry({ id: 'a', requirement: '4.7' }, run)).toMatchObject({ type });
});

it('does not take the original line for the repair of an own bug', async () => {
  const repair = { files: submission(), unchanged: submission(), question: { kind: 'failed-check' } };
  expect((await judgeRepair('none', repair)).isRight).toBe(false);
});

it('blames a repair for a new failure, and for none of the unchanged code', async () => {
  const outcomes = fc.array(fc.constantFrom(passed(), passed('4.1'), passed('4.7'), failed));
  await fc.assert(
    fc.asyncProperty(outcomes, outcomes, fc.integer({ min: 1, max: 20 }), async (before, after, size) => {
      const unchanged = [...before, passed(), ...after];
      expect(await compared({ repaired: unchanged, unchanged }, size)).toEqual({ type: 'as-good' });
      expect(await compared({ repaired: [...before, failed, ...after], unchanged }, size)).toEqual({
        type: 'worse',
        check: String(before.length),
      });
    }),
    { seed: 1 },
  );
});

it('accepts each original line of a solution without a run, also with other spacing', async () => {
  for (const { path, text } of submission()) {
    const unchanged = [{ path, text: text.replaceAll('\n', '\r\n') }];
    for (const [i, before] of text.split('\n').entries()) {
      const planted = withChange(unchanged, { path, line: i + 1, before, after: 'bug();' });
      expect(isSameCode(planted, unchanged)).toBe(false);
      const after = `\t${before.trim().replace(/^([^'`/]*) (=|<|>|===) /, '$1$2')} `;
      const files = withChange(planted, { path, line: i + 1, before: 'bug();', after });
      expect(
        (await judgeRepair('none', { files, unchanged, question: { kind: 'planted-bug' } })).isRight,
      ).toBe(true);
    }
  }
});

it.each([
  ['n / 2 + 1; // most', 'n/2+1; // most', true],
  ['a.clear(); // reset', 'a.clear();', true],
  ["put('a//b')", "put('a//c')", false],
  ["put('a b')", "put('ab')", false],
  ['split(/ /)', 'split(/  /)', false],
  ['return x', 'returnx', false],
  ['a + ++b', 'a++ + b', false],
  ['a >= b', 'a > = b', false],
])('%s is the same as %s: %s', (a, b, isSame) => {
  expect(isSameCode([{ text: a }], [{ text: b }])).toBe(isSame);
});
