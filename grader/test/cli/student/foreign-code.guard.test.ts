/** Code that isn't ours never gets the token or the solutions. */
import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { secretsInReach, toolRoot } from 'harness/runtime';
import { expect, it, vi } from 'vitest';
import { noteLearner } from '../../../src/authoring/learn/learners.ts';
import { formatContextOf } from '../../../src/cli/student/surroundings.ts';
import { writeTree } from '../../../src/files/write.ts';
import { git, line } from '../../../src/git.ts';
import { commandWith } from '../../handout/handout.ts';
import { markAsOwnCode, runCommand } from '../../run-command.ts';
import { scratchFolder } from '../../scratch-folder.ts';

const LAB = 'lab1-getting-started';

function folderWith(files) {
  const folder = scratchFolder();
  writeTree(folder, Object.entries(files));
  return folder;
}

it.each([
  'lab1 --test',
  'lab3 --test',
  'lab2 --check',
  'lab2 --check --watch',
  'lab2 --replay udp',
  'lab2 --serve http 0',
])("%s refuses someone else's folder, and points to grade", async (command) => {
  const ada = scratchFolder();
  expect(await runCommand(ada, ...command.split(' '), '--impl', ada)).toEqual({
    exitCode: 2,
    stdout: '',
    stderr: expect.stringContaining(`npm run grade -- ${ada} --lab ${command[3]}`),
  });
});

it('knows whose code a folder has, and what it could read', () => {
  const [ada, learner] = [scratchFolder(), folderWith({ 'skeletons/a/a.ts': '' })];
  const root = folderWith({ [`skeletons/${LAB}/a.ts`]: '', 'ada/a.ts': '', 'tutorial/a.ts': '' });
  vi.stubEnv('DS_LABS_COURSE', root);
  vi.stubEnv('GITHUB_TOKEN', '');
  vi.stubEnv('GH_TOKEN', '');
  expect(secretsInReach(ada, LAB)).toBeUndefined();
  vi.stubEnv('GH_TOKEN', 'made-up');
  expect(secretsInReach(ada, LAB)).toBe('$GH_TOKEN');
  writeTree(root, [['handout.json', '']]);
  expect(secretsInReach(ada, LAB)).toBeUndefined();

  writeTree(root, [['solutions-private/a/a.ts', '']]);
  symlinkSync(ada, join(root, 'tutorial/ada'), 'junction');
  noteLearner(root, learner);
  for (const folder of [ada, join(root, 'ada'), join(root, 'tutorial/ada')])
    expect(secretsInReach(folder, LAB), folder).toBe('the solutions');
  const own = [`skeletons/${LAB}`, 'tutorial', 'solutions-private/a'].map((path) => join(root, path));
  for (const folder of [...own, join(learner, 'skeletons/a')])
    expect(secretsInReach(folder, LAB), folder).toBeUndefined();
});

it("keeps the token from the user's own tests", async () => {
  const seen = join(scratchFolder(), 'seen');
  const folder = folderWith({
    'own.test.ts': `import { writeFileSync } from 'node:fs';
import { it } from 'vitest';
it('looks', () => writeFileSync(${JSON.stringify(seen)}, String(process.env.GITHUB_TOKEN)));`,
  });
  markAsOwnCode(folder);
  await commandWith({ GITHUB_TOKEN: 'made-up' }, toolRoot(), 'lab1', '--test', '--impl', folder);
  expect(readFileSync(seen, 'utf8')).toBe('undefined');
});

it('grades no code with sockets without the jail while a token is set', async () => {
  const ada = scratchFolder();
  cpSync(join(toolRoot(), 'skeletons/lab2-networking'), ada, { recursive: true });
  vi.stubEnv('GITHUB_TOKEN', 'made-up');
  expect(await runCommand(ada, 'grade', ada, '--lab', '2', '--sandbox', 'none')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('$GITHUB_TOKEN'),
  });
});

it("reads the date of a commit without running a program from the folder's git settings", () => {
  const ada = scratchFolder();
  git(ada, ['init', '-q']);
  const who = 'a <a> 86400 +0000';
  const signature = 'gpgsig -----BEGIN PGP SIGNATURE-----\n \n -----END PGP SIGNATURE-----';
  const input = `tree ${line(git(ada, ['write-tree']))}\nauthor ${who}\ncommitter ${who}\n${signature}\n\nWork\n`;
  git(ada, [
    'update-ref',
    'HEAD',
    line(git(ada, ['hash-object', '-w', '-t', 'commit', '--stdin'], { input })),
  ]);
  writeFileSync(join(ada, 'verify'), '#!/bin/sh\ntouch "$0.ran"\n', { mode: 0o755 });
  git(ada, ['config', 'log.showSignature', 'true']);
  git(ada, ['config', 'gpg.program', join(ada, 'verify')]);
  expect(formatContextOf(ada).submittedAt).toBe('1970-01-02T00:00:00.000Z');
  expect(existsSync(join(ada, 'verify.ran'))).toBe(false);
});
