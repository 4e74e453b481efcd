import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { decodeSource } from '../../files/decode.ts';
import { sha256 } from '../../files/hash.ts';
import { isShared } from '../../files/sharing.ts';
import { toUtc } from '../../files/times.ts';
import { makeFolder } from '../../files/write.ts';
import { GitError, git, line, MissingCommit } from '../../git.ts';
import { type Entry, parseEntry } from '../../submissions/selection.ts';
import { gitAccess } from './git-access.ts';
import { type Head, parseHeads, storeHeads } from './heads.ts';

const MAX_COMMITS_OF_PUSH = 200;
const TIPS = 'refs/tips';

/** Each byte as an octal escape, so that no name of a folder can end the path. */
function quoted(path: string): string {
  return `"${[...Buffer.from(path)].map((byte) => `\\${byte.toString(8).padStart(3, '0')}`).join('')}"`;
}

/**
 * A bare clone of a student's repository. It keeps all commits, even if the student removes them with a force push. No code
 * from the repository runs, and the token is never written to disk.
 */
export class Clone {
  readonly #folder: string;
  readonly #env: Readonly<Record<string, string>>;
  /** By their line in a listing. Commits share them, because a repository can have many files in many commits. */
  readonly #entries = new Map<string, Entry | undefined>();

  constructor(folder: string, url: string, token: string) {
    this.#folder = folder;
    this.#env = {
      // Otherwise git looks for a repository in the folders above, and may find that of the private folder.
      GIT_DIR: resolve(folder),
      GIT_NO_REPLACE_OBJECTS: '1',
      GIT_GRAFT_FILE: '/dev/null',
      GIT_NO_LAZY_FETCH: '1',
      ...gitAccess(url, token),
    };
    // After an interruption, there may be only an empty folder. A private folder that is shared through git loses empty folders.
    if (!['HEAD', 'objects', 'refs'].every((name) => existsSync(join(folder, name)))) {
      makeFolder(folder, 0o777);
      this.#git('init', '-q', '--bare', '--template=');
    }
  }

  /** Fetches a branch, points HEAD to it and returns its commit id. Undefined if the branch doesn't exist. */
  fetchBranch(url: string, branch: string): string | undefined {
    const listed = this.#git('ls-remote', url, `refs/heads/${branch}`).toString('utf8');
    if (listed.trim() === '') return undefined;
    // The file of an earlier default branch could be in the way, as `lab3` is for `Lab3/timer`.
    if (readFileSync(join(this.#folder, 'HEAD'), 'utf8') !== `ref: refs/heads/${branch}\n`)
      this.#git('update-ref', '-d', 'HEAD');
    this.#fetch(url, `+refs/heads/${branch}:refs/heads/${branch}`);
    this.#git('symbolic-ref', 'HEAD', `refs/heads/${branch}`);
    const head = this.#git('rev-parse', '--verify', '--end-of-options', `refs/heads/${branch}^{commit}`);
    return line(head);
  }

  /**
   * Fetches all branches and returns their heads. Each is stored under its commit id, because a reference is a file, and many disks can't
   * tell `fix` from `Fix`.
   */
  fetchBranches(url: string): Head[] {
    const listing = line(this.#git('ls-remote', '--heads', url));
    const stored = new Set(line(this.#git('for-each-ref', '--format=%(objectname)', TIPS)).split('\n'));
    const missing = new Set(parseHeads(listing).flatMap(({ commit }) => (stored.has(commit) ? [] : commit)));
    // There can be more than fit on a command line.
    const refspecs = [...missing].map((commit) => `${commit}:${TIPS}/${commit}\n`).join('');
    if (refspecs !== '') this.#fetch(url, '--stdin', refspecs);
    storeHeads(this.#folder, listing);
    return parseHeads(listing);
  }

  /** The last common commit. Undefined for unrelated histories. */
  mergeBase(first: string, second: string): string | undefined {
    // Unlike `merge-base`, this doesn't fail if there is none.
    return /^\^(\w+)$/m.exec(line(this.#git('rev-parse', `${first}...${second}`)))?.[1];
  }

  /** Fetches a commit if necessary. Returns false if it no longer exists, and throws `GitError` if the fetch fails for another reason. */
  fetchCommit(url: string, commit: string): boolean {
    if (!this.#has(commit)) {
      // Staff may have typed a short id, which git can't ask for.
      if (!/^[0-9a-f]{40}$/.test(commit)) return false;
      try {
        this.#fetch(url, commit);
      } catch (error) {
        if (error instanceof MissingCommit) return false;
        throw error;
      }
    }
    // A reference protects the commit from garbage collection.
    this.#git('update-ref', `refs/heads/collected/${commit}`, commit);
    return true;
  }

  /**
   * The commits that a push of `head` brought, if `earlier` were pushed before. Of very many, only the newest. With `fileName`, only
   * those that change a file whose path ends with it.
   */
  commitsOf(head: string, earlier: readonly string[], fileName?: string): string[] {
    const input = [head, ...earlier.map((commit) => `^${commit}`), ''].join('\n');
    const args = ['rev-list', `--max-count=${MAX_COMMITS_OF_PUSH}`, '--stdin'];
    if (fileName !== undefined) args.push('--full-history', '--', `*${fileName.replace(/[[*?\\]/g, '\\$&')}`);
    return line(this.#run(args, input)).match(/\w+/g) ?? [];
  }

  /** Adds a commit that is `parent` with some files replaced. The same arguments give the same id in each clone. */
  commitWith(parent: string, files: readonly Entry[], message: string): string {
    const branch = `refs/heads/derived/${sha256(JSON.stringify([parent, files]))}`;
    const input = [
      `commit ${branch}`,
      'committer Course staff <> 0 +0000',
      `data ${Buffer.byteLength(message)}`,
      message,
      `from ${parent}`,
      ...files.map(({ mode, id, path }) => `M ${mode} ${id} ${quoted(path)}`),
      '',
    ].join('\n');
    this.#run(['fast-import', '--quiet'], input);
    return line(this.#git('rev-parse', branch));
  }

  /** Lists the files of a commit in some folders. */
  entries(commit: string, folders: readonly string[]): Entry[] {
    const listed = this.#git('ls-tree', '-r', '-z', '-l', '--full-tree', commit, '--', ...folders).toString(
      'utf8',
    );
    return listed.split('\0').flatMap((line) => {
      if (!this.#entries.has(line)) this.#entries.set(line, parseEntry(line));
      return this.#entries.get(line) ?? [];
    });
  }

  text(blob: string): string {
    return decodeSource(this.#git('cat-file', 'blob', blob));
  }

  /** The commit date. Students can set it to anything. */
  commitDate(commit: string): string {
    return toUtc(line(this.#git('show', '-s', '--format=%cI', commit)));
  }

  #has(commit: string): boolean {
    try {
      this.#git('cat-file', '-e', `${commit}^{commit}`);
      return true;
    } catch (error) {
      if (error instanceof GitError) return false;
      throw error;
    }
  }

  #fetch(url: string, refspec: string, input = ''): void {
    const settings = ['-c', 'transfer.fsckObjects=true', '-c', 'fetch.unpackLimit=1'];
    const options = ['-q', '--no-tags', '--no-recurse-submodules', '--no-write-fetch-head'];
    this.#run([...settings, 'fetch', ...options, url, refspec], input);
  }

  #git(...args: string[]): Buffer {
    return this.#run(args);
  }

  #run(args: readonly string[], input = ''): Buffer {
    const sharing = isShared(this.#folder) ? ['-c', 'core.sharedRepository=group'] : [];
    return git(this.#folder, [...sharing, ...args], { env: this.#env, input });
  }
}
