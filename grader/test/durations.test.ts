import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Durations } from './durations.ts';
import { scratchFolder } from './scratch-folder.ts';

it('keeps the duration of each file with its import, and names the ten slowest', () => {
  const root = scratchFolder();
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
  const files = Array.from({ length: 12 }, (_, i) => ({
    moduleId: join(root, `${i}.test.ts`),
    diagnostic: () => ({ collectDuration: 1000, duration: i * 1000 }),
  }));
  new Durations(root).onTestRunEnd(files);

  const folder = join(root, '.lab', 'durations');
  const rows = readFileSync(join(folder, readdirSync(folder)[0]), 'utf8')
    .trim()
    .split('\n');
  expect([rows.length, rows[1], rows.at(-1)]).toEqual([13, '12.0\t11.test.ts', '1.0\t0.test.ts']);
  const named = log.mock.calls.flat().filter((line) => line.endsWith('.test.ts'));
  expect([named.length, named[0]]).toEqual([10, '    12 s  11.test.ts']);
});
