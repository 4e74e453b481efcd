import type { Tree } from '../../course/assignment-manifest.ts';
import type { Lab } from '../../course/catalogue.ts';
import type { Platform } from '../../course/rules/platform.ts';
import { platformsIn, privateFolderPath, termRules } from '../../term/gradebook/gradebook.ts';
import { UsageError } from '../../usage-error.ts';
import { handoutTree } from './contents.ts';
import { findLeaks, type Leak } from './leak-scan.ts';
import { readSecrets } from './secrets.ts';

const MAX_LEAKS = 60;

/** The files of the assignment repository. Throws `UsageError` if they contain solutions, hidden checks or private data. */
export async function safeHandoutTree(
  root: string,
  labs: readonly Lab[],
  privateFolder: string | undefined,
  platforms: readonly Platform[] = platformsIn(privateFolderPath(privateFolder)),
): Promise<Tree> {
  const tree = await handoutTree(root, labs, termRules(privateFolderPath(privateFolder)), platforms);
  rejectLeaks(findLeaks(tree, readSecrets(root, privateFolder)));
  return tree;
}

export function rejectLeaks(leaks: readonly Leak[]): void {
  if (leaks.length === 0) return;
  const lines = leaks.slice(0, MAX_LEAKS).map(({ where, what }) => `  ${where}: ${what}`);
  const more = leaks.length > MAX_LEAKS ? [`  … and ${leaks.length - MAX_LEAKS} more`] : [];
  throw new UsageError(
    `Nothing was written, because the files contain secrets:\n${[...lines, ...more].join('\n')}`,
  );
}
