import { expect, it, vi } from 'vitest';
import { execute } from '../../src/cli/cli.ts';
import { folderWith } from '../gradebook/folders.ts';
import { POLICY_2020 } from '../gradebook/records.ts';

vi.mock('../../src/cli/staff/term/oral.ts', () => ({ oralCommand: () => 0, importCommand: () => 0 }));

it.each([
  [[], 'npm run report -- --serve'],
  [['import', 'marking.csv'], 'npm run deadline'],
])('oral %j is followed by %s', async (args, next) => {
  const folder = folderWith({ 'course.json': POLICY_2020, 'roster.csv': 'name,login\nAda,ada\n' });
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  await execute(['oral', ...args, '--private', folder]);
  const [last] = log.mock.lastCall;
  log.mockRestore();
  expect(last).toContain(next);
});
