import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';
import { formatTable } from '../../../bench/all/format.ts';
import { measure } from '../../../bench/measure.ts';
import { run } from '../../../bench/program.ts';
import { folderWith } from '../../gradebook/folders.ts';

const runs = (...seconds: number[]) =>
  seconds.map((one) => ({ wallSeconds: one, cpuSeconds: one, peakMegabytes: 50 }));
const cells = (text: string) =>
  text.split('\n').map((line) =>
    line
      .trim()
      .split(/\s{2,}/)
      .join('|'),
  );

it('puts the row first whose wait is the largest multiple of the accepted one', () => {
  const text = formatTable([
    { row: { name: 'report', kind: 'batch' }, sizes: [1], own: [runs(30)], other: [[]] },
    {
      row: { name: 'step', kind: 'click', grows: 'steps' },
      sizes: [8, 80],
      own: [runs(9, 0.5, 0.1), runs(2)],
      other: [runs(1), runs(8)],
    },
  ]);
  expect(cells(text).slice(1, 7)).toEqual([
    'step|8, 80 steps|2.00|0.50|0.50|50|2.00|2.00|50|4.00',
    'the other checkout|8.00|1.00|1.00|50|8.00|8.00|50|8.00',
    'ratio|0.25|0.50|0.50|1.00|0.25|0.25|1.00|0.50',
    'report|0.50|30|30|50',
    'the other checkout|–|–|–|–',
    'ratio|–|–|–|–',
  ]);
});

it.each([
  ['fails', 'process.exit(2)', false],
  ['crashes on wrong code', 'throw new Error()', true],
  ['passes wrong code', '', true],
])('has no time for a command that %s', async (_, text, isWrongCode) => {
  const root = folderWith({ 'grader/bin/run.mjs': text });
  await expect(measure(() => run(root, ['lab4'], { isWrongCode }))).rejects.toThrow(
    "`lab4` didn't end as expected",
  );
});

it.runIf(process.platform === 'linux')(
  'counts the work and the memory of a process that keeps running',
  async () => {
    const program = `process.on('message', () => {
    globalThis.kept = Buffer.alloc(200 * 2 ** 20, 1);
    while (process.cpuUsage().user < 300_000);
    process.send('done');
  })`;
    const child = spawn(process.execPath, ['-e', program], { stdio: ['ignore', 'ignore', 'ignore', 'ipc'] });
    const cost = await measure(async () => {
      child.send('work');
      await once(child, 'message');
    }).finally(() => child.kill());
    expect(cost.cpuSeconds).toBeGreaterThan(0.2);
    expect(cost.peakMegabytes).toBeGreaterThan(200);
  },
);
