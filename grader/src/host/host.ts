/**
 * What checking and explaining need to know about the place where they run. They import it as `#host`, which `package.json` maps to
 * `node.ts` or `page.ts`.
 */
import type { SourceFile } from 'harness/core';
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
  studentSources(): StudentSources;
}

/** Where the compiler finds the types of `harness/student`. */
export interface StudentSources {
  /** The folder that has `harness/src/student.ts`. */
  readonly root: string;
  /** The files below `root`, if they are on no disk. */
  readonly files?: readonly SourceFile[];
}
