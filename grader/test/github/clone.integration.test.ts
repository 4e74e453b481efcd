import { readdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, vi } from 'vitest';
import { git, line } from '../../src/git.ts';
import { Clone } from '../../src/platforms/github/clone.ts';
import { fetchedHeads } from '../../src/platforms/github/heads.ts';
import { writeInto } from '../gradebook/folders.ts';
import { scratchFolder } from '../scratch-folder.ts';

function repositories() {
  const [remote, folder] = [scratchFolder(), scratchFolder()];
  const url = pathToFileURL(remote).href;
  git(remote, ['init', '-q', '--bare']);
  const tree = line(git(remote, ['mktree'], { input: '' }));
  /** Packed references can differ only in case on any disk. */
  const setBranches = (...names) => {
    const identity = ['-c', 'user.name=n', '-c', 'user.email=e'];
    const heads = names.map((name) => ({
      name,
      commit: line(git(remote, [...identity, 'commit-tree', '-m', name, tree])),
    }));
    const rows = heads.map(({ name, commit }) => `${commit} refs/heads/${name}\n`);
    writeInto(remote, { 'packed-refs': rows.join('') });
    return heads;
  };
  return { url, folder, setBranches, clone: new Clone(folder, url, '') };
}

it('fetches branches whose names differ only in case, and names no file after them', () => {
  const { url, folder, setBranches, clone } = repositories();
  expect(clone.fetchBranches(url)).toEqual([]);
  const heads = setBranches('Fix', 'Lab3/timer', 'fix', 'lab3');
  expect(clone.fetchBranches(url)).toEqual(heads);
  for (const { commit } of heads) expect(clone.entries(commit, [])).toEqual([]);
  expect(readdirSync(join(folder, 'refs'), { recursive: true }).join()).not.toMatch(/fix|lab3/i);
});

it('continues with a clone of version 10, and forgets deleted branches', () => {
  const { url, folder, setBranches, clone } = repositories();
  setBranches('gone', 'lab3');
  git(folder, ['fetch', '-q', url, '+refs/heads/*:refs/branches/*']);
  const heads = setBranches('lab3/timer');
  expect([clone.fetchBranches(url), fetchedHeads(folder)]).toEqual([heads, heads]);
});

it("follows a new default branch whose name collides with the old one's", () => {
  const { url, folder, setBranches, clone } = repositories();
  for (const name of ['lab3', 'lab3/timer', 'lab3']) {
    const [{ commit }] = setBranches(name);
    expect([clone.fetchBranch(url, name), line(git(folder, ['rev-parse', 'HEAD']))]).toEqual([
      commit,
      commit,
    ]);
  }
});

it('never works on the repository around a clone that has lost its empty folders', () => {
  const { url, setBranches } = repositories();
  const [{ commit }] = setBranches('lab');
  const shared = scratchFolder();
  git(shared, ['init', '-q', '-b', 'main']);
  git(shared, ['-c', 'user.name=n', '-c', 'user.email=e', 'commit', '-q', '--allow-empty', '-m', 'Hers']);
  writeInto(shared, { 'ann.git/HEAD': 'ref: refs/heads/master\n' });
  expect(new Clone(join(shared, 'ann.git'), url, '').fetchBranch(url, 'lab')).toBe(commit);
  expect(line(git(shared, ['log', '--all', '--format=%s']))).toBe('Hers');
});

it('fetches with the announced defaults of git 3', () => {
  const { url, setBranches } = repositories();
  const heads = setBranches('lab');
  const programs = scratchFolder();
  const script = `#!/bin/sh
: "\${GIT_DEFAULT_HASH:=sha256}"
export GIT_DEFAULT_HASH PATH='${process.env.PATH}'
exec git -c safe.bareRepository=explicit "$@"`;
  writeFileSync(join(programs, 'git'), script, { mode: 0o755 });
  vi.stubEnv('PATH', `${programs}${delimiter}${process.env.PATH}`);
  expect(new Clone(scratchFolder(), url, '').fetchBranches(url)).toEqual(heads);
});
