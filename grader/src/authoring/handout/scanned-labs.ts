import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { originalsPath } from 'harness/runtime';
import * as z from 'zod';
import { labFolders } from '../../course/built-labs.ts';
import { type Lab, readLabOf } from '../../course/catalogue.ts';
import { displacedLabs, numberOfFolder } from '../../course/lab-folders.ts';
import { parseValidJson } from '../../files/json.ts';
import { listFiles } from '../../files/list.ts';
import { UsageError } from '../../usage-error.ts';

/** The labs of a course that has a private part, and the files of their solutions that students get, such as `lab4-paxos/messages.ts`. */
export interface ScannedLabs {
  readonly labs: readonly Lab[];
  readonly given: ReadonlySet<string>;
  /** Students get these as starter code. */
  readonly generated: ReadonlySet<string>;
}

/** Throws `UsageError` if a lab with hidden checks or mutants is broken, because their names can't be searched for. */
export function scannedLabs(root: string): ScannedLabs {
  const [labs, given, generated] = [[] as Lab[], new Set<string>(), new Set<string>()];
  for (const folder of existsSync(join(root, 'solutions-private')) ? labFolders() : []) {
    const lab = readUnlessBroken(root, folder);
    if (lab !== undefined) labs.push(lab);
    const starters = lab ? Object.values(lab.manifest.exports) : listFiles(join(root, 'skeletons', folder));
    for (const path of starters) generated.add(`${folder}/${path}`);
    for (const path of lab?.manifest.given ?? lastGiven(root, folder)) given.add(`${folder}/${path}`);
  }
  for (const folder of displacedLabs(root))
    for (const path of lastGiven(root, folder)) given.add(`${folder}/${path}`);
  return { labs, given, generated };
}

function readUnlessBroken(root: string, folder: string): Lab | undefined {
  try {
    return readLabOf(undefined, numberOfFolder(folder));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const has = (kind: string): boolean =>
      listFiles(join(root, 'solutions-private', folder, kind)).length > 0;
    if (!has('hidden') && !has('mutants')) return undefined;
    throw new UsageError(
      `Nothing was written, because the search for secrets needs the names of the hidden checks and mutants of labs/${folder}.\n${error.message}`,
    );
  }
}

function lastGiven(root: string, folder: string): string[] {
  const path = join(root, originalsPath(folder));
  if (!existsSync(path)) return [];
  return Object.keys(parseValidJson(readFileSync(path, 'utf8'), z.record(z.string(), z.string())) ?? {});
}
