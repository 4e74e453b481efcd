import { expect, it } from 'vitest';
import { chainOfSites } from '../../src/judging/result/site-chain.ts';

const text = `function fail() {
  throw new Error();
}
function start(n) {
  const size = n * 2;
  if (size > 9)
    return { a: fail(), close() {} };
}`;
const outline = [
  { path: 'a.ts', name: 'fail', line: 1, column: 10, endLine: 3 },
  { path: 'a.ts', name: 'start', line: 4, column: 10, endLine: 8 },
  { path: 'a.ts', name: 'close', line: 7, column: 25, endLine: 7 },
];

it("quotes one place: the student's function that decided to throw", () => {
  const at = (line, path = 'a.ts') => ({ path, line, column: 17 });
  const sites = [
    { text: 'which is given', frames: [at(5, 'given.ts')] },
    { text: 'which threw', frames: [at(2), at(7)] },
    { text: 'which says less', frames: [at(5)] },
  ];
  const code = { files: ['a.ts', 'given.ts'].map((path) => ({ path, text })), given: ['given.ts'] };
  expect(chainOfSites(sites, { places: (frames) => frames }, code, outline)).toMatchObject([
    {
      text: 'in start, which threw',
      lines: [
        { line: 5, code: 'const size = n * 2;' },
        { line: 6 },
        { line: 7, code: expect.stringMatching(/^ {2}return/), rank: 0 },
      ],
    },
  ]);
});
