import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { originalsPath } from 'harness/runtime';
import { generatedFiles, HANDWRITTEN, sourcesIn } from '../../course/builder/starter-files.ts';
import { type Lab, readLabOf } from '../../course/catalogue.ts';
import { formatJson } from '../../files/json.ts';
import { listFiles } from '../../files/list.ts';
import { UsageError } from '../../usage-error.ts';
import { labsWithPrivatePart } from './private-part.ts';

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
  for (const { manifest } of labs) {
    const lab = manifest.folder;
    const solution = join(root, 'solutions-private', lab, 'solution');
    const skeleton = join(root, 'skeletons', lab);
    const wanted = generatedFiles(solution, manifest);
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
    const originals = [...wanted].filter(([path]) => manifest.given.includes(path));
    const text = originals.length === 0 ? undefined : formatJson(Object.fromEntries(originals));
    if (textOf(join(root, originalsPath(lab))) !== text) found.push({ path: originalsPath(lab), text });
  }
  return found;
}

function textOf(file: string): string | undefined {
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}

function solvedLabs(): Lab[] {
  return labsWithPrivatePart().map((number) => readLabOf(undefined, number));
}
