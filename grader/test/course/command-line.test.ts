import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { listFiles } from '../../src/files/list.ts';

/** These name commands for another folder than the one in which the user stands. */
const ELSEWHERE = ['authoring/init.ts', 'authoring/bench.ts'];

it.each(['cli/staff', 'platforms', 'term'])('%s leaves the spelling of commands to commandLine', (name) => {
  const folder = join(toolRoot(), 'grader/src', name);
  const spelled = listFiles(folder)
    .filter((path) => !ELSEWHERE.includes(path))
    .flatMap((path) => readFileSync(join(folder, path), 'utf8').split('\n'))
    .filter((line) => /npm run |npx ds-labs/.test(line) && !/^\s*(\/\*|\*|\/\/)/.test(line));
  expect(spelled).toEqual([]);
});
