/** Zip files and folders, whose files are read only when they are needed. */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { listFiles } from '../../files/list.ts';
import { UsageError } from '../../usage-error.ts';

export interface Entry {
  /** With forward slashes. */
  readonly path: string;
  /** When unpacked. */
  readonly size: number;
  /** Its position in the archive, which can have the same path twice. */
  readonly index: number;
}

export interface Archive {
  readonly entries: readonly Entry[];
  /** Throws if one of the files is damaged. */
  readonly read: (entries: readonly Entry[]) => (readonly [Entry, Uint8Array])[];
}

const SKIPPED = /(^|\/)(node_modules|\.git|\.lab|__MACOSX|\.DS_Store)(\/|$)|\/$/i;

export function isSkipped(path: string): boolean {
  return SKIPPED.test(path);
}

/** Throws if the bytes are not a zip file. */
export function openZip(bytes: Uint8Array): Archive {
  const entries: (Entry & { readonly name: string })[] = [];
  unzipSync(bytes, {
    filter: ({ name, size, originalSize }) => {
      const path = name.replaceAll('\\', '/');
      entries.push({ name, path, size: Math.max(size, originalSize), index: entries.length });
      return false;
    },
  });
  const read: Archive['read'] = (wanted) => {
    const nameOf = ({ index }: Entry): string => entries[index]?.name ?? '';
    const indexes = new Set(wanted.map(({ index }) => index));
    if (new Set(wanted.map(nameOf)).size < wanted.length) throw new Error('two files have the same name');
    let index = 0;
    const files = unzipSync(bytes, { filter: () => indexes.has(index++) });
    return wanted.map((entry) => [entry, files[nameOf(entry)] ?? new Uint8Array()]);
  };
  return { entries: entries.filter(({ path }) => !isSkipped(path)), read };
}

/** Opens the zip file or folder in `--from`. Throws `UsageError`. */
export function openDownload(from: string): Archive {
  const stat = statSync(from, { throwIfNoEntry: false });
  if (stat === undefined) throw new UsageError(`--from: there is no file or folder ${from}.`);
  if (stat.isDirectory()) {
    const files = listFiles(from).map((name) => ({ name, path: name.replaceAll('\\', '/') }));
    const kept = files.filter(({ path }) => !isSkipped(path));
    const sizeOf = (name: string): number => statSync(join(from, name), { throwIfNoEntry: false })?.size ?? 0;
    return {
      entries: kept.map(({ name, path }, index) => ({ path, size: sizeOf(name), index })),
      read: (wanted) => wanted.map((one) => [one, readFileSync(join(from, kept[one.index]?.name ?? ''))]),
    };
  }
  try {
    return openZip(readFileSync(from));
  } catch (error) {
    throw new UsageError(
      `${from} can't be unpacked: ${error instanceof Error ? error.message : error}. Unpack it yourself, and name the folder.`,
    );
  }
}
