/** The compiler of hints in Node. ts-morph brings the standard library, and reads `harness/student` from the tool's folder. */
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { Project } from 'ts-morph';
import type { Compiler } from './host.ts';

export { ts } from 'ts-morph';

let kept: Project | undefined;

export const compile: Compiler['compile'] = (files, options) => {
  const paths = { 'harness/student': [join(toolRoot(), 'harness/src/student.ts')] };
  kept ??= new Project({ compilerOptions: { ...options, paths } });
  const project = kept;
  for (const old of project.getSourceFiles()) project.removeSourceFile(old);
  const trees = new Map(
    files.map(({ path, text }) => {
      // The file exists only in memory.
      const name = join(toolRoot(), '.submission', path);
      return [project.createSourceFile(name, text, { overwrite: true }).compilerNode, path];
    }),
  );
  return { checker: project.getTypeChecker().compilerObject, trees };
};
