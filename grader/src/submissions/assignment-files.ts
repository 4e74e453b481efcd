import { HandoutManifest, MANIFEST } from '../course/assignment-manifest.ts';
import { sha256 } from '../files/hash.ts';
import { parseValidJson } from '../files/json.ts';
import { MAX_BYTES } from './file-rules.ts';
import { type Entry, isFile } from './selection.ts';

/** Files that came with the assignment repository and aren't the student's, by path. */
export interface AssignmentFiles {
  readonly unchanged: readonly string[];
  readonly changed: readonly string[];
}

const BUILT = 'dist';
/** Documents, editor settings, and the file that `npm install` rewrites: changing them is nothing to report. */
const MAY_CHANGE = /^\.|\.md$|^package-lock\.json$/;
const MAX_TOTAL_BYTES = 32 * MAX_BYTES;

/** The manifest that came with the assignment repository. It may be an older version than the one in this checkout. */
export function manifestEntry(entries: readonly Entry[]): Entry | undefined {
  return entries.find((entry) => entry.path === MANIFEST && isSmallFile(entry));
}

/** The entries that a manifest lists and that aren't the student's, each with its original SHA-256. Nothing for an invalid manifest. */
export function listedEntries(
  entries: readonly Entry[],
  manifest: Buffer,
): ReadonlyMap<Entry, string> | undefined {
  const parsed = parseValidJson(manifest.toString('utf8'), HandoutManifest);
  if (parsed === undefined) return undefined;
  const students = new Set(parsed.student);
  const given = new Set(parsed.given);
  const hashes = new Map(Object.entries(parsed.files));
  const listed = new Map<Entry, string>();
  let bytes = 0;
  for (const entry of entries) {
    const hash = hashes.get(entry.path);
    const folder = entry.path.split('/', 1)[0] ?? '';
    const isStudents = students.has(folder) && !given.has(entry.path);
    if (hash === undefined || isStudents || folder === BUILT) continue;
    listed.set(entry, hash);
    if (isSmallFile(entry)) bytes += entry.size;
  }
  return bytes > MAX_TOTAL_BYTES ? undefined : listed;
}

/** Compares listed entries with their originals. `read` is called for small files only. */
export function compareFiles(
  listed: ReadonlyMap<Entry, string>,
  read: (entry: Entry) => Buffer | undefined,
): AssignmentFiles {
  const unchanged: string[] = [MANIFEST];
  const changed: string[] = [];
  for (const [entry, hash] of listed) {
    const content = isSmallFile(entry) ? read(entry) : undefined;
    const isSame = MAY_CHANGE.test(entry.path) || (content !== undefined && sha256(content) === hash);
    (isSame ? unchanged : changed).push(entry.path);
  }
  return { unchanged, changed };
}

/** Larger files can't be unchanged. */
export function isSmallFile(entry: Entry): boolean {
  return isFile(entry) && entry.size <= MAX_BYTES;
}
