import { cpSync, existsSync, lstatSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { TOOL } from '../../src/course/tool.ts';
import { sha256 } from '../../src/files/hash.ts';
import { git, line } from '../../src/git.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { missingFiles } from '../site/read-site.ts';
import { commitAll, installTool, root, run, tarball } from './installed-tool.ts';

/** A repository of the working tree, including changes that aren't committed. */
function gitUrl() {
  const folder = scratchFolder();
  for (const path of line(git(root, ['ls-files', '-co', '--exclude-standard'])).split('\n'))
    if (existsSync(join(root, path))) cpSync(join(root, path), join(folder, path));
  commitAll(folder);
  return `git+${pathToFileURL(folder)}`;
}

function hashesIn(folder) {
  const files = readdirSync(folder, { recursive: true }).filter((path) =>
    lstatSync(join(folder, path)).isFile(),
  );
  return Object.fromEntries(files.map((path) => [path, sha256(readFileSync(join(folder, path)))]));
}

const { home, tool, course, npx, dsLabs } = installTool(gitUrl);

describe('the tool, installed from a git URL', () => {
  // So each test of an installed tool holds for both. The other files install the tarball, which is quicker.
  it('has the same files as a tarball', async () => {
    const folder = scratchFolder();
    await run(folder, ['tar', '-xzf', await tarball()]);
    expect(hashesIn(tool)).toEqual(hashesIn(join(folder, 'package')));
  });

  it('prints its version, and asks for a course outside one', async () => {
    expect((await dsLabs('--version', 0, home)).stdout).toBe(TOOL.version);
    expect((await dsLabs('lab3 --check', 2, home)).stderr).toContain('ds-labs init');
  });

  it('makes a repository for learning alone, outside a course', async () => {
    await npx('learn my-labs', 0, home);
    await run(join(home, 'my-labs'), ['npm', 'ci']);
    const { stdout } = await run(join(home, 'my-labs'), ['npm', 'start']);
    expect(stdout).toMatch(/Lab 7.*npm run lab1 -- --check/s);
  });

  it('makes a site for learning alone, outside a course', async () => {
    expect((await dsLabs('handout --site my-site --lab 1', 0, home)).stdout).toContain('for learning alone');
    expect(missingFiles(join(home, 'my-site'))).toEqual([]);
  });

  it('has entry points that Node imports, with types', async () => {
    const code = `
      import { Node } from '${TOOL.name}/student';
      import { defineLab } from '${TOOL.name}/author';
      // @ts-expect-error
      defineLab.missing;
      console.log(typeof Node, typeof defineLab);`;
    for (const name of ['use.mjs', 'typed.mts']) writeFileSync(join(home, name), code);
    expect((await run(home, ['node', 'use.mjs'])).stdout).toBe('function function');
    await run(home, 'npx tsc --noEmit --strict --module nodenext --types node typed.mts'.split(' '));
  });

  it('creates a course that installs elsewhere, and keeps its files in an update', async () => {
    await run(home, ['npx', 'ds-labs', 'init', 'my course']);
    await npx('new-lab lab12-broadcast');
    const clone = join(scratchFolder(), 'clone');
    commitAll(course);
    git(home, ['clone', '-q', course, clone]);
    expect((await run(clone, ['npm', 'ci'])).all).not.toContain('allowScripts');
    await run(clone, ['npm', 'install']);
    const versionsIn = (folder) => {
      const { packages } = JSON.parse(readFileSync(join(folder, 'package-lock.json'), 'utf8'));
      return Object.entries(packages).map(([path, { version }]) => `${path}@${version}`);
    };
    const untested = versionsIn(clone).filter((one) => !versionsIn(root).includes(one));
    expect(untested).toEqual(['@undefined', `node_modules/${TOOL.name}@${TOOL.version}`]);
    cpSync(await tarball(), join(clone, 'vendor/next.tgz'));
    await run(clone, ['npm', 'install', './vendor/next.tgz']);
    // As the workflow for official grading starts it.
    await run(clone, ['node', 'node_modules/.bin/ds-labs', 'lab12', '--check', '--solution']);
    const changed = line(git(clone, ['ls-files', '-mo', '--exclude-standard'])).split('\n');
    expect(changed.sort()).toEqual(['package-lock.json', 'package.json', 'vendor/next.tgz']);
  });
});
