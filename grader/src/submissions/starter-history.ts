/** The versions of the starter code that students may have. Each has its own file, so that git merges them. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot, type SourceFile } from 'harness/runtime';
import * as z from 'zod';
import type { Lab } from '../course/catalogue.ts';
import { skeletonFiles, starterCodeOf } from '../course/starter-code.ts';
import { sha256 } from '../files/hash.ts';
import { readJson, writeJson } from '../files/json.ts';
import { listFiles } from '../files/list.ts';
import { writeFile } from '../files/write.ts';
import { basename } from './selection.ts';

const Version = z.array(z.object({ path: z.string(), text: z.string() }));

/** The files of today's version, of those that this course handed out, and of those that the private folder has. */
export function starterHistory(lab: Lab, privateFolder?: string): SourceFile[] {
  return [...versionsOf(lab), ...(privateFolder === undefined ? [] : stored(privateFolder, lab))].flat();
}

/** Keeps the `skeletons/` that a handout has just vetted, in the course `root`, which may be read-only. */
export function keepHandedOut(root: string, labs: readonly Lab[]): void {
  const folder = join(root, '.lab');
  try {
    writeFile(join(folder, 'starter-code', '.gitignore'), '*\n');
  } catch {
    console.log(`Can't write to ${folder}. If the starter code changes, this version may be taken for work.`);
    return;
  }
  for (const lab of labs) keep(skeletonFiles(join(root, 'skeletons', lab.manifest.folder)), lab, folder);
}

/** Copies the course's versions to the private folder, so that other assistants have them too. */
export function keepStarterCode(lab: Lab, folder: string): void {
  for (const version of versionsOf(lab)) keep(version, lab, folder);
}

function keep(version: readonly SourceFile[], lab: Lab, folder: string): void {
  const path = join(placeIn(folder, lab), `${sha256(JSON.stringify(version)).slice(0, 12)}.json`);
  if (!existsSync(path)) writeJson(path, version);
}

function versionsOf(lab: Lab): SourceFile[][] {
  return [starterCodeOf(lab), ...stored(join(courseRoot(), '.lab'), lab)];
}

function stored(folder: string, lab: Lab): SourceFile[][] {
  const place = placeIn(folder, lab);
  return listFiles(place)
    .filter((name) => /^\w+\.json$/.test(name))
    .map((name) =>
      readJson(join(place, name), Version, { advice: 'Restore the file, or move it out of this folder.' }),
    );
}

function placeIn(folder: string, { manifest }: Lab): string {
  return join(folder, 'starter-code', manifest.id);
}

/** Files that were uploaded one by one have lost their subfolders, so only the name counts. */
export function isStarterCode({ path, text }: SourceFile, starterCode: readonly SourceFile[]): boolean {
  return starterCode.some(
    (one) => basename(one.path) === basename(path) && plainCode(one.text) === plainCode(text),
  );
}

/** Without what an editor changes by itself. */
export function plainCode(text: string): string {
  return text
    .replace(/^\uFEFF/, '')
    .split(/\r\n|\r|\n/)
    .map((line) => line.trimEnd())
    .join('\n')
    .trimEnd();
}
