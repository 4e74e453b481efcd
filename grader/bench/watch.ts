/** How soon `--watch` gives its verdict on the last failure, compared with a full check. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { applyMutant, readMutants } from '../src/authoring/lab/mutants.ts';
import { WAITING_FOR_CHANGE } from '../src/cli/student/watch.ts';
import { privateFolder, readLab } from '../src/course/catalogue.ts';
import { UsageError } from '../src/usage-error.ts';
import { program } from './commands.ts';
import { printMedians } from './compare.ts';

const LAB = 5;
const RUN_COUNT = 3;

/** Fixes and restores a seeded bug, in turns with `--check` of the reference solution. */
export async function benchWatch(only = 'executes-twice'): Promise<number> {
  const lab = readLab(LAB);
  const mutant = readMutants(lab).find(({ name }) => name.includes(only));
  if (mutant === undefined) throw new UsageError(`--only ${only} matches no seeded bug of Lab ${LAB}.`);
  const cwd = mkdtempSync(join(tmpdir(), 'lab-bench-'));
  const folder = join(cwd, 'impl');
  const check = [program(), lab.manifest.id, '--check'];
  applyMutant(lab, mutant, folder);
  const watching = execa(process.execPath, [...check, '--watch', '--impl', folder], {
    cwd,
    reject: false,
    env: { NO_COLOR: '1' },
  });
  const lines = watching[Symbol.asyncIterator]();
  const until = async (start: string): Promise<void> => {
    for (let line = await lines.next(); line.done !== true; line = await lines.next()) {
      if (line.value.startsWith(start)) return;
      if (line.value === WAITING_FOR_CHANGE)
        throw new UsageError(`--watch gave no verdict on ${mutant.name}.`);
    }
    throw new UsageError(`--watch ended: ${(await watching).stderr}`);
  };
  const steps = {
    // In its own folder, so that it sees no saved failures.
    'a full check that passes': () =>
      execa(process.execPath, [...check, '--solution'], { cwd: mkdtempSync(join(cwd, 'full-')) }),
    'verdict after a fix': () => {
      cpSync(join(privateFolder(lab), 'solution'), folder, { recursive: true });
      return until('✓');
    },
    'verdict, while checking': () => {
      applyMutant(lab, mutant, folder);
      return until('✗');
    },
  };
  const rows = Object.entries(steps).map(([name, step]) => ({ name, step, times: [] as number[] }));
  try {
    for (let run = 0; run < RUN_COUNT; run++) {
      await until(WAITING_FOR_CHANGE);
      for (const { step, times } of rows) {
        const begun = performance.now();
        await step();
        times.push(performance.now() - begun);
      }
    }
  } finally {
    watching.kill();
    await lines.return?.();
    await watching;
    rmSync(cwd, { recursive: true, force: true });
  }
  printMedians(rows);
  return 0;
}
