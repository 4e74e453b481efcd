import { mkdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';

const SLOWEST_COUNT = 10;

/** Keeps the duration of each test file in `.lab/durations/`, with one table for each run, and names the slowest files. */
export class Durations implements Reporter {
  readonly #root: string;

  constructor(root: string) {
    this.#root = root;
  }

  onTestRunEnd(files: readonly TestModule[]): void {
    const rows = files
      .map((file) => {
        // Some files do their work while they are imported.
        const { collectDuration, duration } = file.diagnostic();
        return { seconds: (collectDuration + duration) / 1000, path: relative(this.#root, file.moduleId) };
      })
      .sort((a, b) => b.seconds - a.seconds);
    const folder = join('.lab', 'durations');
    const table = join(folder, `${new Date().toISOString().replaceAll(':', '-')}.tsv`);
    mkdirSync(join(this.#root, folder), { recursive: true });
    const lines = rows.map(({ seconds, path }) => `${seconds.toFixed(1)}\t${path}\n`);
    writeFileSync(join(this.#root, table), `seconds\tfile\n${lines.join('')}`);
    // Vitest's own list is short enough then.
    if (rows.length <= SLOWEST_COUNT) return;
    console.log(`The slowest files (all are in ${table}):`);
    for (const { seconds, path } of rows.slice(0, SLOWEST_COUNT))
      console.log(`${seconds.toFixed(0).padStart(6)} s  ${path}`);
    console.log('');
  }
}
