/** The students' pages follow Ada through Lab 4. Her mistake is that of the demo, whose lines a class may see. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { applyMutant, readMutants } from '../../src/authoring/lab/mutants.ts';
import { privateFolder, readLab } from '../../src/course/catalogue.ts';
import { writeFile } from '../../src/files/write.ts';
import { replaceIn, solutionOf } from '../cli/submissions.ts';
import { cloneOf, writeAssignment } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { dialogIn, followDialog } from './cluster-dialog.ts';
import { readPages } from './pages.ts';
import { blocksIn, followPage } from './shown-output.ts';

const assignment = join(scratchFolder(), 'assignment');

beforeAll(() => writeAssignment(assignment, [4]));

function solve(folder: string): void {
  cpSync(solutionOf(4), folder, { recursive: true });
}

function makeMistake(folder: string): void {
  const lab = readLab(4);
  const { mutant } = JSON.parse(readFileSync(join(privateFolder(lab), 'demo.json'), 'utf8'));
  applyMutant(
    lab,
    readMutants(lab).find(({ name }) => name === mutant),
    folder,
  );
}

/** A student with a new clone. `edits` says what she does to her code before her first command, her second, and so on. */
async function student(edits: Record<number, (folder: string) => void>) {
  const clone = await cloneOf(assignment, join(scratchFolder(), 'clone'));
  let count = 0;
  return {
    save: (name: string, text: string) => writeFile(join(clone, name), text),
    run: async (command: string) => {
      edits[++count]?.(join(clone, 'skeletons/lab4-paxos'));
      const direct = command.replace(/^npm run (\w+) --/, 'node grader/bin/run.mjs $1');
      const { stdout, stderr, exitCode } = await execa(direct, { cwd: clone, shell: true, reject: false });
      expect([0, 1], stderr).toContain(exitCode);
      return stdout;
    },
  };
}

it('the score is limited until the mistake is fixed', async () => {
  await followPage('docs/for-students/getting-started.md', await student({ 1: makeMistake, 2: solve }));
});

it('a mistake is explained, and its replays show the added line and the fix', async () => {
  const [{ text }] = readPages('docs/for-students/runs.md');
  const { code } = blocksIn(text).find(({ language }) => language === 'ts');
  const sent = '...learn });\n';
  const ada = await student({
    1: makeMistake,
    2: (folder) => replaceIn(folder, 'paxos-node.ts', sent, sent + code),
    3: solve,
  });
  await followPage('docs/for-students/runs.md', ada);
});

it('a cluster runs the file of commands', async () => {
  await followPage('docs/for-students/cluster.md', await student({ 1: solve }));
});

it('a cluster answers as in the dialog', { tags: ['linux'] }, async () => {
  const steps = dialogIn(readPages('docs/for-students/cluster.md')[0].text);
  expect(steps).not.toEqual([]);
  await followDialog(steps, 4, solutionOf(4), scratchFolder());
});
