/** What the buttons of the bar do. Each returns the sentences to show afterward, or throws `UsageError`. */

import { matcherOf } from '../../submissions/file-rules.ts';
import { labZip } from '../../submissions/lab-zip.ts';
import { UsageError } from '../../usage-error.ts';
import { type Change, filesOf, isSameWork } from './changes.ts';
import { folderZip } from './downloads.ts';
import { openFiles } from './open-files.ts';
import { siteOf, type TabWork } from './tab-work.ts';
import { prefixOf, readVersions } from './versions.ts';

const KEPT = 'Your previous code is under “Earlier versions”.';
/** The browser reads a download after the click has returned. */
const DOWNLOAD_LIFETIME_MS = 60_000;

export function saveAs(name: string, content: BlobPart): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), DOWNLOAD_LIFETIME_MS);
}

export function download({ exercise, files }: TabWork): string {
  const isOwn = matcherOf({ ...exercise, files: exercise.patterns });
  saveAs(`${exercise.folder}.zip`, labZip(files.filter(({ path }) => isOwn(path))));
  const place = exercise.site.isCourse ? 'your repository' : 'a folder with the labs';
  const target = `${exercise.hasOwnTests ? '' : 'skeletons/'}${exercise.folder}/`;
  return `To go on in ${place}, unpack ${exercise.folder}.zip into its ${target}.`;
}

/** It has all that she typed, also in a file that the site has since made a given one. */
export function downloadVersion({ exercise }: TabWork, changes: readonly Change[]): void {
  saveAs(
    `${exercise.folder}-earlier.zip`,
    labZip(filesOf({ starter: exercise.starter, given: [] }, changes)),
  );
}

export async function downloadFolder(work: TabWork, url: string): Promise<string> {
  const response = await fetch(url).catch(() => undefined);
  if (response?.ok !== true)
    throw new UsageError("The site didn't send its labs. Check your connection, or reload this page.");
  const unreadable: string[] = [];
  const folders: string[] = [];
  const changesOf = (folder: string): readonly Change[] => {
    folders.push(folder);
    if (folder === work.exercise.folder) return work.changes;
    if (work.problem === 'denied') return [];
    const stored = readVersions(localStorage, prefixOf('work', siteOf(work.exercise), folder));
    if (stored.unreadable.length > 0) unreadable.push(folder);
    return stored.versions[0]?.changes ?? [];
  };
  const { name, bytes } = folderZip(new Uint8Array(await response.arrayBuffer()), changesOf);
  saveAs(name, bytes);
  return [
    `${name} has all labs, with your code. Unpack it, run “npm ci” in its folder, and read README.md.`,
    ...(folders.includes(work.exercise.folder) ? [] : ['For the code of this page, use “Download”.']),
    ...unreadable.map((folder) => `It lacks a saved version of ${folder} that this page can't read.`),
  ].join(' ');
}

export async function open(work: TabWork, picked: readonly File[]): Promise<string> {
  try {
    const { files, notes } = await openFiles(picked, work.exercise, work.files);
    const before = work.changes;
    work.replace(files);
    const isKept = before.length > 0 && !isSameWork(before, work.changes);
    return [...notes, ...(isKept ? [KEPT] : [])].join(' ');
  } catch (error) {
    throw new UsageError(`Nothing was opened. ${error instanceof Error ? error.message : error}`);
  }
}

export function startOver(work: TabWork): string {
  if (work.changes.length === 0) return 'This already is the starter code.';
  work.replace(work.exercise.starter);
  return `This is the starter code again. ${KEPT}`;
}
