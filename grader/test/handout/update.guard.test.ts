import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { requirePlainClone } from '../../src/authoring/handout/plain-clone.ts';
import { writeRepository } from '../../src/authoring/handout/repository.ts';
import { updateHandout } from '../../src/authoring/handout/update.ts';
import { zipOfUpdate } from '../../src/authoring/handout/update-zip.ts';
import { hashesOf, MANIFEST, type Tree } from '../../src/course/assignment-manifest.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { git } from './handout.ts';

const space = scratchFolder();
const template = join(space, 'template');
let clone = '';
let count = 0;

/** The files of a small assignment repository. */
function handout(files: Readonly<Record<string, string>>): Tree {
  const tree = new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)]));
  const manifest = {
    schema: 'lab-handout/1',
    tool: { name: 'distributed-systems-labs', version: '0.1.0' },
    labs: ['lab3'],
    student: ['skeletons'],
    given: ['skeletons/lab3-a/given.ts'],
    files: hashesOf(tree),
  };
  return new Map([...tree, [MANIFEST, Buffer.from(JSON.stringify(manifest))]]);
}

const FIRST = {
  'dist/cli.mjs': 'one\n',
  'labs/old.ts': 'old\n',
  'labs/checks.ts': 'a\nb\nc\nd\ne\n',
  'skeletons/lab3-a/own.ts': 'skeleton\n',
  'skeletons/lab3-a/given.ts': 'given\n',
};
const { 'labs/old.ts': _, ...LEFT } = FIRST;
const SECOND = {
  ...LEFT,
  'dist/cli.mjs': 'two\n',
  'labs/checks.ts': 'a\nb\nc\nd\nE\n',
  'labs/new.ts': 'new\n',
  'skeletons/lab3-a/own.ts': 'better skeleton\n',
  'skeletons/lab3-a/given.ts': 'new given file\n',
  'skeletons/lab4-b/new.ts': 'another lab\n',
};

beforeAll(() => {
  mkdirSync(template);
  writeRepository(template, handout(FIRST), 'Add Lab 3');
});
beforeEach(async () => {
  clone = join(space, `clone-${count++}`);
  await git(space, 'clone', '-q', template, clone);
});

const text = (path: string) => readFileSync(join(clone, path), 'utf8');
async function commit(path: string, content: string): Promise<void> {
  writeFileSync(join(clone, path), content);
  await git(clone, 'add', '-A');
  await git(clone, 'commit', '-qm', `Change ${path}`);
}
const update = (files: Readonly<Record<string, string>>) => updateHandout(clone, handout(files));

describe('handout --update', () => {
  it("packs no file of a student's own, except in a lab that is new", () => {
    const packed = (files, added) => {
      const { changed } = update(files);
      return Object.keys(unzipSync(zipOfUpdate(handout(files), added, changed))).filter((path) =>
        path.startsWith('skeletons/'),
      );
    };
    const given = 'skeletons/lab3-a/given.ts';
    expect(packed(SECOND, ['lab4'])).toEqual([given, 'skeletons/lab4-b/new.ts']);
    expect(packed({ ...SECOND, 'dist/cli.mjs': 'three\n', 'skeletons/lab3-a/more.ts': '' }, [])).toEqual([
      given,
    ]);
  });

  it('removes and merges files in a repository with SHA-256', async () => {
    const stream = await git(clone, 'fast-export', '--all');
    clone = join(space, 'sha256');
    await git(space, 'init', '-q', '--object-format=sha256', '-b', 'main', clone);
    execFileSync('git', ['fast-import', '--quiet'], { cwd: clone, input: `${stream}\n` });
    await git(clone, 'reset', '-q', '--hard');
    await commit('labs/checks.ts', 'A\nb\nc\nd\ne\n');
    await update(SECOND);
    expect([text('labs/checks.ts'), existsSync(join(clone, 'labs/old.ts'))]).toEqual([
      'A\nb\nc\nd\nE\n',
      false,
    ]);
  });

  it.each(['filter.x.clean', 'include.path', 'gpg.program', 'core.worktree', 'remote.origin.promisor'])(
    'refuses a folder with the git setting %s, and accepts the clone that it advises',
    async (name) => {
      await git(clone, 'config', name, name === 'core.worktree' ? space : 'true');
      const { stderr, exitCode } = await runCommand(space, 'handout', '--update', clone);
      expect([exitCode, stderr]).toEqual([2, expect.stringContaining(`\n  ${name}\n`)]);
      await git(space, ...stderr.split('instead:  git ')[1].split(' '));
      expect(() => requirePlainClone(`${clone}-clone`)).not.toThrow();
    },
  );

  it("doesn't overwrite a file that git ignores", async () => {
    await commit('.gitignore', 'new.ts\n');
    writeFileSync(join(clone, 'labs/new.ts'), 'mine\n');
    expect(() => update(SECOND)).toThrow(/Nothing was changed.*labs\/new\.ts/s);
    expect([text('labs/new.ts'), text('dist/cli.mjs')]).toEqual(['mine\n', 'one\n']);
  });

  it('adds, changes and deletes files, except those of the student', async () => {
    await commit('skeletons/lab3-a/own.ts', 'my work\n');
    await commit('skeletons/lab3-a/own.test.ts', 'my test\n');
    await commit('notes.md', 'mine\n');
    const done = update(SECOND);
    expect(done).toEqual({
      commit: expect.stringMatching(/^[0-9a-f]{40}$/),
      changed: [
        'dist/cli.mjs',
        'labs/checks.ts',
        'labs/new.ts',
        'labs/old.ts',
        'skeletons/lab3-a/given.ts',
        'skeletons/lab4-b/new.ts',
      ],
      changedByStudent: [],
      skippedStarterCode: ['skeletons/lab3-a/own.ts'],
    });
    expect(await git(clone, 'ls-files')).toBe(
      [
        'dist/cli.mjs',
        'handout.json',
        'labs/checks.ts',
        'labs/new.ts',
        'notes.md',
        'skeletons/lab3-a/given.ts',
        'skeletons/lab3-a/own.test.ts',
        'skeletons/lab3-a/own.ts',
        'skeletons/lab4-b/new.ts',
      ].join('\n'),
    );
    expect(text('skeletons/lab3-a/own.ts')).toBe('my work\n');
    expect(text('skeletons/lab3-a/given.ts')).toBe('new given file\n');
    expect(text('dist/cli.mjs')).toBe('two\n');
    expect(await git(clone, 'status', '--porcelain')).toBe('');
    expect(await git(clone, 'log', '-1', '--format=%b')).toContain('[skip ci]');
    expect(await git(clone, 'log', '-1', '--format=%P %s')).toMatch(
      /^[0-9a-f]{40} [0-9a-f]{40} Merge an update of the assignment$/,
    );
  });

  it('keeps changes of the student to other lines of the same file', async () => {
    await commit('labs/checks.ts', 'mine\nb\nc\nd\nmy e\n');
    const { changedByStudent } = update(SECOND);
    expect(changedByStudent).toEqual(['labs/checks.ts']);
    expect(text('labs/checks.ts')).toBe('mine\nb\nc\nd\nE\n');
  });

  it('restores files that the student deleted, and deletes obsolete ones', async () => {
    rmSync(join(clone, 'dist', 'cli.mjs'));
    await commit('labs/old.ts', 'changed\n');
    update(SECOND);
    expect(text('dist/cli.mjs')).toBe('two\n');
    expect(await git(clone, 'ls-files', 'labs/old.ts')).toBe('');
  });

  it('does not restore starter code that the student deleted', async () => {
    rmSync(join(clone, 'skeletons', 'lab3-a', 'own.ts'));
    await commit('skeletons/lab3-a/other.ts', 'instead\n');
    update(SECOND);
    expect(await git(clone, 'ls-files', 'skeletons/lab3-a')).toBe(
      'skeletons/lab3-a/given.ts\nskeletons/lab3-a/other.ts',
    );
  });

  it('can run again, with or without new files', async () => {
    update(SECOND);
    const head = await git(clone, 'rev-parse', 'HEAD');
    expect(update(SECOND)).toEqual({ changed: [], changedByStudent: [], skippedStarterCode: [] });
    expect(await git(clone, 'rev-parse', 'HEAD')).toBe(head);
    await commit('skeletons/lab3-a/own.ts', 'my work\n');
    expect(update({ ...SECOND, 'dist/cli.mjs': 'three\n' }).changed).toEqual(['dist/cli.mjs']);
    expect([text('dist/cli.mjs'), text('skeletons/lab3-a/own.ts')]).toEqual(['three\n', 'my work\n']);
  });

  it('rejects uncommitted changes and other repositories', async () => {
    appendFileSync(join(clone, 'labs', 'checks.ts'), 'x\n');
    expect(() => update(SECOND)).toThrow(/uncommitted changes \(labs\/checks\.ts\)/);
    await git(clone, 'checkout', '-q', '.');
    await commit(MANIFEST, '{}');
    expect(() => update(SECOND)).toThrow(/its handout\.json is invalid/);
    await git(clone, 'rm', '-q', MANIFEST);
    await git(clone, 'commit', '-qm', 'Gone');
    expect(() => update(SECOND)).toThrow(/its last commit has no handout\.json/);
    expect(text('dist/cli.mjs')).toBe('one\n');
  });
});
