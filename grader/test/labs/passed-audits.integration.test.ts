import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import { toolRoot } from 'harness/runtime';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { scratchFolder } from '../scratch-folder.ts';
import { AUDIT_INPUTS, unlessPassed } from './passed-audits.ts';

const lab = { manifest: { id: 'lab7', folder: 'lab7-x' }, hash: 'one' };
let root: string;

function put(path: string, text = 'changed') {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

async function isRun(audited = lab) {
  const audit = vi.fn(async () => {});
  await unlessPassed(audited, audit);
  return audit.mock.calls.length > 0;
}

beforeEach(() => {
  root = scratchFolder();
  vi.stubEnv('DS_LABS_COURSE', root);
  vi.stubEnv('CI', undefined);
  vi.spyOn(console, 'log').mockImplementation(() => {});
});
afterEach(() => vi.restoreAllMocks());

it('skips an audit that has passed, and says so', async () => {
  expect(await isRun()).toBe(true);
  expect(console.log).not.toHaveBeenCalled();
  expect(await isRun()).toBe(false);
  expect(console.log).toHaveBeenCalledWith(expect.stringContaining('The audit of lab7 did not run'));
});

it('runs each audit in CI', async () => {
  await isRun();
  vi.stubEnv('CI', 'true');
  expect(await isRun()).toBe(true);
});

it('repeats an audit that failed', async () => {
  await expect(unlessPassed(lab, () => Promise.reject(new Error('a bug passes')))).rejects.toThrow('a bug');
  expect(await isRun()).toBe(true);
});

it('repeats an audit during which a file changed', async () => {
  put('harness/src/a.ts', 'first');
  await unlessPassed(lab, async () => put('harness/src/a.ts'));
  put('harness/src/a.ts', 'first');
  expect(await isRun()).toBe(true);
});

it.each([
  'harness/src/sim/network/network.ts',
  'dist/judge.cjs',
  'grader/src/judging/points/score.ts',
  'grader/src/authoring/audit/runs/plan.ts',
  'grader/test/labs/guard-lab.ts',
  'labs/lab7-x/given.json',
  'skeletons/lab7-x/node.ts',
  'solutions-private/lab7-x/variants/other/node.ts',
  'package-lock.json',
  'node_modules/.package-lock.json',
])('repeats an audit after %s is added, changed or deleted', async (path) => {
  await isRun();
  for (const change of [() => put(path, 'first'), () => put(path), () => rmSync(join(root, path))]) {
    change();
    expect(await isRun()).toBe(true);
  }
});

it('repeats an audit for other built checks', async () => {
  await isRun();
  expect(await isRun({ ...lab, hash: 'two' })).toBe(true);
});

it('repeats an audit with another version of Node', async () => {
  await isRun();
  vi.spyOn(process, 'version', 'get').mockReturnValue('v99.0.0');
  expect(await isRun()).toBe(true);
});

it.each([
  'grader/src/term/grading/grade.ts',
  'grader/src/platforms/canvas/upload.ts',
  'grader/src/cli/staff/term/grade.ts',
  'dist/cli.cjs',
  'docs/contributing.md',
  'solutions-private/lab8-y/solution/node.ts',
])('skips an audit after a change to %s', async (path) => {
  await isRun();
  put(path);
  expect(await isRun()).toBe(false);
});

it('knows all files that an audit imports', async () => {
  const { metafile } = await build({
    absWorkingDir: toolRoot(),
    entryPoints: ['grader/test/labs/guard-lab.ts'],
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    write: false,
    metafile: true,
  });
  const isKnown = (file) => AUDIT_INPUTS.some((path) => `${file}/`.startsWith(`${path}/`));
  expect(Object.keys(metafile.inputs).filter((file) => !isKnown(file))).toEqual([]);
});
