import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot, type Submission, SubmissionError, withOriginals } from 'harness/runtime';
import type { Lab } from '../course/catalogue.ts';
import { isLearnersLab, isSelfStudy } from '../course/self-study.ts';
import { decodeSource } from '../files/decode.ts';
import { UsageError } from '../usage-error.ts';
import { changedGivenFiles } from './changed-given.ts';
import { fileNotice } from './file-notice.ts';
import { fileFlags } from './overlay.ts';
import { listFolder } from './read-folder.ts';
import { type Entry, selectIn, UnreadableSubmission } from './selection.ts';

export interface StudentFiles extends Submission {
  /** Notices about files that were replaced or left out. */
  readonly flags: readonly string[];
}

/**
 * Reads the files that official grading would use: the student's from `folder`, and the original given files. Throws `UsageError`
 * if grading would reject the folder.
 */
export function readStudentFiles(folder: string, { manifest }: Pick<Lab, 'manifest'>): StudentFiles {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) {
    throw new UsageError(`Folder not found: ${folder}`);
  }
  const read = ({ path }: Entry): Buffer => readFileSync(join(folder, path));
  try {
    const selection = selectIn(listFolder(folder), manifest, '', folder);
    const { taken, copies, left } = selection;
    const own = taken.map((entry) => ({ path: entry.path, text: decodeSource(read(entry)) }));
    const unmatched = left.filter(({ why }) => why === undefined).map(({ path }) => path);
    return {
      folder,
      files: withOriginals(own, manifest),
      outside: left.map(({ path }) => path).filter((path) => !path.endsWith('.test.ts')),
      flags: fileFlags(selection, changedGivenFiles(copies, manifest, read), unmatched),
    };
  } catch (error) {
    if (error instanceof UnreadableSubmission || error instanceof SubmissionError)
      throw new UsageError(error.message);
    throw error;
  }
}

/** The same for commands without a score sheet: prints the notices. */
export function readWithNotices(folder: string, lab: Pick<Lab, 'manifest'>): Submission {
  const submission = readStudentFiles(folder, lab);
  const isLearner = isLearnersLab(folder) || isSelfStudy(courseRoot());
  for (const flag of submission.flags) console.error(fileNotice(flag, isLearner));
  return submission;
}
