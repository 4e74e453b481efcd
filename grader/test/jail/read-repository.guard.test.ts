import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { openJail, type Sandbox } from '../../src/jail/sandbox.ts';
import type { Overlay } from '../../src/submissions/overlay.ts';
import { type ReadSubmission, readRepository } from '../../src/submissions/read-repository.ts';
import { UnavailableSubmission, UnreadableSubmission } from '../../src/submissions/selection.ts';
import { manifestOf, Repository, reference, skeleton } from '../attacks/repository.ts';
import { scratchFolder } from '../scratch-folder.ts';

const lab = readLab(4);
const FILES = reference('lab4');
const scratch = scratchFolder();
let sandbox: Sandbox;
let first = '';
let second = '';

describe('a repository', { tags: ['jail'] }, () => {
  beforeAll(() => {
    sandbox = openJail();
    const repository = new Repository(join(scratch, 'whole'));
    first = repository.commit(skeleton('lab4'));
    second = repository.commit(FILES, { parents: [first] });
    repository.write('.git/refs/heads/other', `${first}\n`);
    repository.git('bundle', 'create', '-q', '../whole.bundle', 'HEAD', 'main');
  });
  afterAll(() => sandbox.remove());

  const read = (name: string, revision = 'HEAD') =>
    readRepository(sandbox, join(scratch, name), revision, [lab]);
  const textOf = (from: ReadSubmission) => {
    const overlay = from.labs.get('lab4');
    if (overlay === undefined || overlay instanceof UnreadableSubmission)
      throw new Error(`${overlay?.message}`);
    return overlay.files.find(({ path }) => path === 'acceptor.ts')?.text;
  };

  it('is read at any revision, from a clone or a bundle', async () => {
    const [old, now] = [skeleton('lab4'), FILES].map((files) => files['skeletons/lab4-paxos/acceptor.ts']);
    for (const [name, revision, commit, text] of [
      ['whole', 'HEAD', second, now],
      ['whole', first, first, old],
      ['whole', 'other', first, old],
      ['whole', 'HEAD~1', first, old],
      ['whole.bundle', 'main', second, now],
      ['whole.bundle', first, first, old],
    ] as const) {
      const found = await read(name, revision);
      expect([found.commit, textOf(found)], `${name} ${revision}`).toEqual([commit, text]);
    }
  });

  it('with two folders for a lab is read from the folder that differs from the starter code', async () => {
    const repository = new Repository(join(scratch, 'twice'));
    const top = Object.fromEntries(
      Object.entries(FILES).map(([path, content]) => [path.replace('skeletons/', ''), content]),
    );
    repository.commit({ ...skeleton('lab4'), ...top });
    const found = await read('twice');
    expect(textOf(found)).toBe(FILES['skeletons/lab4-paxos/acceptor.ts']);
    const overlay = found.labs.get('lab4') as Overlay;
    expect(overlay.prefix).toBe('lab4-paxos/');
    expect(overlay.flags).toEqual([
      'the lab has two folders: graded lab4-paxos/, ignored skeletons/lab4-paxos/',
    ]);
  });

  it('with many ungraded files lists only some of them', async () => {
    const repository = new Repository(join(scratch, 'many'));
    const more = Object.fromEntries(Array.from({ length: 230 }, (_, i) => [`more/${i}.js`, `${i}`]));
    repository.commit({ ...FILES, ...manifestOf({}), ...more });
    const { outside, flags } = (await read('many')).labs.get('lab4') as Overlay;
    expect(outside.length).toBe(200);
    expect(flags).toEqual([expect.stringMatching(/^not graded: more\/.* and 225 more$/)]);
  });

  it('with SHA-256 object ids is read', async () => {
    mkdirSync(join(scratch, 'long'));
    const git = (...args: string[]) =>
      execFileSync('git', args, { cwd: join(scratch, 'long'), encoding: 'utf8' }).trim();
    git('init', '-q', '--object-format=sha256', '.');
    for (const [path, text] of Object.entries(FILES)) {
      mkdirSync(join(scratch, 'long', path, '..'), { recursive: true });
      writeFileSync(join(scratch, 'long', path), text);
    }
    git('add', '-A');
    git('-c', 'user.name=a', '-c', 'user.email=a@b', 'commit', '-q', '-m', 'x');
    const found = await read('long');
    expect(found.commit).toBe(git('rev-parse', 'HEAD'));
    expect(textOf(found)).toBe(FILES['skeletons/lab4-paxos/acceptor.ts']);
    expect(found.labs.get('lab4')).toMatchObject({ flags: [] });
  });

  it('is rejected if it or the commit does not exist', async () => {
    await expect(read('whole', 'f'.repeat(40))).rejects.toThrow(/no commit f{40}/);
    await expect(read('whole', '--output=/tmp/x')).rejects.toThrow(/no commit/);
    writeFileSync(join(scratch, 'text.bundle'), 'hello');
    await expect(read('text.bundle')).rejects.toThrow(UnreadableSubmission);
    await expect(read('nowhere')).rejects.toThrow(/No such repository/);
  });

  it('is invalid, not unavailable, if it breaks a rule of git', async () => {
    const invalid = new Repository(join(scratch, 'invalid'));
    const entry = { mode: '100644', name: 'a', id: invalid.blob('x') };
    invalid.commit({ ...FILES, twice: { mode: '40000', id: invalid.rawTree([entry, entry]) } });
    await expect(read('invalid')).rejects.toSatisfy((error) => error.constructor === UnreadableSubmission);
  });

  it('is rejected if an object or a bundle is truncated', async () => {
    const damaged = new Repository(join(scratch, 'damaged'));
    const commit = damaged.commit(FILES);
    const object = join(damaged.folder, '.git', 'objects', commit.slice(0, 2), commit.slice(2));
    truncateSync(object, 20);
    await expect(read('damaged')).rejects.toThrow(UnavailableSubmission);
    const bundle = readFileSync(join(scratch, 'whole.bundle'));
    writeFileSync(join(scratch, 'damaged.bundle'), bundle.subarray(0, bundle.length / 2));
    await expect(read('damaged.bundle', 'main')).rejects.toThrow(UnavailableSubmission);
  });
});
