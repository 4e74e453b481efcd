import { afterEach, expect, it, vi } from 'vitest';
import { NOW, result, termWith } from '../remedies/cases.ts';
import { runCommand } from '../run-command.ts';

afterEach(() => vi.useRealTimers());

const TEXT = 'x\u001b[8m\u009b\r\u202ey';
const ESCAPED = 'x\\u{1b}[8m\\u{9b}\\u{d}\\u{202e}y';

it.each([
  ['the name of staff', ['release', '--lab', '3', '--early', '--by', TEXT]],
  ['an error', ['adjust', '--student', TEXT, '--lab', '3', '--points', '1', '--reason', 'why', '--by', 'ta']],
])('escapes control characters in %s', async (_, args) => {
  vi.setSystemTime(NOW);
  const folder = termWith(result());
  const { stdout, stderr } = await runCommand(folder, ...args, '--private', folder);
  expect(stdout + stderr).toContain(ESCAPED);
  expect(stdout + stderr).not.toMatch(/(?!\n)[\p{Cc}\p{Cf}]/u);
});
