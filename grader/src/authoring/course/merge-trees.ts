/** Lets git merge two versions of a tree of files, in a repository of its own. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { withScratch } from '../../files/scratch.ts';
import { GitError, git } from '../../git.ts';

/** Contents by path. */
export type Tree = ReadonlyMap<string, Buffer>;

export interface Merged {
  readonly files: Tree;
  /** Files with conflict markers, and the tool's version of a binary file that both sides changed. */
  readonly conflicts: ReadonlySet<string>;
  /** The new paths of the course's files that have moved. */
  readonly moves: ReadonlyMap<string, string>;
}

const [START, MIDDLE, END] = ['<<<<<<< course', '=======', '>>>>>>> tool'];
const IDENTITY = ['-c', 'user.name=ds-labs', '-c', 'user.email=ds-labs@localhost'];
const RENAMES = [
  '-c',
  'merge.renameLimit=100000',
  '-c',
  'diff.renameLimit=100000',
  '-c',
  'merge.directoryRenames=true',
];
/** They overrule a `.gitattributes` among the files. */
const ATTRIBUTES = '* -text -filter -ident !eol !merge !diff !working-tree-encoding !conflict-marker-size\n';

export function hasConflict(content: Buffer): boolean {
  return /^<{7,8} course\b/m.test(content.toString('latin1'));
}

/** Each line that a side has added to `base` is in the result, if necessary between conflict markers. Throws `GitError`. */
export function mergeTrees(base: Tree, course: Tree, tool: Tree): Merged {
  return withScratch('merge', (folder) => {
    const run = (...args: string[]): Buffer => git(folder, [...IDENTITY, ...RENAMES, ...args]);
    const list = (...args: string[]): string[] =>
      run(...args, '-z')
        .toString()
        .split('\0')
        .slice(0, -1);
    run('init', '--quiet');
    writeFileSync(join(folder, '.git', 'info', 'attributes'), ATTRIBUTES);
    const load = (moved: ReadonlyMap<string, string>): void => {
      const move = (files: Tree): Tree =>
        new Map([...files].map(([path, text]) => [moved.get(path) ?? path, text]));
      const commits = [commit('base', move(base)), commit('course', move(course)), commit('tool', tool)];
      git(folder, ['fast-import', '--quiet', '--force'], { input: Buffer.concat(commits) });
    };
    load(new Map());
    const having = (status: string): string[] =>
      list('diff', 'base', 'tool', '--name-only', '--find-renames', `--diff-filter=${status}`);
    const rewritten = pairsByName(
      having('D').filter((path) => course.has(path)),
      having('A').filter((path) => !course.has(path)),
    );
    if (rewritten.size > 0) load(rewritten);
    run('checkout', '--quiet', 'course');
    try {
      run('merge', '--quiet', '--no-commit', '--no-ff', 'tool');
    } catch (error) {
      // With conflicts, git fails too.
      if (!(error instanceof GitError) || list('ls-files', '--unmerged').length === 0) throw error;
    }
    const conflicts = new Set<string>();
    for (const [path, stages] of stagesOf(list('ls-files', '--unmerged'))) {
      const file = join(folder, path);
      if (!existsSync(file)) continue;
      const content = readFileSync(file);
      const isBinary = content.includes(0);
      const place = isBinary && stages.has(2) && stages.has(3) ? `${path}.tool` : path;
      if (place !== path) writeFileSync(join(folder, place), run('cat-file', 'blob', `:3:${path}`));
      else if (!isBinary) writeFileSync(file, marked(content.toString('latin1'), stages.has(2)), 'latin1');
      conflicts.add(place);
    }
    run('add', '--all', '--force');
    const paths = list('ls-files');
    const moved = list('diff', '--cached', '--name-status', '--find-renames', '--diff-filter=R');
    return {
      files: new Map(paths.map((path) => [path, readFileSync(join(folder, path))])),
      conflicts,
      moves: new Map([
        ...moved.flatMap((from, i): [string, string][] =>
          i % 3 === 1 ? [[from, moved[i + 1] ?? from]] : [],
        ),
        ...rewritten,
      ]),
    };
  });
}

/** Git takes a file that moved and changed much for a new one. It still has its name, and its folder of the second level, such as a lab. */
function pairsByName(deleted: readonly string[], added: readonly string[]): ReadonlyMap<string, string> {
  const key = (path: string): string =>
    [...posix.dirname(path).split('/').slice(0, 2), posix.basename(path)].join('/');
  const like = (path: string, paths: readonly string[]): string[] =>
    paths.filter((one) => key(one) === key(path));
  return new Map(
    deleted.flatMap((from): [string, string][] => {
      const [to, other] = like(from, added);
      return to === undefined || other !== undefined || like(from, deleted).length > 1 ? [] : [[from, to]];
    }),
  );
}

/** A commit in the format of `git fast-import`. */
function commit(branch: string, files: Tree): Buffer {
  const parent = branch === 'base' ? '' : 'from refs/heads/base\n';
  const head = `commit refs/heads/${branch}\ncommitter ds-labs <> 0 +0000\ndata ${branch.length}\n${branch}\n${parent}deleteall\n`;
  const entries = [...files].flatMap(([path, content]) => [
    Buffer.from(`M 100644 inline ${JSON.stringify(path)}\ndata ${content.length}\n`),
    content,
  ]);
  return Buffer.concat([Buffer.from(head), ...entries, Buffer.from('\n')]);
}

/** Which sides have each unmerged path: 2 is the course, and 3 the tool. */
function stagesOf(entries: readonly string[]): ReadonlyMap<string, ReadonlySet<number>> {
  const stages = new Map<string, Set<number>>();
  for (const entry of entries) {
    const [, stage, path = ''] = /^\S+ \S+ (\d)\t(.*)$/s.exec(entry) ?? [];
    stages.set(path, (stages.get(path) ?? new Set<number>()).add(Number(stage)));
  }
  return stages;
}

/** Git marks nothing if one side has deleted the file or moved it elsewhere. Then all of it stands against nothing. */
function marked(text: string, isOfCourse: boolean): string {
  const named = text.replace(/^(<{7,8}) HEAD\b/gm, '$1 course');
  if (named !== text) return named;
  const lines = text === '' || text.endsWith('\n') ? text : `${text}\n`;
  return isOfCourse ? `${START}\n${lines}${MIDDLE}\n${END}\n` : `${START}\n${MIDDLE}\n${lines}${END}\n`;
}
