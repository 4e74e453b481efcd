import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { labNumbers, readLab, skeletonFolder } from '../../src/course/catalogue.ts';
import { writeFile } from '../../src/files/write.ts';
import { replaceIn, solutionOf } from '../cli/submissions.ts';
import { cloneOf, root, writeAssignment } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { readPages, runnableCommands } from './pages.ts';
import { runDocumented } from './shell.ts';

const home = scratchFolder();
const clone = join(home, 'clone');
const pages = readPages('docs/for-students', 'labs');

/** A code block whose first line is a comment with the path of a file. */
const EXAMPLE_FILE = /^```\w+\n((?:\/\/|#) (\S+\.\w+)\n.*?)^```$/gms;

/** All labs are solved, but Lab 4 has a bug, and its failures are saved. */
beforeAll(async () => {
  await writeAssignment(join(home, 'assignment'), labNumbers());
  await cloneOf(join(home, 'assignment'), clone);
  for (const number of labNumbers()) {
    const folder = skeletonFolder(readLab(number)).slice(root.length);
    cpSync(solutionOf(number), join(clone, folder), { recursive: true });
  }
  replaceIn(clone, 'skeletons/lab4-paxos/proposer.ts', 'val = promise.vval;', '');
  for (const check of ['pn-agreement', 'pn-races', 'ex-two-proposers'])
    await runDocumented(`npm run lab4 -- --check --only ${check}`, clone);
  for (const { text } of readPages('docs/for-students'))
    for (const [, code = '', path = ''] of text.matchAll(EXAMPLE_FILE)) writeFile(join(clone, path), code);
});

it('a student can run the documented commands in order, and export a run without other output', async () => {
  for (const command of runnableCommands(pages)) await runDocumented(command, clone);
  expect(readFileSync(join(clone, 'run.svg'), 'utf8')).toMatch(/^<svg/);
});
