import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { cloneOf, root } from './handout.ts';

it('writes an assignment repository without leaks or type errors', async () => {
  const space = scratchFolder();
  const repository = join(space, 'repository');
  expect(await runCommand(root, 'handout', '--out', repository)).toMatchObject({
    exitCode: 0,
    stderr: '',
  });
  const clone = await cloneOf(repository, join(space, 'clone'));
  const compiler = join(root, 'node_modules', 'typescript', 'bin', 'tsc');
  const { stdout } = await execa(process.execPath, [compiler, '--noEmit'], { cwd: clone, reject: false });
  expect(stdout).toBe('');
});
