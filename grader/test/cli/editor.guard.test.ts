import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';

const root = join(import.meta.dirname, '..', '..', '..');

/** Runs the checks of the leader detector as an editor's Vitest does, with the submission in `impl`. */
async function runInEditor(impl: string) {
  const vitest = join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const config = join(root, 'labs', 'vitest.config.ts');
  const file = 'labs/lab3-failure-detector/checks/leader-detector.check.ts';
  const { stdout } = await execa(
    process.execPath,
    [vitest, 'run', '--config', config, '--reporter=json', file],
    { cwd: root, reject: false, env: { LAB_IMPL: join(root, impl) } },
  );
  const report: { testResults: { assertionResults: Assertion[] }[] } = JSON.parse(stdout);
  return report.testResults.flatMap((result) => result.assertionResults);
}

interface Assertion {
  readonly title: string;
  readonly status: string;
  readonly failureMessages: readonly string[];
}

describe('a check file in the editor', () => {
  it('has a test for each check, which passes for the solution', async () => {
    const tests = await runInEditor('solutions-private/lab3-failure-detector/solution');
    const checks = readLab(3).expected.filter(({ part, hidden }) => part === 'leader-detector' && !hidden);
    expect(tests.map(({ title }) => title).sort()).toEqual(checks.map(({ id }) => id).sort());
    expect(tests.filter(({ status }) => status !== 'passed')).toEqual([]);
  });

  it('fails with a message, the calls, and a stack with the line in the TypeScript', async () => {
    const tests = await runInEditor('skeletons/lab3-failure-detector');
    expect(tests.filter(({ status }) => status !== 'failed')).toEqual([]);
    const [message = ''] = tests.find(({ title }) => title === 'others-do-not-matter')?.failureMessages ?? [];
    expect(message).toContain('MonLeaderDetector.constructor is not implemented yet');
    expect(message).toContain('const detector = new MonLeaderDetector([0, 1, 2, 3])');
    expect(message).toMatch(/mon-leader-detector\.ts:\d+:\d+/);
  });
});
