import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { unzipSync } from 'fflate';
import { TOOL } from '../../course/tool.ts';
import { formatJson } from '../../files/json.ts';
import { withScratch } from '../../files/scratch.ts';
import { GitError, git } from '../../git.ts';
import { UsageError } from '../../usage-error.ts';
import { BASE, type CourseFiles, courseFiles } from './course-files.ts';

/** The only release whose `init` wrote no base. */
const RELEASE_3 = {
  commit: 'e4d50c40',
  tarball: `vendor/${TOOL.name}-0.1.0.tgz`,
  exclude: ['solutions-private/*/trivial', 'solutions-private/**/*.test.ts'],
};

/** The files of the course `root` as the tool last gave them. Throws `UsageError` if they are nowhere to be found. */
export function baseOf(root: string, staff: string | undefined): CourseFiles {
  if (existsSync(join(root, BASE))) {
    try {
      return new Map(
        Object.entries(unzipSync(readFileSync(join(root, BASE)))).map(([path, bytes]) => [
          path,
          Buffer.from(bytes),
        ]),
      );
    } catch (error) {
      throw new UsageError(
        `${BASE} can't be read: ${error instanceof Error ? error.message : error}. Restore it with git.`,
      );
    }
  }
  const checkout =
    staff === undefined
      ? undefined
      : ifInGit(staff, 'archive', '--format=tgz', '--prefix=package/', RELEASE_3.commit);
  if (staff !== undefined && checkout === undefined)
    throw new UsageError(
      `Nothing was written, because ${staff} lacks the commit ${RELEASE_3.commit}, which this course came from. Use a git clone with the whole history.`,
    );
  const path = join(root, RELEASE_3.tarball);
  const input =
    checkout ??
    (existsSync(path) ? readFileSync(path) : ifInGit(root, 'show', `HEAD:./${RELEASE_3.tarball}`));
  if (input === undefined)
    throw new UsageError(
      `Nothing was written, because ${root} has neither ${BASE} nor ${RELEASE_3.tarball}. Restore one with git. A checkout of the tool is updated with \`git pull\`.`,
    );
  return withScratch('base', (scratch) => {
    const tool = join(scratch, 'package');
    mkdirSync(tool);
    execaSync('tar', ['-xzf', '-'], { cwd: scratch, input });
    const files = new Map(courseFiles(checkout && tool, undefined, tool));
    const config = JSON.parse(String(files.get('tsconfig.json')));
    return files.set('tsconfig.json', formatJson({ ...config, exclude: RELEASE_3.exclude }));
  });
}

function ifInGit(folder: string, ...args: string[]): Buffer | undefined {
  try {
    return git(folder, args);
  } catch (error) {
    if (error instanceof GitError) return undefined;
    throw error;
  }
}
