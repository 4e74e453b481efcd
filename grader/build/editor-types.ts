/** Collects the options and declarations with which the editor of the labs' page checks types as `--check` does. */
import { readFileSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { STUDENT_COMPILER_OPTIONS } from 'harness/core';
import { Project, ts } from 'ts-morph';
import type { TypeFiles } from '../src/playground/exercise.ts';
import { ROOT } from './bundle.ts';

const ENTRIES = ['harness/src/student.ts', 'harness/src/student-globals.d.ts'];

/** Has only the files that the compiler reads with these options, so no library of a browser or of a later JavaScript. */
export function typeFiles(): TypeFiles {
  const compilerOptions = {
    ...JSON.parse(readFileSync(join(ROOT, 'tsconfig.json'), 'utf8')).compilerOptions,
    ...STUDENT_COMPILER_OPTIONS,
    types: [],
    paths: { 'harness/student': ['/harness/src/student.ts'] },
  };
  const project = new Project({
    compilerOptions: ts.convertCompilerOptionsFromJson(compilerOptions, ROOT).options,
  });
  for (const path of ENTRIES) project.addSourceFileAtPath(join(ROOT, path));
  const program = project.getProgram().compilerObject;
  const files = program
    .getSourceFiles()
    // Our setting for JSX loads the types of Preact, which students don't use.
    .filter((file) => !program.isSourceFileFromExternalLibrary(file))
    .map((file) => ({
      path: program.isSourceFileDefaultLibrary(file)
        ? `lib/${basename(file.fileName)}`
        : relative(ROOT, file.fileName).replaceAll(sep, '/'),
      text: file.text,
    }));
  return { compilerOptions, files };
}
