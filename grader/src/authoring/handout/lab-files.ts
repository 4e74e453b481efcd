import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { type LabManifest, originalsPath, readOriginals, SubmissionError } from 'harness/runtime';
import type { Tree } from '../../course/assignment-manifest.ts';
import { commandLine } from '../../course/command-line.ts';
import { listFiles } from '../../files/list.ts';
import { plainText } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';
import { requireStarterCode } from '../lab/starter-code.ts';
import { folderFiles, isFile } from './folder-files.ts';
import { importedFiles } from './imports.ts';

type Outline = Pick<LabManifest, 'folder' | 'given' | 'exports'>;

/** A folder in `labs/` that is no lab. */
const SHARED_FOLDER = /^labs\/(?!lab\d+-)[^/]+(?=\/)/;

/**
 * The files of some labs in the course `root`: their folders, the files that they import, and the shared folders that they import from
 * or link to. Throws `UsageError` if students would lack a file, or get someone's work.
 */
export function labFiles(root: string, labs: readonly Outline[]): Tree {
  const tree = new Map<string, Buffer>();
  const folders = new Set<string>();
  const exists = (path: string): boolean => isFile(join(root, path));
  const add = (path: string): unknown => tree.set(path, readFileSync(join(root, path)));
  const vet = (paths: readonly string[]): void =>
    requireStarterCode(
      root,
      paths.map((path) => [path, readFileSync(join(root, path))]),
    );
  const addFolder = (folder: string): void => {
    if (!folders.has(folder)) for (const path of folderFiles(root, folder, vet)) add(path);
    folders.add(folder);
  };
  const need = (path: string): void => {
    if (tree.has(path)) return;
    if (!exists(path)) throw refusal(`${path} is missing. Generate it with \`${commandLine('skeletons')}\``);
    if ([...folders].some((folder) => path.startsWith(`${folder}/`)))
      throw refusal(`students need ${path}, which git ignores. Add it with \`git add --force\``);
    add(path);
  };
  for (const lab of labs) {
    for (const under of ['labs', 'skeletons']) addFolder(`${under}/${lab.folder}`);
    for (const path of essentialFiles(root, lab)) need(path);
    if (lab.given.length > 0) tree.set(originalsPath(lab.folder), originalsOf(root, lab));
  }
  // The loop also visits the files that it adds.
  for (const [path, content] of tree) {
    const imported = importedFiles(path, content, exists);
    for (const target of [...imported, ...linkedFiles(path, content)]) {
      const shared = SHARED_FOLDER.exec(target)?.[0];
      if (shared !== undefined) addFolder(shared);
    }
    for (const target of imported) {
      if (/^(\.\.|solutions-private|node_modules)\//.test(target))
        throw refusal(`${path} imports ${target}, which students don't get. Move what it needs to labs/`);
      need(target);
    }
  }
  requireStarterCode(root, [...tree]);
  return tree;
}

function refusal(reason: string): UsageError {
  return new UsageError(plainText(`Nothing was written, because ${reason}.`));
}

/** The files that the tool finds by their names. */
function essentialFiles(root: string, { folder, given, exports }: Outline): string[] {
  const named = /^((lab|labels|cluster|testing)\.ts|README\.md|examples?\.json|checks\/[^/]+\.check\.ts)$/;
  return [
    ...listFiles(join(root, 'labs', folder)).flatMap((path) =>
      named.test(path) ? `labs/${folder}/${path}` : [],
    ),
    ...[...given, ...Object.values(exports)].map((path) => `skeletons/${folder}/${path}`),
  ];
}

/** Throws `UsageError` unless the file has the original of each given file. */
function originalsOf(root: string, lab: Outline): Buffer {
  try {
    readOriginals(lab, root);
    return readFileSync(join(root, originalsPath(lab.folder)));
  } catch (error) {
    throw error instanceof SubmissionError ? new UsageError(error.message) : error;
  }
}

/** The relative paths in a page that lead out of its folder, in links, pictures or HTML. */
function linkedFiles(path: string, content: Buffer): string[] {
  const links = path.endsWith('.md') ? content.toString('utf8').match(/\.\.\/[^\s"'`)>#]+/g) : null;
  return (links ?? []).map((link) => posix.join(posix.dirname(path), link));
}
