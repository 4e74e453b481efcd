/**
 * What checking and explaining need to know about the place where they run. They import it as `#host`, which `package.json` maps to
 * `node.ts` or `page.ts`.
 */
import type { SourceFile } from 'harness/core';
import type { ts } from 'ts-morph';
import type { Labels } from './labels.ts';

export interface Host {
  /** For the result. */
  readonly nodeVersion: string;
  /** The file that a judge runs. */
  judgeProgram(): string;
  /** Undefined if the lab has no `labels.ts`. */
  labelsOf(lab: string): Labels | undefined;
  /** Whether a recorded run shows why the lab has this requirement. */
  hasExample(lab: string, requirement: string): boolean;
  /** What the user types to run a command. */
  commandLine(name: string, args: string): string;
}

/** `#compiler`, which only hints load. It is `node-compiler.ts` or `page-compiler.ts`, and also exports `ts`. */
export interface Compiler {
  /** Reads `files` with the types of `harness/student`. It keeps the parsed standard library, so all calls must have the same options. */
  compile(files: readonly SourceFile[], options: ts.CompilerOptions): Compiled;
}

interface Compiled {
  readonly checker: ts.TypeChecker;
  /** The syntax tree of each file, with its path. */
  readonly trees: ReadonlyMap<ts.SourceFile, string>;
}
