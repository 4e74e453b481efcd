/** Tells the generated files of a course from those that someone has edited, also in a course without git. */
import { existsSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { listFiles } from '../../files/list.ts';
import { type Destination, notCommitted, requireReplaceable } from '../../files/outputs.ts';
import { Written } from '../../files/written.ts';
import { unlessInvalid } from '../../usage-error.ts';
import { blobId, readSnapshots, type Snapshot } from '../course/released.ts';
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
  const before = new Map<string, Buffer | undefined>();
  for (const { path, text } of files) {
    const file = join(root, path);
    before.set(file, existsSync(file) ? readFileSync(file) : undefined);
    if (text !== undefined) written.add(file, text);
    writeOrDelete(file, text);
  }
  return () => {
    for (const [file, content] of before) writeOrDelete(file, content);
  };
}

function writeOrDelete(file: string, content: string | Buffer | undefined): void {
  if (content === undefined) rmSync(file);
  else {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  }
}

/** Throws `WouldLoseWork` if renewing these generated files of the course `root` would destroy edits. */
export function requireUnedited(root: string, paths: readonly string[]): void {
  const to: Destination = { folder: root, written: Written.ofCourse(root), advice: ADVICE };
  const existing = paths
    .map((path) => path.replaceAll(sep, '/'))
    .filter((path) => existsSync(join(root, path)));
  const open = notCommitted(root, existing);
  const released = open.length === 0 ? [] : releasedSnapshots(root);
  const isReceived = (path: string): boolean => {
    const content = readFileSync(join(root, path));
    const id = blobId(content);
    return (
      released.some((snapshot) => snapshot.get(path) === id) ||
      isInTool(root, path, content) ||
      isFromTemplate(path, content)
    );
  };
  requireReplaceable(
    to,
    open.filter((path) => !isReceived(path)).map((path) => ({ path })),
  );
}

function releasedSnapshots(root: string): Snapshot[] {
  const folders = [
    join(toolRoot(), 'grader/course-template/released'),
    ...new Set([root, toolRoot()].map((one) => join(one, 'solutions-private/releases'))),
  ];
  return folders.flatMap((folder) =>
    listFiles(folder)
      .filter((name) => /^(files-)?[\d.]+\.json$/.test(name))
      .flatMap((name) => readSnapshots(join(folder, name))),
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
