import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { SourceFile } from 'harness/runtime';
import type { TermLab } from './samples.ts';

/** A commit that replaces the files of one lab. */
interface PlannedCommit {
  /** The lab's folder. */
  readonly folder: string;
  readonly files: readonly SourceFile[];
  /** The commit date, in seconds since 1970. */
  readonly at: number;
  readonly by: string;
}

/** Ignores the git configuration of the user. */
const ENVIRONMENT = {
  PATH: process.env.PATH ?? '',
  GIT_CONFIG_NOSYSTEM: '1',
  GIT_CONFIG_GLOBAL: '/dev/null',
  HOME: '/nonexistent',
};

/**
 * Creates a bare repository with the starter code and then `commits`, and returns the ids of these commits. They are the same
 * every time.
 */
export function writeRepository(
  path: string,
  labs: readonly TermLab[],
  commits: readonly PlannedCommit[],
): string[] {
  mkdirSync(path, { recursive: true });
  const git = (args: readonly string[], stdin = '') =>
    execFileSync('git', ['--git-dir', path, ...args], { env: ENVIRONMENT, stdio: 'pipe', input: stdin });
  git(['init', '-q', '--bare', '--template=', '--object-format=sha1', '--initial-branch=main']);
  const start = (commits[0]?.at ?? 0) - 86_400;
  let input = '';
  const writeData = (text: string) => {
    input += `data ${Buffer.byteLength(text)}\n${text}\n`;
  };
  const writeCommit = (
    mark: number,
    by: string,
    at: number,
    message: string,
    folders: readonly { folder: string; files: readonly SourceFile[] }[],
  ) => {
    input += `commit refs/heads/main\nmark :${mark}\ncommitter ${by} <${by}@example.org> ${at} +0000\n`;
    writeData(message);
    for (const { folder, files } of folders) {
      input += `D skeletons/${folder}\n`;
      for (const file of files) {
        input += `M 100644 inline skeletons/${folder}/${file.path}\n`;
        writeData(file.text);
      }
    }
    input += '\n';
  };
  writeCommit(
    1,
    'teacher',
    start,
    'Add starter code',
    labs.map(({ folder, skeleton }) => ({ folder, files: skeleton })),
  );
  commits.forEach(({ folder, files, at, by }, index) => {
    writeCommit(index + 2, by, Math.max(start + index + 1, at), `Work on ${folder}`, [{ folder, files }]);
  });
  const marks = join(path, 'marks');
  git(['fast-import', '--quiet', `--export-marks=${marks}`], input);
  const ids = new Map(
    readFileSync(marks, 'utf8')
      .trim()
      .split('\n')
      .map((line): [string, string] => {
        const [mark = '', id = ''] = line.split(' ');
        return [mark, id];
      }),
  );
  rmSync(marks);
  return commits.map((_, index) => ids.get(`:${index + 2}`) ?? '');
}
