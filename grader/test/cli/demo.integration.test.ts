import { expect, it } from 'vitest';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

it('shows a submission with a bug, and the reference solution with all points', async () => {
  const { stdout, stderr, exitCode } = await runCommand(scratchFolder(), 'demo');
  expect(stderr).toBe('');
  expect(stdout).toContain('▸');
  expect(stdout).toContain('100 of 100 points: passed');
  expect(exitCode).toBe(0);
});
