// @module-tag bash
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { folderWith } from '../gradebook/folders.ts';
import { scriptsIn } from './workflow.ts';

const { run } = scriptsIn(join(toolRoot(), '.github/workflows/grade-all.yml')).findLast(
  ({ job }) => job === 'merge',
);

it.each([
  [['shards/lab3/a/1.json', 'shards/errors.log'], '../shards'],
  [['shards/results-1/errors.log', 'shards/results-2/errors.log'], '../shards/results-1 ../shards/results-2'],
])('the merge finds the artifacts in %j, and says in the log if it fails', async (paths, folders) => {
  const cwd = folderWith({
    ...Object.fromEntries(paths.map((path) => [path, ''])),
    'staff/package.json': '',
    npm: '#!/bin/sh\necho "$@"\nexit 2\n',
  });
  chmodSync(join(cwd, 'npm'), 0o755);
  const { stdout, exitCode } = await execa('bash', ['-e', '-c', run], {
    cwd: join(cwd, 'staff'),
    env: { PATH: `${cwd}:${process.env.PATH}` },
    reject: false,
  });
  expect([exitCode, stdout]).toEqual([
    1,
    expect.stringMatching(`merge ${folders} --out ../results\n::error::`),
  ]);
});

it.each(['grade-all.yml', 'official.yml'])('%s runs only by hand, in a private repository', async (name) => {
  const { on, jobs } = parse(readFileSync(join(toolRoot(), '.github/workflows', name), 'utf8'));
  expect(Object.keys(on)).toEqual(['workflow_dispatch']);
  const [first] = Object.values(jobs)[0].steps;
  expect(first.if).toBeUndefined();
  expect(first.env.VISIBILITY).toContain('github.event.repository.visibility');
  const exitCodes = ['private', 'internal', 'public', ''].map(async (VISIBILITY) => {
    const { exitCode } = await execa('bash', ['-e', '-c', first.run], { env: { VISIBILITY }, reject: false });
    return exitCode;
  });
  expect(await Promise.all(exitCodes)).toEqual([0, 1, 1, 1]);
});
