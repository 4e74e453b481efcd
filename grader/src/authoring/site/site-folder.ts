/** Writes a site into a folder that may have other files, such as a clone for GitHub Pages with its README. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Tree } from '../../course/assignment-manifest.ts';
import { writeOutputFolder } from '../../files/output-folder.ts';
import { isInside } from '../../files/real-path.ts';
import { Written } from '../../files/written.ts';
import { UsageError } from '../../usage-error.ts';

/** Makes GitHub Pages serve the files as they are. It also tells a site from our other output, such as a report. */
const MARKER = '.nojekyll';

/** Throws `UsageError` if publishing `folder` would publish data about students. */
export function requireSiteFolder(folder: string, privateFolder: string): void {
  const written = Written.inFolder(folder);
  if (!written.isEmpty && !written.hasPath(join(folder, MARKER)))
    throw new UsageError(
      `${folder} has the output of another command, such as a report. Choose another folder.`,
    );
  if (existsSync(privateFolder) && isInside(privateFolder, folder))
    throw new UsageError(
      `${folder} contains the private folder, which must not be published. Choose another folder.`,
    );
}

export function writeSite(folder: string, site: Tree): void {
  writeOutputFolder(folder, [...site, [MARKER, '']], /^\.nojekyll$/, 'public');
}
