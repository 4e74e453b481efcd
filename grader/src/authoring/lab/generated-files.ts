/** Tells the generated files of a course from those that someone has edited, also in a course without git. */
import { existsSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { join, sep } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { type Destination, notCommitted, requireReplaceable } from '../../files/outputs.ts';
import { replaceFiles } from '../../files/staging.ts';
import { Written } from '../../files/written.ts';
import { unlessInvalid } from '../../usage-error.ts';
import { readCopies } from '../course/received.ts';
import { templateFiles } from './lab-template.ts';
import { parseName } from './new-lab.ts';
import type { Outdated } from './skeletons.ts';

const ADVICE = `These files are generated. If you are solving a lab here, keep your work, and don't run this command.
To change the starter code, edit the solution in solutions-private/.
To replace the files anyway, commit them first. Starter code and pictures can also be moved away.`;

/** Writes or deletes generated files, and returns a function that undoes it. Throws `WouldLoseWork` before it changes any. */
export function renewFiles(root: string, files: readonly Outdated[]): () => void {
  requireUnedited(
    root,
    files.map(({ path }) => path),
  );
  const written = Written.ofCourse(root);
  const before = files.map(({ path }) => ({
    path,
    text: existsSync(join(root, path)) ? readFileSync(join(root, path)) : undefined,
  }));
  for (const { path, text } of files) if (text !== undefined) written.add(join(root, path), text);
  writeOrDelete(root, files);
  return () => writeOrDelete(root, before);
}

function writeOrDelete(
  root: string,
  files: readonly { path: string; text?: string | Buffer | undefined }[],
): void {
  const kept = files.flatMap(({ path, text }) => (text === undefined ? [] : [[path, text] as const]));
  replaceFiles(root, kept, 'ordinary');
  for (const { path, text } of files) if (text === undefined) rmSync(join(root, path));
}

/** Throws `WouldLoseWork` if renewing these generated files of the course `root` would destroy edits. */
export function requireUnedited(root: string, paths: readonly string[]): void {
  const to: Destination = { folder: root, written: Written.ofCourse(root), advice: ADVICE };
  const existing = paths
    .map((path) => path.replaceAll(sep, '/'))
    .filter((path) => existsSync(join(root, path)));
  const open = notCommitted(root, existing);
  const received = open.length === 0 ? undefined : readCopies(root);
  const isReceived = (path: string): boolean => {
    const content = readFileSync(join(root, path));
    return (
      received?.get(path)?.equals(content) || isInTool(root, path, content) || isFromTemplate(path, content)
    );
  };
  requireReplaceable(
    to,
    open.filter((path) => !isReceived(path)).map((path) => ({ path })),
  );
}

/** Whether `init` or `update` gives a course this file. */
function isInTool(root: string, path: string, content: Buffer): boolean {
  const original = join(toolRoot(), path);
  return (
    existsSync(original) &&
    realpathSync(original) !== realpathSync(join(root, path)) &&
    readFileSync(original).equals(content)
  );
}

/** Whether `new-lab` writes this file. */
export function isFromTemplate(path: string, content: Buffer): boolean {
  const name = unlessInvalid(() => parseName(path.split('/')[1] ?? ''));
  return name !== undefined && templateFiles(name).get(path) === content.toString();
}
