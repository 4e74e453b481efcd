/** Reads a student's folder. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import picomatch from 'picomatch';
import { type SourceFile, type Submission, SubmissionError } from './submission.ts';

const MAX_FILES = 60;
const MAX_BYTES = 1024 * 1024;
const MAX_ENTRIES = 5000;
/** Tests that students write for themselves. */
const OWN_TESTS = '**/*.test.ts';
const SKIPPED_FOLDERS = new Set(['node_modules', '.git', '.lab', 'dist']);

/**
 * Reads the files under `folder` that match the globs `patterns`. Ignores links. Throws a `SubmissionError` if there are none, or more
 * than 60 files or 1 MiB.
 */
export function readSubmission(folder: string, patterns: readonly string[]): Submission {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) {
    throw new SubmissionError(`Folder not found: ${folder}`);
  }
  const isIncluded = picomatch([...patterns], { ignore: OWN_TESTS });
  const isTest = picomatch(OWN_TESTS);
  const files: SourceFile[] = [];
  const outside: string[] = [];
  let bytes = 0;
  for (const path of listFiles(folder)) {
    if (!isIncluded(path)) {
      if (!isTest(path)) outside.push(path);
      continue;
    }
    const content = readFileSync(join(folder, path));
    bytes += content.length;
    if (files.length === MAX_FILES || bytes > MAX_BYTES) {
      throw new SubmissionError(
        `${folder} contains more than ${MAX_FILES} files or 1 MiB of ${patterns.join(', ')}. Is it the right folder?`,
      );
    }
    files.push({ path, text: content.toString('utf8') });
  }
  if (files.length === 0) {
    throw new SubmissionError(`${resolve(folder)} contains no file that matches ${patterns.join(', ')}.`);
  }
  return { folder, files, outside };
}

function listFiles(folder: string): string[] {
  const paths: string[] = [];
  let entries = 0;
  const walk = (under: string) => {
    const children = readdirSync(join(folder, under), { withFileTypes: true });
    for (const entry of children.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      if (++entries > MAX_ENTRIES) {
        throw new SubmissionError(
          `${folder} contains more than ${MAX_ENTRIES} files. Is it the right folder?`,
        );
      }
      const path = under === '' ? entry.name : `${under}/${entry.name}`;
      if (entry.isDirectory()) {
        if (!SKIPPED_FOLDERS.has(entry.name)) walk(path);
      } else if (entry.isFile()) paths.push(path);
    }
  };
  walk('');
  return paths;
}
