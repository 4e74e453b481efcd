/** Reads a plain folder, which has one subfolder or archive for each student or group. Staff made it, so they can fix what is unclear. */
import { posix } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import type { Entry } from '../../files/zip.ts';
import { plainText } from '../../plain-text.ts';
import { wantedOf } from '../../submissions/overlay.ts';
import { isOfOtherLab } from '../../submissions/selection.ts';
import { groupBy } from '../../term/lookup.ts';
import { UsageError } from '../../usage-error.ts';
import type { OpenDownload } from './archive.ts';
import type { Author, Authors } from './authors.ts';
import type { Found } from './found.ts';
import type { Layout, Upload } from './layout.ts';

/** Hidden entries at the top, and the files that macOS and Windows add by themselves. */
const CLUTTER = /^\.|(^|\/)(\._[^/]*|Thumbs\.db|desktop\.ini)$/i;
/** Some of these can't be unpacked. Their students then need attention, instead of seeming to have no work. */
const ARCHIVE = /\.(zipx?|7z|rar|tar(\.\w+)?|t[gbx]z2?)$/i;
/** Archives that can't be opened, such as the unfinished download `ada.zip.part`. */
const BROKEN_ARCHIVE = /\.(zip|7z|rar|tar|t?gz|bundle)(\.|$)/i;

/** An entry with its path in the plain folder, which may be inside other folders. */
interface Item extends Entry {
  readonly inner: string;
  readonly isLink: boolean;
}

/** Undefined if no entry has the name of a student or group. Throws `UsageError` if an entry doesn't belong to exactly one. */
export function plainLayout(from: string, download: OpenDownload, authors: Authors): Layout | undefined {
  const items = unwrapped(
    [
      ...download.entries.map((entry) => ({
        ...entry,
        inner: entry.path.replace(/^\.\//, ''),
        isLink: false,
      })),
      ...download.links.map((path) => ({ path, inner: path, size: 0, index: -1, isLink: true })),
    ],
    (name) => isOwner(name, authors),
  );
  if (items === undefined) return undefined;
  const errors: string[] = [];
  const uploads: Upload[] = [];
  const owners = new Map<string, string>();
  for (const [top, own] of groupBy(items.filter(mayBeWork), topOf)) {
    const name = nameOf(top);
    const author = authors.inFolder(name);
    const { owner } = author.work ?? {};
    const twin = owner && owners.get(owner);
    if (owner !== undefined) owners.set(owner, top);
    const doubt = doubtAbout(author);
    if (own.some(({ inner, isLink }) => isLink && inner === top))
      errors.push(`${top} is a link; put a copy in its place`);
    else if (!top.endsWith('/') && !ARCHIVE.test(top))
      errors.push(`${top} is a loose file; move it to its author's subfolder`);
    else if (doubt !== undefined) errors.push(`${top} ${doubt}`);
    else if (twin) errors.push(`${twin} and ${top} both belong to ${owner}; keep only the one that counts`);
    const files = own
      .filter(({ isLink }) => !isLink)
      // An archive is unpacked under its name, and renaming it must not make it new work.
      .map((one) => ({
        ...one,
        fileId: '',
        file: one.inner.slice(top.length) || `work${top.slice(name.length)}`,
      }));
    if (files.length > 0) uploads.push({ platform: 'Folder', name, id: '', isLate: false, files });
  }
  for (const { inner } of items.filter((one) => !mayBeWork(one))) {
    const owner = ownerOfFile(inner, authors);
    if (BROKEN_ARCHIVE.test(inner) || (owner !== undefined && !owners.has(owner)))
      errors.push(`${inner} may be a submission; replace it with a subfolder or zip, or remove it`);
  }
  // A zipped folder `3/` for Lab 3 must not become the work of group 3.
  const [only, second] = owners;
  const inner = only && !second && otherWorkIn(only, items, authors);
  if (inner) errors.push(`${only[1]} holds ${inner}, which names someone else; rename or move one of them`);
  for (const { source, owner, email, name, time } of authors.sheet) {
    const given = owner || email || name;
    const doubt = time === '' ? undefined : doubtAbout(authors.inFolder(given));
    if (doubt !== undefined) errors.push(`${source}: "${given}" ${doubt}`);
  }
  if (errors.length > 0)
    throw new UsageError(plainText([`Nothing was collected from ${from}:`, ...errors].join('\n  ')));
  const others = items.filter((one) => one.isLink || !mayBeWork(one));
  return { uploads, others: others.map(({ path, isLink }) => (isLink ? `${path} (a link)` : path)) };
}

/** Whether the files at these paths are the subfolders or archives of several students or groups, and nothing else. */
export function isSortedByOwner(paths: readonly string[], authors: Authors): boolean {
  const all = paths.map((path) => ({ path, inner: path, size: 0, index: -1, isLink: false }));
  const items = unwrapped(all, (name) => isOwner(name, authors)) ?? [];
  const tops = [...new Set(items.filter(mayBeWork).map(topOf))];
  return tops.length > 1 && tops.every((top) => isOwner(nameOf(top), authors));
}

function isOwner(name: string, authors: Authors): boolean {
  return authors.inFolder(name).unassigned?.reason !== 'unknown';
}

/** Finds the owner of a file such as `bob.pdf`. Removes one extension at a time, because a login can have dots. */
function ownerOfFile(file: string, authors: Authors): string | undefined {
  const { name, ext } = posix.parse(file);
  return authors.inFolder(file).work?.owner ?? (ext === '' ? undefined : ownerOfFile(name, authors));
}

/** Leaves out the folders around the one whose entries have known names. */
function unwrapped(all: readonly Item[], isKnown: (name: string) => boolean): Item[] | undefined {
  const items = all.filter(({ inner }) => !CLUTTER.test(inner));
  const tops = [...new Set(items.filter(mayBeWork).map(topOf))];
  if (tops.some((top) => isKnown(nameOf(top)))) return items;
  const [only = ''] = tops;
  if (tops.length > 1 || !only.endsWith('/')) return undefined;
  return unwrapped(inside(only, items), isKnown);
}

function inside(top: string, items: readonly Item[]): Item[] {
  return items
    .filter(({ inner }) => inner.startsWith(top))
    .map((one) => ({ ...one, inner: one.inner.slice(top.length) }));
}

/** An entry of an owner's subfolder that has the name of another owner. */
function otherWorkIn(
  [owner, top]: readonly [string, string],
  items: readonly Item[],
  authors: Authors,
): string | undefined {
  const tops = new Set(inside(top, items).filter(mayBeWork).map(topOf));
  return [...tops].find((one) => (authors.inFolder(nameOf(one)).work?.owner ?? owner) !== owner);
}

/** Staff may keep notes and the table of times beside the submissions. */
function mayBeWork({ inner, isLink }: Item): boolean {
  return isLink || inner.includes('/') || inner.endsWith('.ts') || ARCHIVE.test(inner);
}

/** Such as `ada/` or `ada.zip`. */
function topOf({ inner }: Item): string {
  return inner.replace(/\/.*/s, '/');
}

function nameOf(top: string): string {
  return top.endsWith('/') ? top.slice(0, -1) : top.replace(ARCHIVE, '');
}

function doubtAbout({ unassigned }: Author): string | undefined {
  if (unassigned?.reason === 'unknown')
    return 'names no student or group of this lab; use a login, a student id or the name of a group, or remove it';
  return unassigned?.reason === 'ambiguous'
    ? `may mean ${unassigned.candidates.join(' or ')}; use the login of the student, or of a member of the group`
    : undefined;
}

/** Throws `UsageError` for the folder of another lab. Once stored, its files would be each student's latest work. */
export function requireFilesOfLab(from: string, lab: Lab, found: readonly Found[]): void {
  const names = (wantedOf(lab).required ?? []).map((path) => posix.basename(path));
  const isOfLab = (path: string): boolean =>
    names.includes(posix.basename(path)) && !isOfOtherLab(path, lab.manifest);
  const worked = found.filter(({ ownPaths }) => ownPaths.some(isOfLab));
  const others = found.filter((one) => !worked.includes(one) && !one.isStarterCode && !one.problem);
  // In the repositories of an earlier lab, a few students may have begun this one.
  if (worked.length > 0 && worked.length >= others.length) return;
  const file = `a file of ${labName(lab.manifest.id)} (${names.join(', ')}) that differs from the starter code`;
  const details =
    worked.length > 0
      ? [`If it isn't, remove those without one: ${others.map(({ upload }) => upload.name).join(', ')}`]
      : found.flatMap(({ upload, problem }) => (problem ? `${upload.name}: ${problem}` : []));
  const fact = worked.length > 0 ? `Most submissions in ${from} lack` : `No submission in ${from} has`;
  throw new UsageError(
    plainText(
      [`${fact} ${file}. Is it the folder of another lab? Nothing was collected.`, ...details].join('\n  '),
    ),
  );
}
