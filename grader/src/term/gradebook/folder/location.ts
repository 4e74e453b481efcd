import { statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { manualPage } from '../../../course/command-line.ts';
import { tableFiles } from '../../../files/csv.ts';
import { isInside } from '../../../files/real-path.ts';
import { notePrivateFolder } from '../../../files/sharing.ts';
import { UsageError } from '../../../usage-error.ts';
import { hasCurrentFormat } from './folder-format.ts';
import { undoInterruptedChange } from './journal.ts';

/** The private folder that the user chose, with `--private` or `$LABS_PRIVATE`. */
function namedPrivateFolder(option: string | undefined): string | undefined {
  return option ?? (process.env.LABS_PRIVATE || undefined);
}

/**
 * The absolute path of the private folder, by default next to the repository. The default folder may not exist. Throws
 * `UsageError` if the user chose a folder that doesn't exist or is in the repository. Undoes a change that was interrupted there.
 */
export function privateFolderPath(option: string | undefined): string {
  const named = namedPrivateFolder(option);
  const path =
    named === undefined
      ? join(courseRoot(), '..', 'distributed-systems-labs-private')
      : outsideRepository(requireFolder(resolve(named)));
  notePrivateFolder(path);
  undoInterruptedChange(path);
  return path;
}

/** Like `privateFolderPath`, but always throws `UsageError` if the folder doesn't exist. */
export function privateFolderAt(option: string | undefined): string {
  return requireFolder(privateFolderPath(option));
}

/** Returns the absolute path. Throws `UsageError` if it is in the repository, where personal data could be published. */
export function outsideRepository(path: string): string {
  const absolute = resolve(path);
  if (isInside(absolute, courseRoot())) {
    throw new UsageError(
      `${path} is inside the repository, where personal data could be published. Choose a path outside.`,
    );
  }
  return absolute;
}

function requireFolder(path: string): string {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === true) {
    // Throws for a folder of a newer release.
    hasCurrentFormat(path);
    return path;
  }
  throw new UsageError(
    `The private folder ${path} does not exist.\nCreate it as described in ${manualPage('for-teachers/running-a-term.md')}, or choose another one with --private or $LABS_PRIVATE.`,
  );
}

export function hasRoster(folder: string): boolean {
  return tableFiles(join(folder, 'roster.csv')).length > 0;
}
