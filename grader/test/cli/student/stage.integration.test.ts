import { expect, it } from 'vitest';
import { runCommand } from '../../run-command.ts';
import { scratchFolder } from '../../scratch-folder.ts';

it('runs the checks of one stage with --only', async () => {
  const { stdout } = await runCommand(scratchFolder(), 'lab4', '--check', '--only', 'stage2', '--json');
  const { checks } = JSON.parse(stdout);
  expect(checks.filter(({ verdict }) => verdict !== 'not-run')).toEqual(
    checks.filter(({ stage }) => stage === 'one-leader'),
  );
});
