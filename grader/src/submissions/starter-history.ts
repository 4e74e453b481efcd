/** The versions of the starter code that students may have. Each has its own file, so that git merges them. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot, type SourceFile } from 'harness/runtime';
import * as z from 'zod';
import type { Lab } from '../course/catalogue.ts';
import { sha256 } from '../files/hash.ts';
import { readJson, writeJson } from '../files/json.ts';
import { listFiles } from '../files/list.ts';
import { writeFile } from '../files/write.ts';

const Version = z.array(z.object({ path: z.string(), text: z.string() }));

/** The files of today's version, of those that this course handed out, and of those that the private folder has. */
export function starterHistory(lab: Lab, privateFolder?: string): SourceFile[] {
  return [
    ...versionsIn(courseRoot(), lab),
    ...(privateFolder === undefined ? [] : stored(privateFolder, lab)),
  ].flat();
}

/** Keeps today's version in the course `root`, which may be read-only. */
export function keepHandedOut(root: string, labs: readonly Lab[]): void {
  const folder = join(root, '.lab');
  try {
    writeFile(join(folder, 'starter-code', '.gitignore'), '*\n');
  } catch {
    console.log(`Can't write to ${folder}. If the starter code changes, this version may be taken for work.`);
    return;
  }
  for (const lab of labs) keepStarterCode(root, lab, folder);
}

/** Copies the versions of the course `root` to a folder. In the private folder, other assistants have them too. */
export function keepStarterCode(root: string, lab: Lab, folder: string): void {
  for (const version of versionsIn(root, lab)) {
    const path = join(placeIn(folder, lab), `${sha256(JSON.stringify(version)).slice(0, 12)}.json`);
    if (!existsSync(path)) writeJson(path, version);
  }
}

function versionsIn(root: string, lab: Lab): SourceFile[][] {
  const skeleton = join(root, 'skeletons', lab.manifest.folder);
  const today = listFiles(skeleton).map((path) => ({
    path,
    text: readFileSync(join(skeleton, path), 'utf8'),
  }));
  return [today, ...stored(join(root, '.lab'), lab)];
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
