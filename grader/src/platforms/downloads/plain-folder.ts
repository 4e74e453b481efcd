/** Reads a plain folder, which has one subfolder or archive for each student or group. Staff made it, so they can fix what is unclear. */
import { posix } from 'node:path';
import { formatPaths } from '../../files/outputs.ts';
import type { Archive, Entry } from '../../files/zip.ts';
import { plainText } from '../../plain-text.ts';
import { groupBy } from '../../term/lookup.ts';
import { UsageError } from '../../usage-error.ts';
import type { Author, Authors } from './authors.ts';
import type { Layout, Upload } from './layout.ts';
import { uploadsIn } from './layout.ts';

/** Hidden entries at the top, and the files that macOS and Windows add by themselves. */
const CLUTTER = /^\.|(^|\/)(\._[^/]*|Thumbs\.db|desktop\.ini)$/i;
/** Some of these can't be unpacked. Their students then need attention, instead of seeming to have no work. */
export const ARCHIVE = /\.(zipx?|7z|rar|tar(\.\w+)?|t[gbx]z2?)$/i;
/** Archives that can't be opened, such as the unfinished download `ada.zip.part`. */
const BROKEN_ARCHIVE = /\.(zip|7z|rar|tar|t?gz|bundle)(\.|$)/i;

/** An entry with its path in the plain folder, which may be inside other folders. */
interface Item extends Entry {
  readonly inner: string;
}

/** Undefined if no entry has the name of a student or group. Throws `UsageError` if an entry doesn't belong to exactly one. */
export function plainLayout(from: string, { entries }: Archive, authors: Authors): Layout | undefined {
  const items = unwrapped(
    entries.map((entry) => ({ ...entry, inner: entry.path.replace(/^\.\//, '') })),
    authors,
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
      // An archive is unpacked under its name, and renaming it must not make it new work.
      .map((one) => ({
        ...one,
        fileId: '',
        file: one.inner.slice(top.length) || `work${top.slice(name.length)}`,
      }));
    uploads.push({ platform: 'Folder', name, id: '', isLate: false, files });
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
    throw new UsageError(`Nothing was collected from ${plainText(from)}:\n${formatPaths(errors)}`);
  return { uploads, others: items.filter((one) => !mayBeWork(one)).map(({ path }) => path) };
}

/** Finds the owner of a file such as `bob.pdf`. Removes one extension at a time, because a login can have dots. */
function ownerOfFile(file: string, authors: Authors): string | undefined {
  const { name, ext } = posix.parse(file);
  return authors.inFolder(file).work?.owner ?? (ext === '' ? undefined : ownerOfFile(name, authors));
}

/** Leaves out the folders around the one whose entries have known names. */
function unwrapped(all: readonly Item[], authors: Authors): Item[] | undefined {
  const items = all.filter(({ inner }) => !CLUTTER.test(inner));
  const tops = [...new Set(items.filter(mayBeWork).map(topOf))];
  if (tops.some((top) => authors.inFolder(nameOf(top)).unassigned?.reason !== 'unknown')) return items;
  const [only = ''] = tops;
  if (tops.length > 1 || !only.endsWith('/')) return undefined;
  return unwrapped(inside(only, items), authors);
}

function inside(top: string, items: readonly Item[]): Item[] {
  return items
    .filter(({ inner }) => inner.startsWith(top))
    .map((one) => ({ ...one, inner: one.inner.slice(top.length) }));
}

/** An entry of an owner's subfolder that has the name of another owner, also in the form of Canvas or Moodle. */
function otherWorkIn(
  [owner, top]: readonly [string, string],
  items: readonly Item[],
  authors: Authors,
): string | undefined {
  const own = inside(top, items).filter(mayBeWork);
  const isOther = ({ work }: Author): boolean => (work?.owner ?? owner) !== owner;
  const { uploads } = uploadsIn(own.map((one) => ({ ...one, path: one.inner })));
  return (
    own.map(topOf).find((one) => isOther(authors.inFolder(nameOf(one)))) ??
    uploads.find((one) => isOther(authors.of(one)))?.files[0]?.path
  );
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
