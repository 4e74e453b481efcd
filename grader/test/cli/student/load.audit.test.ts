import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { scratchFolder } from '../../scratch-folder.ts';

const home = scratchFolder();

it('measures throughput and latency with and without a fault, and draws them', async () => {
  const program = join(import.meta.dirname, '..', '..', '..', 'bin', 'run.mjs');
  await execa(process.execPath, [program, 'lab5', '--cluster', '--load', '--solution'], { cwd: home });
  const measurements = JSON.parse(readFileSync(join(home, '.lab', 'load-lab5.json'), 'utf8'));
  expect(measurements).toHaveLength(12);
  for (const { throughput, median, p99 } of measurements) {
    expect(throughput).toBeGreaterThan(0);
    expect(median).toBeLessThanOrEqual(p99);
  }
  expect(readFileSync(join(home, '.lab', 'load-lab5.html'), 'utf8')).toContain('Median latency');
});
