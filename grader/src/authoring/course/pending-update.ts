/**
 * Writes an update so that it survives a kill or a full disk. All changes, including the new base, are first saved in one file.
 * If that file exists, the next `update` finishes these changes instead of merging again.
 */
import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as z from 'zod';
import { TOOL } from '../../course/tool.ts';
import { sha256 } from '../../files/hash.ts';
import { formatJson, parseJson } from '../../files/json.ts';
import { formatPaths } from '../../files/outputs.ts';
import { replaceFiles, requireNoFolder } from '../../files/staging.ts';
import { UsageError } from '../../usage-error.ts';
import { type CourseFiles, folderForCopyOf } from './course-files.ts';
import { damaged, readZip, zipOf } from './received.ts';

const NAME = 'unfinished-update.zip';
const PLAN = 'plan.json';
const NEW = 'new/';
const SCHEMA = 'lab-update/12';

const PathInCourse = z.string().refine((path) => !path.split(/[\\/]/).includes('..'));
const Plan = z.object({
  schema: z.literal(SCHEMA),
  version: z.string(),
  conflicts: z.array(z.string()),
  /** Each file that is written or deleted, with the SHA-256 that it had, or null if it was missing. */
  files: z.array(z.tuple([PathInCourse, z.string().nullable()])),
});
export type Plan = z.infer<typeof Plan>;

/** Writes and deletes these files of the course `root`. */
export function writeUpdate(
  root: string,
  written: CourseFiles,
  deleted: readonly string[],
  conflicts: readonly string[],
): void {
  const paths = [...new Set([...written.keys(), ...deleted])];
  const plan: Plan = {
    schema: SCHEMA,
    version: TOOL.version,
    conflicts: [...conflicts],
    files: paths.map((path) => [path, hashOf(join(root, path))]),
  };
  const zip = zipOf([
    [PLAN, Buffer.from(formatJson(plan))],
    ...[...written].map(([path, content]) => [NEW + path, Buffer.from(content)] as const),
  ]);
  replaceFiles(root, [[`${folderForCopyOf([...written.keys()])}/${NAME}`, zip]], 'ordinary');
  finishUpdate(root);
}

/** Makes the saved changes, if there are any, and returns their plan. Throws `UsageError` if that would destroy a later edit. */
export function finishUpdate(root: string): Plan | undefined {
  const file = ['solutions-private', 'vendor'].map((folder) => join(root, folder, NAME)).find(existsSync);
  if (file === undefined) return undefined;
  const saved = readZip(file);
  const text = saved.get(PLAN);
  if (text === undefined) throw damaged(file);
  const plan = parseJson(text.toString(), file, Plan);
  const changes = plan.files.map(([path, oldHash]) => {
    const content = saved.get(NEW + path);
    const hash = hashOf(join(root, path));
    const isDone = hash === (content === undefined ? null : sha256(content));
    return { path, content, isDone, isEdited: !isDone && hash !== null && hash !== oldHash };
  });
  const edited = changes.filter(({ isEdited }) => isEdited).map(({ path }) => path);
  if (edited.length > 0)
    throw new UsageError(
      `An update was interrupted, and finishing it would replace later edits of these files:\n${formatPaths(edited)}\nMove them out of the course, run the update again, and then repeat your edits.`,
    );
  replaceFiles(
    root,
    changes.flatMap(({ path, content, isDone }) => (isDone || !content ? [] : [[path, content] as const])),
    'ordinary',
  );
  for (const { path, content } of changes) if (content === undefined) remove(root, path);
  rmSync(file);
  return plan;
}

function hashOf(file: string): string | null {
  return requireNoFolder(file) === undefined ? null : sha256(readFileSync(file));
}

/** Also removes the folders that become empty: that of a variant would still count as one. */
function remove(root: string, path: string): void {
  rmSync(join(root, path), { force: true });
  for (let folder = dirname(path); folder !== '.'; folder = dirname(folder)) {
    if (!existsSync(join(root, folder))) continue;
    if (readdirSync(join(root, folder)).length > 0) return;
    rmdirSync(join(root, folder));
  }
}
