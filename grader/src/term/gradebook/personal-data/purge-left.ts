/** The copies that a purge can't delete, and how staff can remove them. */
import { lstatSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { quote } from '../../../course/shell-text.ts';
import { WRITTEN_FILE } from '../../../files/written.ts';
import { plainText } from '../../../plain-text.ts';
import { isArchive } from '../folder/folder-format.ts';
import { CRON_LOG } from '../folder/output.ts';
import { childrenOf, TERM_FILES } from './archive.ts';
import { agesIn, GENERATED, readRows, SETTINGS } from './purge.ts';
import { olderThan, parseLimit } from './purge-dates.ts';
import { findHistory, type History, hasOldCommits } from './purge-history.ts';
import { collectedClones, uploadFolders } from './purge-related.ts';

/** These have no data about people. */
const HARMLESS =
  /^(course\.json|starter-code|\.synthetic-term|\.git|\.gitignore|\.gitattributes|(\.change|deadline)\.lock.*)$/;
/** Staff also save their own files in oral/ and similarity/. */
const IN_SHARED_FOLDERS = /^(oral|similarity)\/(lab\d+|drafts|index\.html|marking\.(csv|xlsx))$/;
const SHARED_FOLDERS = ['oral', 'similarity'];

/**
 * Describes all in `folder` that may still have data from before `before`. Empty if there is nothing.
 * `hasDeleted`: whether this purge has just deleted something.
 */
export function describeLeft(
  folder: string,
  before: string,
  course: DatedCourse,
  hasDeleted: boolean,
): string[] {
  const isOld = olderThan(before);
  const named = readRows(folder, 'submissions.csv').rows.map((row) => row.cell('repository'));
  const work = [
    ...new Set([...named, ...collectedClones(folder)].map((path) => relative(folder, resolve(folder, path)))),
  ].filter((path) => path !== '' && path.split(sep)[0] !== '..');
  const archives = childrenOf(join(folder, 'archive'))
    .map((name) => join('archive', name))
    .filter((path) => isArchive(join(folder, path)));
  const known = new Set([...work, ...archives, ...uploadFolders(folder), ...SETTINGS, CRON_LOG, 'results']);
  for (const name of GENERATED) if (!SHARED_FOLDERS.includes(name)) known.add(name);
  const isKnown = (path: string): boolean =>
    known.has(path) ||
    HARMLESS.test(path) ||
    path.endsWith(WRITTEN_FILE) ||
    (!path.includes(sep) && TERM_FILES.test(path)) ||
    IN_SHARED_FOLDERS.test(path.replaceAll(sep, '/'));
  const unknown = childrenOf(folder).flatMap((name) => unknownIn(folder, name, isKnown).paths);
  const oldArchives = archives.filter((path) => {
    const ages = agesIn(join(folder, path), isOld, course);
    return ages.length === 0 || ages.includes(true);
  });
  const oldClones = work.filter((path) => hasOldCommits(join(folder, path), parseLimit(before)));
  // If the date is before the whole term, its history has nothing to do with this purge.
  const isUntouched = !hasDeleted && agesIn(folder, isOld, course).length > 0;
  const history = findHistory(folder, isUntouched ? isOld : undefined);
  const removal = (paths: readonly string[]): string[] => paths.map((path) => remove(join(folder, path)));
  return [
    ...section(
      "purge doesn't know what is in these files. Move those without personal data out of the folder, and delete the others:",
      removal(unknown),
    ),
    ...section(
      `These archives may have data from before ${before}, and are never changed. To delete them:`,
      removal(oldArchives),
    ),
    ...section(
      `These clones have commits from before ${before}. Each is deleted with its last submission, so purge again with a later date:`,
      oldClones.map((path) => `  ${path}`),
    ),
    ...(history ? describeHistory(history) : []),
  ].map((text) => plainText(text));
}

/** The largest parts of `path` that have unknown files and no known one. */
function unknownIn(
  folder: string,
  path: string,
  isKnown: (path: string) => boolean,
): { paths: string[]; hasKnown: boolean } {
  if (isKnown(path)) return { paths: [], hasKnown: true };
  if (!lstatSync(join(folder, path)).isDirectory()) return { paths: [path], hasKnown: false };
  const parts = childrenOf(join(folder, path)).map((name) => unknownIn(folder, join(path, name), isKnown));
  const paths = parts.flatMap((part) => part.paths);
  const hasKnown = parts.some((part) => part.hasKnown);
  return { paths: hasKnown || paths.length === 0 ? paths : [path], hasKnown };
}

function describeHistory({ gitFolder, isShared, remotes }: History): string[] {
  const others = isShared ? ', also those of files outside the private folder' : '';
  return [
    `Git's history still has earlier versions of the files. This deletes all commits${others}, and keeps the current files:`,
    remove(gitFolder),
    ...section(
      "Also delete these remote repositories, and each assistant's clone:",
      remotes.map((address) => `  ${address}`),
    ),
  ];
}

function section(title: string, items: readonly string[]): string[] {
  return items.length === 0 ? [] : [title, ...items];
}

function remove(path: string): string {
  return `  rm -rf ${quote(path)}`;
}
