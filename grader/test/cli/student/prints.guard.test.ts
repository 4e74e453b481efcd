import { expect, it } from 'vitest';
import { runCommand } from '../../run-command.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { copySolution, replaceIn } from '../submissions.ts';

it('shows the prints of passing checks only for one named check, or with --verbose', async () => {
  const home = scratchFolder();
  const folder = copySolution(home, 3);
  const suspect = 'this.suspected.add(id);';
  const printing = async (...args: string[]) => {
    const { stdout } = await runCommand(home, 'lab3', '--impl', folder, '--check', '--only', ...args);
    return stdout.match(/(?<=^Printed in ).*/gm) ?? [];
  };
  replaceIn(folder, 'mon-leader-detector.ts', suspect, `${suspect} console.log(id);`);
  expect(await printing('stage2')).toEqual([]);
  expect(await printing('none-left')).toEqual(['none-left']);
  expect(await printing('stage2', '--verbose')).toContain('none-left');
  replaceIn(folder, 'mon-leader-detector.ts', suspect, '');
  expect(await printing('stage2')).toHaveLength(1);
});
