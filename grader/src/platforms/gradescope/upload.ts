import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import { isSmallFile } from '../../submissions/assignment-files.ts';
import { blobIds, type Overlay, overlay, shownPath } from '../../submissions/overlay.ts';
import { listFolder } from '../../submissions/read-folder.ts';
import { type Entry, UnreadableSubmission } from '../../submissions/selection.ts';

/** What macOS adds to a zip, and the folders of editors. */
const IGNORED = /(^|\/)(__MACOSX\/|\.)/;

/**
 * Finds a lab in an upload: loose files, a folder with any name, or a repository, at any depth. Throws `UnreadableSubmission` if it is
 * missing or ambiguous.
 */
export function readUpload(upload: string, lab: Lab): Overlay {
  const entries = listFolder(upload).filter(({ path }) => !IGNORED.test(path));
  const required = [...new Set(Object.values(lab.manifest.exports))];
  const found = foldersOf(entries, required, lab).map((prefix) =>
    readAt(upload, entries, prefix, required, lab),
  );
  const changed = found.filter(({ codeHash }) => codeHash !== undefined);
  const chosen = changed[0] ?? found[0];
  if (chosen === undefined)
    throw new UnreadableSubmission(
      `The upload has no files of this lab. Upload ${required.join(', ')} with the files that they import, the folder ${lab.manifest.folder}, or your repository.`,
    );
  const other = changed.find(({ codeHash }) => codeHash !== chosen.codeHash);
  if (other === undefined) return chosen;
  throw new UnreadableSubmission(
    `There is different work in ${shownPath(chosen.prefix)} and ${shownPath(other.prefix)}. Upload only the one that should count.`,
  );
}

/** The outermost folders with a required file. Those with the lab's name come first, because other labs have files with the same names. */
function foldersOf(entries: readonly Entry[], required: readonly string[], { manifest }: Lab): string[] {
  const paths = entries.map(({ path }) => path);
  const isOfChecks = (prefix: string): boolean =>
    `/${prefix}`.endsWith(`/labs/${manifest.folder}/`) && paths.includes(`${prefix}lab.ts`);
  const prefixes = paths.flatMap((path) =>
    required.filter((file) => `/${path}`.endsWith(`/${file}`)).map((file) => path.slice(0, -file.length)),
  );
  const all = [...new Set(prefixes)].filter((prefix) => !isOfChecks(prefix));
  const named = all.filter((prefix) => posix.basename(prefix) === manifest.folder);
  const isOfOtherLab = (prefix: string): boolean =>
    (/^lab\d+(?=-)/.exec(posix.basename(prefix))?.[0] ?? manifest.id) !== manifest.id;
  const likely = named.length > 0 ? named : all.filter((prefix) => !isOfOtherLab(prefix));
  return likely.filter((prefix) => !likely.some((outer) => outer !== prefix && prefix.startsWith(outer)));
}

function readAt(
  upload: string,
  entries: readonly Entry[],
  prefix: string,
  required: readonly string[],
  lab: Lab,
): Overlay {
  const inside = entries.filter(({ path }) => path.startsWith(prefix));
  const missing = required.filter((file) => !inside.some(({ path }) => path === prefix + file));
  const contents = new Map<string, Buffer>();
  const placed = inside.map((entry): Entry => {
    const name = entry.path.slice(prefix.length);
    // Loose files have lost their subfolders.
    const path = required.includes(name)
      ? name
      : (missing.find((file) => posix.basename(file) === name) ?? name);
    if (!isSmallFile(entry)) return { ...entry, path };
    const content = readFileSync(join(upload, entry.path));
    const [id] = blobIds(content);
    contents.set(id, content);
    return { ...entry, path, id };
  });
  const read = overlay(placed, lab, ({ id }) => contents.get(id) ?? Buffer.alloc(0), { whole: true });
  return { ...read, prefix: prefix + read.prefix };
}
