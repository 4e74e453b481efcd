import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type LabManifest, originalsPath } from 'harness/runtime';
import { type Lab, readLabOf } from '../../course/catalogue.ts';
import { formatJson } from '../../files/json.ts';
import { listFiles } from '../../files/list.ts';
import { UsageError } from '../../usage-error.ts';
import { generateSkeleton } from './generate-skeleton.ts';
import { labsWithPrivatePart } from './private-part.ts';
import { untick } from './untick.ts';

/** The folder in a lab's private part whose files students get as they are, such as sample tests. */
export const HANDWRITTEN = 'starter';

/** A file for students that differs from the one generated from the solution. */
export interface Outdated {
  readonly path: string;
  /** The correct text; undefined for a file that should not exist. */
  readonly text: string | Buffer | undefined;
}

/** Compares `skeletons/` and the originals of given files in the repository `root` with the solutions. */
export function outdatedSkeletons(
  root: string,
  labs: readonly Pick<Lab, 'manifest'>[] = solvedLabs(),
): Outdated[] {
  const found: Outdated[] = [];
  const { given, generated } = starterFiles(labs);
  for (const lab of labs.map(({ manifest }) => manifest.folder)) {
    const solution = join(root, 'solutions-private', lab, 'solution');
    const skeleton = join(root, 'skeletons', lab);
    const wanted = new Map(
      sourcesIn(solution)
        .filter((path) => given.has(`${lab}/${path}`) || generated.has(`${lab}/${path}`))
        .map((path) => {
          const text = readFileSync(join(solution, path), 'utf8');
          return [path, given.has(`${lab}/${path}`) ? text : skeletonOf(text, path)];
        }),
    );
    for (const [path, text] of wanted) {
      if (textOf(join(skeleton, path)) !== text) found.push({ path: `skeletons/${lab}/${path}`, text });
    }
    const handwritten = join(root, 'solutions-private', lab, HANDWRITTEN);
    const copied = listFiles(handwritten);
    for (const path of copied) {
      if (wanted.has(path))
        throw new UsageError(`${join(handwritten, path)} is also generated from the solution. Delete it.`);
      const [text, copy] = [readFileSync(join(handwritten, path)), join(skeleton, path)];
      if (!existsSync(copy) || !readFileSync(copy).equals(text))
        found.push({ path: `skeletons/${lab}/${path}`, text });
    }
    for (const path of sourcesIn(skeleton)) {
      if (!wanted.has(path) && !copied.includes(path))
        found.push({ path: `skeletons/${lab}/${path}`, text: undefined });
    }
    const originals = [...wanted].filter(([path]) => given.has(`${lab}/${path}`));
    const text = originals.length === 0 ? undefined : formatJson(Object.fromEntries(originals));
    if (textOf(join(root, originalsPath(lab))) !== text) found.push({ path: originalsPath(lab), text });
  }
  return found;
}

/**
 * The files of the solutions that students get, such as `lab4-paxos/messages.ts`. `given` ones are copied, and starter code is
 * generated from those that the manifest's exports name. How a solution divides its work into other files is up to the student.
 */
function starterFiles(
  labs: readonly Pick<Lab, 'manifest'>[] = solvedLabs(),
): Readonly<Record<'given' | 'generated', ReadonlySet<string>>> {
  const inFolders = (pathsOf: (lab: LabManifest) => readonly string[]) =>
    new Set(labs.flatMap(({ manifest: lab }) => pathsOf(lab).map((path) => `${lab.folder}/${path}`)));
  return {
    given: inFolders(({ given }) => given),
    generated: inFolders(({ exports }) => Object.values(exports)),
  };
}

/** Generates starter code, or a sheet of questions without answers. */
export function skeletonOf(text: string, path: string): string {
  return path.endsWith('.md') ? untick(text) : generateSkeleton(text, path);
}

function textOf(file: string): string | undefined {
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}

function solvedLabs(): Lab[] {
  return labsWithPrivatePart().map((number) => readLabOf(undefined, number));
}

/** Tests aren't generated, and those that staff have added to `skeletons/` aren't deleted. */
function sourcesIn(folder: string): string[] {
  return listFiles(folder).filter((path) => /\.(ts|md)$/.test(path) && !path.endsWith('.test.ts'));
}
