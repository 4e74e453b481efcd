/** Code that isn't ours never gets the token or the solutions. */

import { once } from 'node:events';
import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { execa } from 'execa';
import { secretsInReach, toolRoot } from 'harness/runtime';
import { expect, it, onTestFinished, vi } from 'vitest';
import { noteLearner } from '../../../src/authoring/learn/learners.ts';
import { formatContextOf } from '../../../src/cli/student/surroundings.ts';
import { writeTree } from '../../../src/files/write.ts';
import { git, line } from '../../../src/git.ts';
import { openSandbox } from '../../../src/jail/open.ts';
import { openJail } from '../../../src/jail/sandbox.ts';
import { commandWith } from '../../handout/handout.ts';
import { markAsOwnCode, runCommand } from '../../run-command.ts';
import { scratchFolder } from '../../scratch-folder.ts';

const LAB = 'lab1-getting-started';

function folderWith(files) {
  const folder = scratchFolder();
  writeTree(folder, Object.entries(files));
  return folder;
}

it.each(['lab1 --test', 'lab3 --test', 'lab2 --check --debug', 'lab2 --serve http 0'])(
  "%s refuses someone else's folder, and points to grade",
  async (command) => {
    const ada = scratchFolder();
    expect(await runCommand(ada, ...command.split(' '), '--impl', ada)).toEqual({
      exitCode: 2,
      stdout: '',
      stderr: expect.stringContaining(`npm run grade -- ${ada} --lab ${command[3]}`),
    });
  },
);

it.each(['--check', '--check --watch', '--replay udp'])(
  "lab2 %s refuses someone else's folder on a system without the jail",
  async (options) => {
    const ada = scratchFolder();
    const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('darwin');
    onTestFinished(() => platform.mockRestore());
    expect(await runCommand(ada, 'lab2', ...options.split(' '), '--impl', ada)).toEqual({
      exitCode: 2,
      stdout: '',
      stderr: expect.stringContaining(`npm run grade -- ${ada} --lab 2`),
    });
  },
);

const SOLUTION = join(toolRoot(), 'solutions-private/lab2-networking/solution');

it("checks someone else's Lab 2 in the jail", { tags: ['jail'] }, async () => {
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const ada = scratchFolder();
  cpSync(SOLUTION, ada, { recursive: true });
  const file = join(ada, 'http-server.ts');
  writeFileSync(
    file,
    `import { connect } from 'node:net';
    ${readFileSync(file, 'utf8').replace('let requestCount', 'await look();\nlet requestCount')}
    async function look() {
      const socket = connect(${server.address().port}, '127.0.0.1');
      const hasNetwork = await once(socket, 'connect').then(() => true, () => false);
      socket.destroy();
      // In a jail, the parent is its first process.
      const isJailed = process.ppid === 1;
      if (hasNetwork || !isJailed) throw new Error(['outside:', hasNetwork, !isJailed].join(' '));
    }`,
  );
  const command = ['lab2', '--check', '--only', 'http-root', '--impl', ada];
  expect(await commandWith({}, toolRoot(), ...command)).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('1 of 1 points'),
  });
  markAsOwnCode(ada);
  expect((await commandWith({}, toolRoot(), ...command)).stdout).toContain('outside: true true');
});

it('hides files and other processes from code in that jail', { tags: ['jail'] }, async () => {
  const sandbox = openJail();
  onTestFinished(sandbox.remove);
  const paths = [SOLUTION, join(toolRoot(), '.git'), `/proc/${process.pid}/environ`, '/box/dist/runner.cjs'];
  const code = `${JSON.stringify(paths)}.filter(fs.existsSync).join()`;
  const [program, ...args] = [...sandbox.confinement.judge, ...sandbox.confinement.launcher];
  expect((await execa(program, [...args, process.execPath, '-p', code])).stdout).toBe('/box/dist/runner.cjs');
});

it('opens no jail for a course that the jail would show', { tags: ['jail'] }, async () => {
  vi.stubEnv('DS_LABS_COURSE', '/usr/share');
  await expect(openSandbox('bubblewrap')).rejects.toThrow('Move the course');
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
  vi.stubEnv('GH_TOKEN', '');
  vi.stubEnv('CANVAS_TOKEN', 'made-up');
  expect(secretsInReach(ada, LAB)).toBe('$CANVAS_TOKEN');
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
