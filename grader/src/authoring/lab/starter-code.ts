/** Students get the starter code, never someone's work: a file leaves `skeletons/` only if `skeletons` generates it, or if it came with the tool. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { originalsPath, toolRoot } from 'harness/runtime';
import * as z from 'zod';
import { HANDWRITTEN, skeletonOf } from '../../course/builder/starter-files.ts';
import { numberOfFolder } from '../../course/lab-folders.ts';
import { quote } from '../../course/shell-text.ts';
import { sha256 } from '../../files/hash.ts';
import { readJson, writeJson } from '../../files/json.ts';
import { realPath } from '../../files/real-path.ts';
import { Written } from '../../files/written.ts';
import { plainText } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';
import { readAll, treeOf } from '../course/course-files.ts';
import { readCopies } from '../course/received.ts';
import { isFromTemplate } from './generated-files.ts';

type Files = readonly (readonly [path: string, content: Buffer])[];

/** The hashes of a package's starter code. A package has no solutions to compare with. */
const PACKED = 'dist/starter-code.json';

/** Throws `UsageError` if one of these files of the course or tool `root` is in `skeletons/`, and isn't starter code. */
export function requireStarterCode(root: string, files: Files): void {
  const received = receivedHashes(root);
  const written = Written.ofCourse(root);
  const isStarterCode = (path: string, content: Buffer): boolean =>
    content.length === 0 ||
    received.has(sha256(content)) ||
    written.has(join(root, path), content) ||
    isFromTemplate(path, content) ||
    [root, toolRoot()].some((source) => isGenerated(source, path, content));
  const foreign = [...treeOf(files.filter(([path]) => path.startsWith('skeletons/')))]
    .filter(([path, content]) => !isStarterCode(path, content))
    .map(([path]) => path);
  if (foreign.length > 0) throw new UsageError(plainText(refusal(root, foreign)));
}

/** For commands that copy the whole of `skeletons/` from each of these checkouts or packages. */
export function requireOnlyStarterCode(...roots: readonly string[]): void {
  for (const root of new Set(roots.map(realPath))) requireStarterCode(root, skeletonsOf(root));
}

/** Prepares the tool's checkout for `npm pack`. Throws `UsageError` if the package would contain someone's work. */
export function recordPackedStarterCode(): void {
  requireOnlyStarterCode(toolRoot());
  writeJson(
    join(toolRoot(), PACKED),
    [...treeOf(skeletonsOf(toolRoot())).values()].map((content) => sha256(content)).sort(),
  );
}

function skeletonsOf(root: string): Files {
  return existsSync(join(root, 'skeletons')) ? readAll(root, 'skeletons') : [];
}

/** The starter code of this package, and that which the course received. Paths don't count, because a course may rename a lab. */
function receivedHashes(root: string): ReadonlySet<string> {
  const packed = join(toolRoot(), PACKED);
  return new Set([
    ...(existsSync(packed) ? readJson(packed, z.array(z.string())) : []),
    ...[...readCopies(root)].flatMap(([path, text]) => (path.startsWith('skeletons/') ? sha256(text) : [])),
  ]);
}

/** Reads no manifest, because only the labs of the current course can be built. */
function isGenerated(root: string, path: string, content: Buffer): boolean {
  const [, folder = '', ...below] = path.split('/');
  const name = below.join('/');
  const sourceIn = (kind: string): Buffer | undefined => {
    const source = `solutions-private/${folder}/${kind}/${name}`;
    return name !== '' && existsSync(join(root, source))
      ? treeOf(readAll(root, source)).get(source)
      : undefined;
  };
  if (sourceIn(HANDWRITTEN)?.equals(content)) return true;
  const solution = sourceIn('solution')?.toString();
  if (solution === undefined) return false;
  const originals = join(root, originalsPath(folder));
  const isGiven = existsSync(originals) && name in readJson(originals, z.record(z.string(), z.string()));
  return content.toString() === (isGiven ? solution : skeletonOf(solution, name));
}

function refusal(root: string, paths: readonly string[]): string {
  const folders = new Set(paths.flatMap((path) => /^skeletons\/(lab\d+[^/]*)\//.exec(path)?.[1] ?? []));
  const steps = [...folders].map((folder) => `  ${howToRestore(root, folder)}`);
  return [
    `Nothing was written, because these files in ${root} aren't starter code, and may contain someone's work:`,
    ...paths.map((path) => `  ${path}`),
    'To save the work, move them to a folder outside.',
    ...(steps.length === 0 ? [] : ['Then restore the starter code there:', ...new Set(steps)]),
    `To change what students get, edit the lab's solution/ or ${HANDWRITTEN}/ in solutions-private/, and run \`npm run skeletons\`.`,
  ].join('\n');
}

function howToRestore(root: string, folder: string): string {
  if (existsSync(join(root, 'solutions-private', folder, 'solution')))
    return `npm run skeletons -- --lab ${numberOfFolder(folder)}`;
  if (realPath(root) === realPath(toolRoot())) return 'Delete this copy of the tool, and install it again.';
  const ours = join(toolRoot(), 'skeletons', folder);
  return existsSync(ours)
    ? `cp -R ${quote(ours)} skeletons`
    : `Get solutions-private/${folder} from the lab's author, and run \`npm run skeletons\`.`;
}
