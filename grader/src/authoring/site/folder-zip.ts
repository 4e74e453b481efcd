/** The folder that a visitor downloads to go on with a terminal. */
import { zipSync } from 'fflate';
import type { Tree } from '../../course/assignment-manifest.ts';

/** The same files give the same bytes. Zip files have local times, so this one has no time zone. */
const TIME = '2020-01-01T12:00:00';

export const ZIPPED_FOLDER = 'my-labs';

export function folderZip(tree: Tree): Buffer {
  const entries = [...tree].map(([path, content]) => [`${ZIPPED_FOLDER}/${path}`, content]);
  return Buffer.from(zipSync(Object.fromEntries(entries), { mtime: TIME }));
}
