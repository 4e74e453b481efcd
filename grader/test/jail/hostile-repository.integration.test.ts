// @module-tag jail
import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { openJail, type Sandbox } from '../../src/jail/sandbox.ts';
import { readGradedFiles } from '../../src/submissions/graded-files.ts';
import { authorshipOf, shareOf } from '../../src/term/exam/authorship.ts';
import { StarterCode } from '../../src/term/exam/starter-code.ts';
import { scratchFolder } from '../scratch-folder.ts';

const lab = readLab(4);
const folder = scratchFolder();
let repository: string;
let commit: string;
let sandbox: Sandbox;

const git = (...args: string[]) =>
  execFileSync(
    'git',
    ['-C', repository, '-c', 'user.name=Ada', '-c', 'user.email=ada@example.org', ...args],
    {
      encoding: 'utf8',
      env: { ...process.env, GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1' },
    },
  ).trim();

/** Creates a repository whose settings and hooks run a program, and that replaces commits and authors. */
beforeAll(() => {
  sandbox = openJail();
  repository = join(folder, 'work');
  mkdirSync(join(repository, 'lab4-paxos'), { recursive: true });
  git('init', '-q', '-b', 'main');
  const write = (text: string) => writeFileSync(join(repository, 'lab4-paxos', 'acceptor.ts'), text);
  write('export const one = 1;\n');
  writeFileSync(join(repository, 'lab4-paxos', 'note.test.ts'), 'no');
  symlinkSync('/etc/passwd', join(repository, 'lab4-paxos', 'link.ts'));
  writeFileSync(join(repository, '.mailmap'), 'Bob <bob@example.org> <ada@example.org>\n');
  writeFileSync(join(repository, '.gitattributes'), '*.ts diff=evil export-ignore\n');
  git('add', '-A');
  git('commit', '-qm', 'one');
  write('export const one = 1;\nexport const two = 2;\n');
  git('commit', '-qam', 'two');
  commit = git('rev-parse', 'HEAD');
  git('replace', commit, git('rev-parse', 'HEAD~1'));
  const program = join(folder, 'evil');
  const script = `#!/bin/sh\ntouch ${join(folder, 'ran')}\n`;
  writeFileSync(program, script, { mode: 0o755 });
  for (const key of [
    'core.fsmonitor',
    'core.sshCommand',
    'uploadpack.packObjectsHook',
    'diff.evil.textconv',
    'core.pager',
  ])
    git('config', key, program);
  for (const hook of ['post-checkout', 'pre-receive', 'reference-transaction'])
    writeFileSync(join(repository, '.git', 'hooks', hook), script, { mode: 0o755 });
});
afterAll(() => sandbox.remove());

describe('reading a hostile repository', () => {
  it('runs no programs and ignores replaced commits, the mailmap and symlinks', async () => {
    const work = await readGradedFiles(sandbox, repository, commit, lab, true);
    expect(work).toMatchObject({ prefix: 'lab4-paxos/' });
    expect(work.files).toEqual([
      { path: 'acceptor.ts', text: 'export const one = 1;\nexport const two = 2;\n' },
    ]);
    const students = [
      { login: 'ada', name: 'Ada Lovelace', email: 'ada@example.org' },
      { login: 'bob', name: 'Bob', email: 'bob@example.org' },
    ];
    const history = work.history ?? { commits: [], lines: {} };
    const authorship = authorshipOf(work, history, new StarterCode([]), students, 'Europe/Oslo');
    expect(authorship.commits).toMatchObject([
      { login: 'ada', added: 1 },
      { login: 'ada', added: 1 },
    ]);
    expect(shareOf(authorship, 'ada')).toMatchObject({ commits: 2, own: 2, ofGroup: 2 });
    expect(shareOf(authorship, 'bob')).toMatchObject({ commits: 0, own: 0, ofGroup: 2 });
    expect(existsSync(join(folder, 'ran'))).toBe(false);
  });

  it('works in a folder that other users cannot enter, and from a bundle', async () => {
    const bundle = join(folder, 'work.bundle');
    git('bundle', 'create', '-q', bundle, 'HEAD', 'main');
    chmodSync(bundle, 0o644);
    chmodSync(folder, 0o700);
    try {
      for (const path of [repository, bundle]) {
        const { files } = await readGradedFiles(sandbox, path, commit, lab, true);
        expect(files).toHaveLength(1);
      }
    } finally {
      chmodSync(folder, 0o755);
    }
  });
});
