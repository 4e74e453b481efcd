import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { plainText } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';

/** Files of tools, editors and operating systems. */
const GENERATED = /^(node_modules|\.lab|\.git|\.DS_Store|Thumbs\.db)$|(\.log|\.swp|~)$/;

/**
 * The files to hand out of a folder of the course `root`, without those that git ignores. Throws `UsageError` if git tracks only some
 * of them: the others could be a part of the lab as well as private notes. `vet` gets all of them before that, and may throw a better reason.
 */
export function folderFiles(
  root: string,
  folder: string,
  vet?: (paths: readonly string[]) => void,
): string[] {
  if (!existsSync(join(root, folder))) return [];
  const present = filesIn(root, folder);
  if (!isInRepository(root)) return present;
  const tracked = gitFiles(root, folder, '--cached');
  const others = new Set(gitFiles(root, folder, '--others', '--exclude-standard'));
  const untracked = present.filter((path) => others.has(path));
  // A repository around the course may ignore all of it.
  if (tracked.length === 0) return untracked.length === 0 ? present : untracked;
  if (untracked.length === 0) return tracked.filter((path) => existsSync(join(root, path)));
  vet?.(present.filter((path) => others.has(path) || tracked.includes(path)));
  throw new UsageError(
    plainText(
      `Nothing was written, because git tracks ${folder} without these files:\n  ${untracked.join('\n  ')}\nTo hand them out, \`git add\` them. Otherwise move them, or list them in .gitignore.`,
    ),
  );
}

function filesIn(root: string, folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !GENERATED.test(name))
    .flatMap((entry) => {
      const path = `${folder}/${entry.name}`;
      if (entry.isDirectory()) return filesIn(root, path);
      if (isFile(join(root, path))) return [path];
      throw new UsageError(
        plainText(`${path} is a link to no file, and can't be handed out. Replace it with a copy.`),
      );
    });
}

export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

function isInRepository(folder: string): boolean {
  return existsSync(join(folder, '.git')) || (dirname(folder) !== folder && isInRepository(dirname(folder)));
}

/** Runs with the user's settings, which may ignore more files, and in the folder itself, which may be a submodule. */
function gitFiles(root: string, folder: string, ...options: readonly string[]): string[] {
  const { status, stdout, stderr, error } = spawnSync('git', ['ls-files', '-z', ...options], {
    cwd: join(root, folder),
    encoding: 'utf8',
    maxBuffer: 64 * 1024 * 1024,
  });
  if (status !== 0)
    throw new UsageError(`git can't list the files of ${folder}: ${error?.message ?? stderr.trim()}`);
  return stdout.split('\0').flatMap((path) => (path === '' ? [] : `${folder}/${path}`));
}
