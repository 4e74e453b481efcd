import { expect, it } from 'vitest';
import { judgeTexts } from './judge-texts.ts';

const COMPARISONS = [
  ['equal', 'toBe(6)', '6'],
  ['not', 'not.toBe(5)', 'not 5'],
  ['more', 'toBeGreaterThan(6)', 'more than 6'],
  ['least', 'toBeGreaterThanOrEqual(6)', 'at least 6'],
  ['less', 'toBeLessThan(4)', 'less than 4'],
  ['most', 'toBeLessThanOrEqual(4)', 'at most 4'],
];

// These come from private parts of Chai and Vitest, and would be lost without an error.
it('a failed comparison has its note, its relation and both values', async () => {
  const checks = COMPARISONS.map(
    ([id, call]) => `labTest('${id}', () => { expect(5, 'the count').${call}; });`,
  );
  const { outcome } = await judgeTexts(
    'export class Subject {}',
    `import { expect, labTest } from 'harness/author';\n${checks.join('\n')}`,
  );
  for (const [id, , expected] of COMPARISONS)
    expect(outcome(id)?.failure, id).toMatchObject({ message: 'the count', expected, received: '5' });
});
