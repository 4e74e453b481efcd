/** The folder with all labs that a visitor can download. */
import { strToU8, unzipSync, zipSync } from 'fflate';
import type { Change } from './changes.ts';

const LAB_FOLDER = /^[^/]+\/skeletons\/([^/]+)\//;

/** Applies her changes to each lab in `zip`, the site's copy of the folder that `learn` makes. */
export function folderZip(
  zip: Uint8Array,
  changesOf: (folder: string) => readonly Change[],
): { readonly name: string; readonly bytes: Uint8Array<ArrayBuffer> } {
  const files = unzipSync(zip);
  const paths = Object.keys(files);
  const labs = new Map(
    paths.flatMap((path) => {
      const [prefix, folder] = LAB_FOLDER.exec(path) ?? [];
      return prefix === undefined || folder === undefined ? [] : [[prefix, folder] as const];
    }),
  );
  for (const [prefix, folder] of labs) {
    for (const { path, text } of changesOf(folder)) {
      if (text === null) delete files[prefix + path];
      else files[prefix + path] = strToU8(text);
    }
  }
  // The page waits for this, and the folder has megabytes.
  return { name: `${paths[0]?.split('/')[0]}.zip`, bytes: zipSync(files, { level: 1 }) };
}
