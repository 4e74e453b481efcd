import { expect, it } from 'vitest';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

it.each([
  { number: '-190e660523', seed: '5' },
  { number: '-0', seed: '3104' },
])('passes a correct decoder if a changed byte makes the number $number', async ({ seed }) => {
  const args = ['--check', '--solution', '--only', 'frame-corrupted', '--seed', seed, '--json'];
  const { checks } = JSON.parse((await runCommand(scratchFolder(), 'lab2', ...args)).stdout);
  const { verdict, failure } = checks.find(({ id }) => id === 'frame-corrupted');
  expect(verdict, failure?.message).toBe('pass');
});
