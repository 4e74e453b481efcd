import { appendFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { NOW, termWith } from '../remedies/cases.ts';
import { TERM } from '../remedies/desk.ts';
import { runCommand } from '../run-command.ts';

afterEach(() => vi.useRealTimers());

it('deadline refuses an edited report before it does anything else', async () => {
  vi.setSystemTime(NOW);
  const folder = termWith(TERM);
  await runCommand(folder, 'report', '--private', folder);
  appendFileSync(join(folder, 'report/csv/grades.csv'), 'my note\n');
  const ran = await runCommand(folder, 'deadline', '--yes', '--by', 'ta', '--private', folder);
  expect(ran).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('grades.csv') });
  expect(ran.stdout).not.toContain('Lab 3');
  expect(existsSync(join(folder, 'releases.jsonl'))).toBe(false);
});
