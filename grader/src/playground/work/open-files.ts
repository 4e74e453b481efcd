/** Reads the files that a visitor picks: one zip file, or loose files. The rules and limits are those of a submission. */
import type { SourceFile } from 'harness/runtime';
import { decodeText } from '../../files/decode.ts';
import { ArchiveError, openZip } from '../../files/zip.ts';
import { label } from '../../plain-text.ts';
import { MAX_BYTES, MAX_ENTRIES } from '../../submissions/file-rules.ts';
import {
  basename,
  type Entry,
  foldersOf,
  isOfOtherLab,
  type Selection,
  select,
  selectIn,
  UnreadableSubmission,
  type Wanted,
} from '../../submissions/selection.ts';
import { UsageError } from '../../usage-error.ts';
import type { Exercise } from '../exercise.ts';
import { textAt } from './changes.ts';

type Lab = Pick<Exercise, 'id' | 'folder' | 'starter' | 'given' | 'patterns' | 'hasOwnTests'>;

export interface Opened {
  /** All files of the lab afterward. */
  readonly files: readonly SourceFile[];
  /** Sentences that say what was opened, and what was not. */
  readonly notes: readonly string[];
}

interface Source {
  readonly selection: Selection;
  /** Whether it replaces all files, and not only those with the same names. */
  readonly isWholeLab: boolean;
  readonly read: (entry: Entry) => Promise<Uint8Array>;
}

const MAX_NAMED = 5;
const MAX_NAME_LENGTH = 80;
/** What a browser adds to the name of a second download, as in `proposer (1).ts`. */
const COPY_NUMBER = / ?\(\d+\)(?=\.\w+$)/;

/** Combines the picked files with the `current` ones. Throws `UsageError`. */
export async function openFiles(
  picked: readonly File[],
  lab: Lab,
  current: readonly SourceFile[],
): Promise<Opened> {
  const { id, folder, patterns, given, starter, hasOwnTests } = lab;
  const required = starter.map(({ path }) => path).filter((path) => !given.includes(path));
  const wanted: Wanted = { id, folder, files: patterns, given, required, hasOwnTests };
  const zip = picked.find(({ name }) => /\.zip$/i.test(name));
  if (zip !== undefined && picked.length > 1) throw new UsageError('Open a zip file by itself.');
  try {
    const source = zip === undefined ? looseSource(picked, wanted, current) : await zipSource(zip, wanted);
    const opened: SourceFile[] = [];
    for (const entry of source.selection.taken)
      opened.push({ path: entry.path, text: textOf(await source.read(entry), entry.path) });
    const kept = current.filter(
      ({ path }) => textAt(opened, path) === null && (given.includes(path) || !source.isWholeLab),
    );
    const files = [...kept, ...opened];
    // The files that stay count too.
    selectIn(
      files.map(({ path, text }, index) => entryOf(path, new Blob([text]).size, index)),
      wanted,
      '',
      'With these files, the lab',
    );
    return { files, notes: await notesOf(source, lab) };
  } catch (error) {
    if (!(error instanceof UnreadableSubmission)) throw error;
    throw new UsageError(zip === undefined ? error.message : `${listed([zip.name])}: ${error.message}`);
  }
}

function looseSource(picked: readonly File[], lab: Wanted, current: readonly SourceFile[]): Source {
  const known = [...new Set([...current.map(({ path }) => path), ...(lab.required ?? [])])];
  // Loose files have lost their subfolders, and Windows doesn't mind the case of a name.
  const pathOf = (name: string): string | undefined =>
    known.includes(name) ? name : known.find((path) => basename(path).toLowerCase() === name.toLowerCase());
  const entries = picked.map(({ name, size }, index) =>
    entryOf(pathOf(name) ?? pathOf(name.replace(COPY_NUMBER, '')) ?? name, size, index),
  );
  if (!entries.some(({ path }) => known.includes(path))) throw notOfLab(picked, lab);
  if (entries.every(({ path }) => lab.given.includes(path)))
    throw new UsageError(`Given files can't be replaced: ${listed(lab.given)}.`);
  const twice = entries.find(({ path }, index) => entries.findIndex((one) => one.path === path) < index);
  if (twice !== undefined) throw new UsageError(`Two of these files are ${twice.path}. Open only one.`);
  const read = async ({ id }: Entry): Promise<Uint8Array> =>
    new Uint8Array(await new Response(picked[Number(id)]).arrayBuffer());
  return { selection: selectIn(entries, lab, '', 'Your selection'), isWholeLab: false, read };
}

async function zipSource(zip: File, lab: Wanted): Promise<Source> {
  const refuse = (error: unknown): never => {
    const reason = error instanceof ArchiveError ? error.message : 'it is damaged, or not a zip file';
    throw new UsageError(`${listed([zip.name])} can't be unpacked: ${reason}.`);
  };
  // If `openZip` failed to download its library, the visitor's file would get the blame.
  await import('@zip.js/zip.js').catch(() => {
    throw new UsageError(
      "The site didn't send its code for zip files. Check your connection, and reload this page.",
    );
  });
  const archive = await openZip(zip, MAX_ENTRIES).catch(refuse);
  const entries = archive.entries.map(({ path, size, index }) =>
    entryOf(path.replace(/^\.\//, ''), size, index),
  );
  if (foldersOf(entries, lab).length === 0) throw notOfLab([zip], lab);
  const selection = select(entries, lab);
  // Labs have files with the same names, and a download has its lab only in its own name.
  if (!zip.name.startsWith(lab.folder) && isOfOtherLab(`${zip.name}/${selection.prefix}`, lab))
    throw new UsageError(`${listed([zip.name])} is named after another lab. If it has this lab, rename it.`);
  const paths = [...selection.taken.map(({ path }) => path), ...lab.given];
  const read = async ({ id }: Entry): Promise<Uint8Array> => {
    const files = await archive.read(archive.entries.slice(Number(id), Number(id) + 1)).catch(refuse);
    return files[0]?.[1] ?? refuse(undefined);
  };
  return { selection, isWholeLab: (lab.required ?? []).every((path) => paths.includes(path)), read };
}

/** Its id is its position. */
function entryOf(path: string, size: number, index: number): Entry {
  return { path, size, mode: '100644', id: String(index) };
}

/** The editor has no byte order marks, and only one kind of line end. */
function normalized(text: string): string {
  return text.replace(/^\uFEFF+/, '').replace(/\r\n?/g, '\n');
}

function textOf(bytes: Uint8Array, path: string): string {
  return normalized(decodeText(bytes, path));
}

function notOfLab(picked: readonly File[], { required = [] }: Wanted): UsageError {
  return new UsageError(
    `Found no file of this lab in ${listed(picked.map(({ name }) => name))}. Open ${listed(required)}, or a zip file with them.`,
  );
}

async function notesOf({ selection, read }: Source, lab: Lab): Promise<string[]> {
  const { prefix, other, taken, copies, left } = selection;
  const changed: string[] = [];
  for (const copy of copies) {
    const text = copy.size > MAX_BYTES ? '' : textOf(await read(copy), copy.path);
    if (text !== normalized(textAt(lab.starter, copy.path) ?? '')) changed.push(copy.path);
  }
  const ignored = [
    ...left.filter(({ path }) => !basename(path).startsWith('.')),
    ...(other === undefined ? [] : [{ path: other || 'the top folder', why: 'a second copy of the lab' }]),
  ].map(({ path, why }) => (why === undefined ? path : `${path} (${why})`));
  return [
    `Opened ${listed(taken.map(({ path }) => path))}${prefix && ` from ${listed([prefix])}`}.`,
    ...(changed.length === 0 ? [] : [`Kept the given ${listed(changed)}, although your copy differs.`]),
    ...(ignored.length === 0 ? [] : [`Left out ${listed(ignored)}.`]),
  ];
}

function listed(names: readonly string[]): string {
  const shown = names.slice(0, MAX_NAMED).map((name) => label(name, MAX_NAME_LENGTH));
  return shown.join(', ') + (names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : '');
}
