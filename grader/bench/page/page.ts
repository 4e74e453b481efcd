/** The speed and the size of the page for solving a lab. It takes turns with the command line, so that load affects both alike. */
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import type { SourceFile } from 'harness/core';
import { toolRoot } from 'harness/runtime';
import type { Browser } from 'playwright-core';
import { mutated } from '../../src/authoring/lab/mutants.ts';
import { learnerTree } from '../../src/authoring/learn/contents.ts';
import { hasSockets, type Lab, privateFolder, readLab } from '../../src/course/catalogue.ts';
import { withScratch } from '../../src/files/scratch.ts';
import { writeTree } from '../../src/files/write.ts';
import { readStudentFiles } from '../../src/submissions/student-files.ts';
import { UsageError } from '../../src/usage-error.ts';
import { EARLY_MISTAKES } from '../commands.ts';
import { printMedians } from '../compare.ts';
import { readMistakes } from '../lines/mistakes.ts';
import { baseOf } from '../lines/reports.ts';
import { program } from '../program.ts';
import { MBIT_PER_SECOND, type SlowHost, serveSlowly } from './slow-host.ts';
import { newWindow, Visit, withChromium } from './visit.ts';

const RUN_COUNT = 3;
const FIRST_TASK = 'solve/tutorial.html';

interface Setting {
  readonly browser: Browser;
  readonly host: SlowHost;
  /** The folder that `learn` makes. Like the page, it has no hidden checks. */
  readonly folder: string;
}

export async function benchPage(numbers: readonly number[] = [3, 4]): Promise<number> {
  const labs = numbers.map(readLab);
  const withSockets = labs.find(hasSockets);
  if (withSockets) throw new UsageError(`${withSockets.manifest.id} needs sockets, so it has no such page.`);
  await withScratch('bench', async (scratch) => {
    const site = join(scratch, 'site');
    const folder = join(scratch, 'labs');
    writeTree(folder, learnerTree(toolRoot(), toolRoot()));
    symlinkSync(join(toolRoot(), 'node_modules'), join(folder, 'node_modules'), 'junction');
    await execa(process.execPath, [program(), 'handout', '--site', site, '--lab', numbers.join()]);
    const host = await serveSlowly(site);
    await withChromium(async (browser) => {
      await timeFirstResult({ browser, host, folder });
      for (const lab of labs) await timeLab(lab, { browser, host, folder });
    }).finally(host.close);
  });
  return 0;
}

async function timeFirstResult({ browser, host }: Setting): Promise<void> {
  const paints: number[] = [];
  const results: number[] = [];
  for (let run = 0; run < RUN_COUNT; run++) {
    const visit = await Visit.begin(await newWindow(browser), host.address + FIRST_TASK);
    results.push((await visit.check('selection')).endMs);
    paints.push(await visit.firstPaintMs());
    await visit.end();
  }
  console.log(`The first task, with an empty cache at ${MBIT_PER_SECOND} Mbit/s`);
  printMedians([
    { name: '  until its result', times: results },
    { name: '  until its handout', times: paints },
  ]);
}

async function timeLab(lab: Lab, { browser, host, folder }: Setting): Promise<void> {
  const { id, given } = lab.manifest;
  const solution = readStudentFiles(join(privateFolder(lab), 'solution'), lab).files;
  const mistake = readMistakes(lab).find(({ name }) => name === EARLY_MISTAKES[id]?.[0]);
  const cases = [
    ...(lab.manifest.stages ? [{ name: 'stage 1', files: solution, only: 'stage1' }] : []),
    ...(mistake
      ? [{ name: 'stage 1 fails', files: mutated(baseOf(lab, mistake), mistake), only: 'stage1' }]
      : []),
    { name: 'all', files: solution, only: undefined },
  ];
  host.takeSentBytes();
  const visit = await Visit.begin(await newWindow(browser), `${host.address}solve/${id}.html?only=stage1`);
  for (const { name, files, only } of cases) {
    const own = files.filter(({ path }) => !given.includes(path));
    const what = only === undefined ? 'all' : 'selection';
    await visit.openFiles(own);
    // Both have checked this code before, as after an edit.
    await visit.check(what);
    await timeCommand(lab, own, only, folder);
    const commandTimes: number[] = [];
    const pageTimes: number[] = [];
    for (let run = 0; run < RUN_COUNT; run++) {
      await visit.read();
      commandTimes.push(await timeCommand(lab, own, only, folder));
      await visit.edit();
      const { startMs, endMs } = await visit.check(what);
      pageTimes.push(endMs - startMs);
    }
    printMedians([
      { name: `${id}, ${name}: --check`, times: commandTimes },
      { name: '  the page', times: pageTimes },
    ]);
  }
  await visit.end();
  console.log(`${id}: ${(host.takeSentBytes() / 1e6).toFixed(2)} MB downloaded, compressed`);
}

async function timeCommand(
  { manifest }: Lab,
  files: readonly SourceFile[],
  only: string | undefined,
  cwd: string,
): Promise<number> {
  writeTree(
    join(cwd, 'skeletons', manifest.folder),
    files.map(({ path, text }) => [path, text]),
  );
  const args = [program(cwd), manifest.id, '--check', ...(only === undefined ? [] : ['--only', only])];
  const { exitCode, all, durationMs } = await execa(process.execPath, args, {
    cwd,
    all: true,
    reject: false,
  });
  if (exitCode !== 0 && exitCode !== 1)
    throw new UsageError(`Can't measure ${manifest.id} --check, because it failed:\n${all}`);
  return durationMs;
}
