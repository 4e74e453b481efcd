/** Bundles a student's file of scenarios where there is no disk. The result runs like a lab's check file. */
import type { Plugin } from 'esbuild';
import { type Output, resolveImports, runEsbuild } from './esbuild.ts';
import type { Problem } from './problem.ts';
import type { SourceFile } from './source/submission.ts';

const authorOfJudge: Plugin = {
  name: 'author-of-judge',
  setup: ({ onResolve }) => onResolve({ filter: /^harness\/author$/ }, () => ({ external: true })),
};

/** `path` may import the other `files`. `banner` comes before its code. */
export function bundleTestFile(
  files: readonly SourceFile[],
  path: string,
  banner: string,
): Promise<Output | readonly Problem[]> {
  const texts = new Map(files.map((file) => [file.path, file.text]));
  return runEsbuild({
    entryPoints: [`./${path}`],
    target: 'es2023',
    banner: { js: banner },
    plugins: [authorOfJudge, resolveImports(texts, false)],
  });
}
