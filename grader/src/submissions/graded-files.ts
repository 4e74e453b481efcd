import { existsSync } from 'node:fs';
import type { SourceFile } from 'harness/runtime';
import type { Lab } from '../course/catalogue.ts';
import { kindOf } from '../jail/kind.ts';
import type { Sandbox } from '../jail/sandbox.ts';
import type { GitHistory } from './history-records.ts';
import { readFolder } from './read-folder.ts';
import { readRepository } from './read-repository.ts';
import { UnreadableSubmission, unreadable } from './selection.ts';

/** The files of one lab that were graded. */
export interface GradedFiles {
  /** The student's files. */
  readonly files: readonly SourceFile[];
  /** The files to run: the student's, and the original given files. */
  readonly judged: readonly SourceFile[];
  /** The lab's folder in the repository, ending with `/`; empty if the submission is that folder. */
  readonly prefix: string;
  /** Absent for a plain folder. */
  readonly history?: GitHistory | undefined;
}

/**
 * Reads a graded submission again, from its repository, bundle or plain folder. `withHistory`: also read who changed which lines.
 * Throws `UnreadableSubmission`.
 */
export async function readGradedFiles(
  sandbox: Sandbox,
  path: string,
  commit: string,
  lab: Lab,
  withHistory = false,
): Promise<GradedFiles> {
  const isFolder = existsSync(path) && kindOf(path) === 'folder';
  const read = isFolder
    ? readFolder(path, [lab])
    : await readRepository(sandbox, path, commit, [lab], withHistory).catch((error: unknown) => {
        throw unreadable(error);
      });
  const overlay = read.labs.get(lab.manifest.id);
  if (overlay === undefined || overlay instanceof UnreadableSubmission)
    throw overlay ?? new UnreadableSubmission(`It has no files of ${lab.manifest.id}.`);
  const { given } = lab.manifest;
  return {
    files: overlay.files.filter((file) => !given.includes(file.path)),
    judged: overlay.files,
    prefix: overlay.prefix,
    history: read.history,
  };
}
