import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { serveReport } from '../../src/term/report/serve.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { folderWith, writeInto } from './folders.ts';
import { course2020 } from './records.ts';
import { ADJUST, PROGRAM, RELEASE, smallTerm, testSimultaneousWrites } from './simultaneous.ts';

const read = (folder) => readBook(folder, course2020);
const run = (folder, ...args) => runCommand(folder, ...args, '--private', folder);
const succeed = async (...args) => expect(await run(...args)).toMatchObject({ exitCode: 0, stderr: '' });

testSimultaneousWrites(8);

/** Releases in a process that runs `fault` when it is about to write the release. */
function releaseWith(folder, fault) {
  const preload = `const fs = require('node:fs'); const write = fs.writeFileSync;
    fs.writeFileSync = (path, ...rest) => { if (String(path).includes('releases.jsonl')) { ${fault} } write(path, ...rest); };`;
  const args = ['-r', join(folderWith({ 'fault.cjs': preload }), 'fault.cjs'), PROGRAM, ...RELEASE];
  return execa(process.execPath, [...args, '--by', 'first', '--private', folder], { reject: false });
}

it.each([
  ['Ctrl+C', "process.kill(process.pid, 'SIGINT');", { signal: 'SIGINT' }],
  ['a kill', "write(path, '{'); process.kill(process.pid, 'SIGKILL');", { signal: 'SIGKILL' }],
  [
    'a full disk',
    "write(path, '{'); throw Object.assign(new Error(), { code: 'ENOSPC', syscall: 'write' });",
    { exitCode: 2, stderr: expect.stringMatching(/^Can't write .*releases\.jsonl: the disk is full/) },
  ],
])('%s stops a release, and does not block the next one', async (_, fault, ending) => {
  const folder = smallTerm();
  expect(await releaseWith(folder, fault)).toMatchObject({ ...ending, stdout: '' });
  expect(await run(folder, ...RELEASE, '--by', 'second')).toMatchObject({ exitCode: 0 });
  expect(read(folder).releases.map(({ by }) => by)).toEqual(['second']);
  expect(readdirSync(folder).filter((name) => /lock|scratch|journal/.test(name))).toEqual([]);
});

it.each([
  ['an archive', { SHA256SUMS: '' }, /archive/],
  [
    'a folder of a newer release',
    { 'format.json': '{"schema":"lab-private-folder/99"}' },
    /update the tool/i,
  ],
])('%s is not changed', async (_, files, message) => {
  const folder = smallTerm();
  writeInto(folder, files);
  const before = readdirSync(folder, { recursive: true });
  expect(await run(folder, ...ADJUST, '--by', 'ta')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringMatching(message),
  });
  expect(readdirSync(folder, { recursive: true })).toEqual(before);
});

it.each(['--no-rebase', '--rebase'])('the work of two assistants merges with git pull %s', async (how) => {
  const git = (cwd, ...args) =>
    execa('git', ['-c', 'user.name=TA', '-c', 'user.email=ta@example.org', ...args], { cwd });
  const commit = async (cwd) => {
    await git(cwd, 'add', '-A');
    await git(cwd, 'commit', '-m', 'Grade');
  };
  const [one, two] = [smallTerm(), scratchFolder()];
  await git(one, 'init');
  await commit(one);
  await git(two, 'clone', one, '.');
  for (const [by, folder] of Object.entries({ one, two })) {
    const sheet = folderWith({
      'm.csv': `packet,outcome,points,reason,by\nlab3/ada/ada,passed,5,good,${by}\n`,
    });
    await succeed(folder, ...ADJUST, '--by', by);
    await succeed(folder, 'oral', 'import', join(sheet, 'm.csv'));
    await succeed(folder, ...RELEASE, '--by', by);
    await succeed(folder, 'report');
    await commit(folder);
  }
  await git(two, 'pull', how, '--no-edit');
  await succeed(two, ...'confirm --student ada --lab 3 --reason twice --by ta'.split(' '));
  await succeed(two, ...RELEASE, '--by', 'both');
  // Both adjustments count, and the oral exam counts once.
  expect(read(two).releases.map(({ scores }) => scores.ada.points)).toEqual(['85.25', '85.25', '85.5']);
  const revoke = 'adjust --student ada --kind revoke --value a1 --reason r --by ta'.split(' ');
  expect((await run(two, ...revoke)).stderr).toContain('a1 is ambiguous');
});

describe('the served report', () => {
  const POINTS = { lab: 'lab3', owner: 'ada', points: '5', comment: 'agreed' };
  async function serve(folder) {
    const { address, close } = await serveReport({ folder, by: 'ta' });
    onTestFinished(close);
    return async (name, fields, origin = new URL(address).origin) => {
      const request = {
        method: 'POST',
        body: new URLSearchParams(fields),
        headers: { origin },
        redirect: 'manual',
      };
      return (await fetch(`${address}report/${name}`, request)).status;
    };
  }

  it('records a repeated form once, and the same points from another form again', async () => {
    const folder = smallTerm();
    const post = await serve(folder);
    for (const form of ['x', 'x', 'y', '', '']) expect(await post('adjust', { ...POINTS, form })).toBe(303);
    for (const _ of [1, 2]) expect(await post('release', { lab: 'lab3' })).toBe(303);
    expect(JSON.parse(readFileSync(join(folder, 'releases.jsonl'), 'utf8')).scores.ada.points).toBe('95');
  });

  it.each(['http://other.example', 'null'])('refuses a form from the origin %s', async (origin) => {
    const folder = smallTerm();
    expect(await (await serve(folder))('adjust', POINTS, origin)).toBe(403);
    expect(existsSync(join(folder, 'adjustments.csv'))).toBe(false);
  });
});
