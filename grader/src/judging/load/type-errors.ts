import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { checkTypes, type Problem, type SourceFile } from 'harness/runtime';

/**
 * Checks the types of a copy of `files`. In the student's folder, the compiler would also read edited given files, and files and
 * packages that aren't graded.
 */
export async function findTypeErrors(
  files: readonly SourceFile[],
  options?: Parameters<typeof checkTypes>[1],
): Promise<readonly Problem[]> {
  // The compiler reports real paths, and the temporary folder of macOS is behind a link.
  const folder = realpathSync.native(mkdtempSync(join(tmpdir(), 'lab-submission-')));
  try {
    for (const { path, text } of files) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    const problems = await checkTypes({ folder, files, outside: [] }, options);
    const printed = folder.replaceAll(sep, '/');
    return problems.map((problem) => ({ ...problem, message: problem.message.replaceAll(printed, '.') }));
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}
