// npm runs this after `npm ci`, before `npm pack`, and to install from git.
import { spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');

/** Lists the files that differ from what the checkout has fetched, so that `update` never takes a lecturer's edit for ours. */
function recordEdits() {
  const git = (...args) => spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  const ours = git('merge-base', 'HEAD', 'origin/HEAD').stdout?.trim() || 'HEAD';
  const lists = [
    git('diff', '--name-only', '--no-renames', '-z', ours),
    git('ls-files', '--others', '-z', 'labs', 'skeletons', 'docs'),
  ];
  if (lists.some(({ status }) => status !== 0)) return;
  // The names of private files are secret too.
  const paths = lists
    .flatMap(({ stdout }) => stdout.split('\0'))
    .filter((path) => /^(labs|skeletons|docs|\.github)\//.test(path));
  writeFileSync(join(root, 'dist', 'edits.json'), JSON.stringify(paths));
}

// `init` also packs the installed package, which is already built.
if (existsSync(join(import.meta.dirname, 'build.mjs'))) {
  const { buildAll, isStale } = await import('./build.mjs');
  if (isStale()) await buildAll();
  if (existsSync(join(root, '.git'))) recordEdits();
}
