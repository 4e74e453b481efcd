import { expect, it } from 'vitest';
import { readLab } from '../../../src/course/catalogue.ts';
import { withHints } from '../../../src/judging/explain/with-hints.ts';
import { supervision } from '../../../src/judging/judge/job.ts';
import { marksOf } from '../../../src/judging/result/marks.ts';

const lab = readLab(1);
const PATH = 'concurrency/retry.ts';
const retry = (...lines) => `\uFEFFexport async function retry(attempt: (k: number) => Promise<string>) {
  [2, 1].sort();
  for (let k = 1; k < 9; k++) {
    ${lines.join('\r\n')}
  }
}`;
const NO_AWAIT = 'try { return attempt(k); } catch {}';

it.each([
  ['the slip whose fix passes, and no other that ran', retry(NO_AWAIT), [4]],
  ['one line of a habit', retry(`if (k === 1) ${NO_AWAIT}`, `else ${NO_AWAIT}`), [5]],
  ['nothing if the run still fails', retry('return await attempt(k);'), []],
  ['nothing if the run passes without a fix', retry('try { return await attempt(k); } catch {}'), []],
])('marks %s', async (_, text, lines) => {
  const failure = { kind: 'expectation', message: '', counterexample: [] };
  const check = { ...lab.expected.find(({ id }) => id === 'retry-attempts'), verdict: 'fail', failure };
  const result = {
    problems: [],
    flags: [],
    points: 3,
    seed: lab.manifest.seed,
    parts: lab.manifest.parts,
    checks: [check],
  };
  const code = { lab, files: [{ path: PATH, text }], earlierFiles: [], outline: [] };
  const options = { followsFailure: true, supervisor: supervision() };
  const { hints = [], ...rest } = await withHints(result, lab, code, options);
  expect(rest).toEqual(result);
  expect(hints.map(({ line }) => line)).toEqual(lines);
  expect(marksOf(failure, hints)).toMatchObject(
    lines.map((line) => ({ line, note: expect.stringContaining('Nothing awaits the promise `attempt(k)`') })),
  );
});
