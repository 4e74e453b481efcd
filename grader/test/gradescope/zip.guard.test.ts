/** Runs the program in the zip with this repository's packages. autograder.audit.test.ts installs them as Gradescope does. */
import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { unzipSync } from 'fflate';
import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { writeFiles } from '../../src/authoring/handout/repository.ts';
import { replaceIn, solutionOf } from '../cli/submissions.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

it('has all that it needs to grade wrong code and to show its steps', async () => {
  const root = scratchFolder();
  await runCommand(root, ...'handout --gradescope --lab 5 --out a.zip --private'.split(' '), scratchFolder());
  const entries = Object.entries(unzipSync(readFileSync(join(root, 'a.zip'))));
  writeFiles(join(root, 'source'), new Map(entries.map(([path, bytes]) => [path, Buffer.from(bytes)])));
  cpSync(join(root, 'source/tool'), join(root, 'tool'), { recursive: true });
  symlinkSync(join(toolRoot(), 'node_modules'), join(root, 'tool/node_modules'));
  mkdirSync(join(root, 'results'));
  cpSync(solutionOf(5), join(root, 'submission'), { recursive: true });
  replaceIn(join(root, 'submission'), 'persistence.ts', 'this.env.storage.sync();', 'return;');
  await execa(process.execPath, ['tool/dist/gradescope.cjs', root], { cwd: root });
  const results = readFileSync(join(root, 'results/results.json'), 'utf8');
  expect(JSON.parse(results)).toMatchObject({ score: 60, extra_data: { state: 'graded' } });
  expect(results).toContain('accept(round 2, slot 1, a + 1 (');
});
