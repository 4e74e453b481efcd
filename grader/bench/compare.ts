/** Times whole commands in turns. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { CHECK_MARKS } from '../src/feedback/check-marks.ts';
import { withScratch } from '../src/files/scratch.ts';
import { UsageError } from '../src/usage-error.ts';
import { measure, median } from './measure.ts';

/** Prints the median time of each command, and its ratio to the first. They take turns, so that load affects all alike. */
export async function compare(
  runCount: number,
  commands: Readonly<Record<string, readonly string[]>>,
): Promise<void> {
  const rows = Object.entries(commands).map(([name, args]) => ({
    name,
    args,
    times: [] as number[],
    cpuTimes: [] as number[],
    crossTimes: [] as number[],
  }));
  await withScratch('bench', async (cwd) => {
    for (let run = 0; run < runCount; run++) {
      for (const { name, args, times, cpuTimes, crossTimes } of rows) {
        // Saved failures would add runs.
        rmSync(join(cwd, '.lab'), { recursive: true, force: true });
        const begun = performance.now();
        let crossMs: number | undefined;
        const { wallSeconds, cpuSeconds } = await measure(async () => {
          const command = execa(process.execPath, args, { cwd, all: true, reject: false, stdin: 'ignore' });
          for await (const line of command.iterable({ from: 'all' }))
            if (line.includes(CHECK_MARKS.fail)) crossMs ??= performance.now() - begun;
          const { exitCode, all } = await command;
          if (exitCode !== 0 && !(exitCode === 1 && args.includes('--impl')))
            throw new UsageError(`Can't measure "${name}", because it failed:\n${all}`);
        });
        if (crossMs !== undefined) crossTimes.push(crossMs);
        times.push(1000 * wallSeconds);
        if (!Number.isNaN(cpuSeconds)) cpuTimes.push(1000 * cpuSeconds);
      }
    }
  });
  printMedians(rows);
}

interface Row {
  readonly name: string;
  readonly times: readonly number[];
  readonly cpuTimes?: readonly number[];
  /** Until the command first showed that something fails. */
  readonly crossTimes?: readonly number[];
}

export function printMedians(rows: readonly Row[]): void {
  const format = (all: readonly number[], first: readonly number[] = []): string =>
    `${median(all).toFixed(0).padStart(7)} ms${first.length === 0 ? '' : `  ${(median(all) / median(first)).toFixed(2)} ×`}`;
  for (const { name, times, cpuTimes = [], crossTimes = [] } of rows) {
    const cpu = cpuTimes.length === 0 ? '' : `, processor${format(cpuTimes, rows[0]?.cpuTimes)}`;
    const cross = crossTimes.length === 0 ? '' : `, first cross${format(crossTimes, rows[0]?.crossTimes)}`;
    console.log(
      `${name.padEnd(36)}${format(times, rows[0]?.times)}${cpu}${cross}  (median of ${times.length})`,
    );
  }
}
