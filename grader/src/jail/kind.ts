import { existsSync, type Stats, statSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../usage-error.ts';

/** Whether a path is a plain folder, or a repository or bundle. Throws `UsageError` if it doesn't exist. */
export function kindOf(path: string): 'folder' | 'git' {
  const stat = statOf(path);
  if (stat === undefined)
    throw new UsageError(`Submission not found: ${path}. It must be a repository, a bundle or a folder.`);
  if (stat.isFile()) return 'git';
  const isRepository =
    existsSync(join(path, '.git')) || (existsSync(join(path, 'HEAD')) && existsSync(join(path, 'objects')));
  return isRepository ? 'git' : 'folder';
}

/** Returns `undefined` for invalid paths too, where `statSync` throws. */
function statOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}
