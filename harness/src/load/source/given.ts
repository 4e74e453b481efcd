/** The originals of the starter files that students must not change. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from './installation.ts';
import { type SourceFile, SubmissionError } from './submission.ts';

interface GivenPaths {
  readonly folder: string;
  readonly given: readonly string[];
}

/** The originals can't be in `skeletons/`, where students work. As JSON strings, they are also safe from formatters. */
export function originalsPath(folder: string): string {
  return `labs/${folder}/given.json`;
}

/** Reads the originals of a lab's given files. Throws a `SubmissionError` if one is lost. */
export function readOriginals({ folder, given }: GivenPaths, root: string = courseRoot()): SourceFile[] {
  const texts = readTexts(join(root, originalsPath(folder)));
  return given.map((path) => {
    const text = texts?.[path];
    if (typeof text === 'string') return { path, text };
    throw new SubmissionError(
      `Can't read the original of ${path} from ${originalsPath(folder)}. Restore that file with git (its authors: \`npm run skeletons\`).`,
    );
  });
}

/** Replaces or adds the given files. The result is sorted by path. */
export function withOriginals(files: readonly SourceFile[], lab: GivenPaths): SourceFile[] {
  const own = files.filter(({ path }) => !lab.given.includes(path));
  return [...own, ...readOriginals(lab)].sort((a, b) => (a.path < b.path ? -1 : 1));
}

function readTexts(file: string): Readonly<Record<string, unknown>> | undefined {
  try {
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}
