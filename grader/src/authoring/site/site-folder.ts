/** The folder of a site holds only the site, and what git and the host need. A new site replaces the old one as a whole. */
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { Tree } from '../../course/assignment-manifest.ts';
import { entriesIn, formatPaths, writeOutputFolder } from '../../files/outputs.ts';
import { WRITTEN_FILE, Written } from '../../files/written.ts';
import { UsageError } from '../../usage-error.ts';

/** Makes GitHub Pages serve the files as they are. It also tells a site from our other output, such as a report. */
const MARKER = '.nojekyll';
const KEPT = /^(\.git(\/|$)|CNAME$)|(^|\/)(\.DS_Store|Thumbs\.db)$/;

/** Throws `UsageError` if `folder` has files that are no part of an earlier site. */
export function requireSiteFolder(folder: string): void {
  const written = Written.inFolder(folder);
  const isSite = written.hasPath(join(folder, MARKER));
  const isOurs = (path: string): boolean =>
    isSite && (path === WRITTEN_FILE || written.hasPath(join(folder, path)));
  const others = entriesIn(folder).filter((path) => !KEPT.test(path) && !isOurs(path));
  if (others.length === 0) return;
  throw new UsageError(
    `Nothing was written, because ${folder} has files that --site didn't write:\n${formatPaths(others)}\nMove them, or choose a new folder.`,
  );
}

export function writeSite(folder: string, site: Tree): void {
  // A folder such as public_html may be a link, which must stay one.
  const real = existsSync(folder) ? realpathSync(folder) : folder;
  // A web server runs as another user.
  writeOutputFolder(real, [...site, [MARKER, '']], /^\.nojekyll$/, 0o755);
}
