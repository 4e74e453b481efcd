import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { MANIFEST } from '../../course/assignment-manifest.ts';
import type { Lab } from '../../course/catalogue.ts';
import { handedOutBefore } from '../../course/handed-out.ts';
import { anyVersion } from '../../files/formats/versions.ts';
import { sha256 } from '../../files/hash.ts';
import { readJson } from '../../files/json.ts';
import { listFiles } from '../../files/list.ts';
import { readStudentFiles } from '../../submissions/student-files.ts';

const Manifest = z.looseObject({ files: z.record(z.string(), z.string()) });

/** The labs with a file that isn't starter code. `list` returns the files of a lab that count. */
export function changedLabs(
  root: string,
  all: readonly Lab[],
  list: (folder: string, lab: Lab) => readonly string[] = (folder) => listFiles(folder),
): readonly Lab[] {
  if (!existsSync(join(root, MANIFEST))) return all;
  const starter = handedOut(root);
  return all.filter((lab) => {
    const folder = join(root, 'skeletons', lab.manifest.folder);
    const isOwn = (path: string): boolean => !starter.has(sha256(readFileSync(join(folder, path))));
    return existsSync(folder) && list(folder, lab).some(isOwn);
  });
}

/** The labs with work that grading would read. Notes and own tests don't begin a lab. */
export function begunLabs(root: string, all: readonly Lab[]): readonly Lab[] {
  return changedLabs(root, all, (folder, lab) =>
    readStudentFiles(folder, lab)
      .files.map(({ path }) => path)
      .filter((path) => !lab.manifest.given.includes(path)),
  );
}

/** The hashes in all versions of the manifest. */
function handedOut(root: string): ReadonlySet<string> {
  const { files } = readJson(join(root, MANIFEST), anyVersion('lab-handout/1', Manifest));
  return new Set([...Object.values(files), ...handedOutBefore(root).map(([, hash]) => hash)]);
}
