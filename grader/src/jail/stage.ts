/** Copies the files that programs in a jail need to a temporary folder. */
import {
  chmodSync,
  copyFileSync,
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { cleanUpAtExit, courseRoot, toolRoot } from 'harness/runtime';
import { BrokenInstallation } from '../course/broken-installation.ts';
import { isRunning } from '../files/write.ts';
import { findPackages, linkNestedPackages } from './packages.ts';
import { MODULES, SOURCE_FILE, SOURCE_FOLDER } from './recipe.ts';

/** A copy of the files that programs in a jail need. Any user can read it, and it contains no secrets. */
export interface StagedFiles {
  readonly tree: string;
  /** The folder of installed packages. */
  readonly modules: string;
  /** The path of Node for the programs. */
  readonly node: string;
  remove(): void;
}

/**
 * Programs of dist/ that grade submissions in the jail. dist/labs is not among them: hidden checks are sent
 * to the judge process alone.
 */
export const GRADING_PROGRAMS: readonly string[] = [
  'judge.cjs',
  'judging.mjs',
  'reader.mjs',
  'runner.cjs',
  'student.js',
];
/** Other programs that run in the jail. They don't affect scores. */
const REPORT_PROGRAM = /^(probe|oral-runs|tokens)\.mjs$/;

const PREFIX = 'lab-stage-';
/** Without these files, `os.userInfo()` and `listen('localhost')` fail. */
const PASSWD = `nobody:x:${process.getuid?.() || 65534}:65534:nobody:/tmp:/bin/sh\n`;
const HOSTS = '127.0.0.1 localhost lab node\n::1 localhost\n';
/** Allows git to read repositories of other users. */
const GITCONFIG = '[safe]\n\tdirectory = *\n';

/**
 * Copies the files. A copy also works if only the owner can read the checkout, and it doesn't change while
 * jails run. `jailed`: packages will be mounted. `isShared`: another user will read it.
 */
export function makeStage(jailed: boolean, isShared: boolean = jailed): StagedFiles {
  const root = toolRoot();
  const packages = findPackages();
  const dist = join(root, 'dist');
  const missing = GRADING_PROGRAMS.find((name) => !existsSync(join(dist, name)));
  if (missing !== undefined) throw new BrokenInstallation(`${join(dist, missing)} is missing`);
  removeAbandoned();
  const tree = mkdtempSync(join(tmpdir(), `${PREFIX}${process.pid}-`));
  const remove = () => {
    cancelCleanup();
    rmSync(tree, { recursive: true, force: true });
  };
  const cancelCleanup = cleanUpAtExit(remove);
  const copy = (path: string) => {
    if (existsSync(join(root, path)))
      cpSync(join(root, path), join(tree, path), { recursive: true, dereference: true });
  };
  for (const name of readdirSync(dist).filter(
    (one) => GRADING_PROGRAMS.includes(one) || REPORT_PROGRAM.test(one),
  )) {
    cpSync(join(dist, name), join(tree, 'dist', name));
  }
  for (const path of ['harness/src', 'harness/package.json', 'package.json', 'tsconfig.json']) {
    copy(path);
  }
  cpSync(join(courseRoot(), 'labs'), join(tree, 'labs'), { recursive: true, dereference: true });
  mkdirSync(join(tree, 'etc'));
  writeFileSync(join(tree, 'etc/passwd'), PASSWD);
  writeFileSync(join(tree, 'etc/hosts'), HOSTS);
  writeFileSync(join(tree, 'etc/gitconfig'), GITCONFIG);
  // There are too many packages to copy: the jail mounts them. Without a jail, a link is enough.
  const { modules } = packages;
  if (jailed) mkdirSync(join(tree, 'node_modules'));
  else symlinkSync(modules, join(tree, 'node_modules'));
  for (const path of [MODULES, SOURCE_FOLDER]) mkdirSync(join(tree, path), { recursive: true });
  writeFileSync(join(tree, SOURCE_FILE), '');
  // The jail mounts /usr. Elsewhere, Node may be in a folder that only its owner can read.
  let node = process.execPath;
  if (!node.startsWith('/usr/')) {
    copyNode(join(tree, 'node'));
    node = join(jailed ? '/box' : tree, 'node/bin/node');
  }
  linkNestedPackages(packages, tree);
  setPermissions(tree, isShared);
  return { tree, modules, node, remove };
}

/** Copies Node with its own libraries, if it has any. Node looks for them in `../lib`. */
function copyNode(to: string): void {
  const { sharedObjects } = process.report.getReport() as unknown as {
    readonly sharedObjects: readonly string[];
  };
  for (const folder of ['bin', 'lib']) mkdirSync(join(to, folder), { recursive: true });
  copyFileSync(process.execPath, join(to, 'bin/node'));
  for (const path of sharedObjects) {
    if (existsSync(path) && !/^\/(usr|lib\d*)\//.test(path))
      copyFileSync(path, join(to, 'lib', basename(path)));
  }
}

/** Removes the folders of commands that were killed before they could do so. */
function removeAbandoned(): void {
  for (const name of readdirSync(tmpdir()).filter((one) => one.startsWith(PREFIX))) {
    const pid = Number(name.slice(PREFIX.length).split('-')[0]);
    const path = join(tmpdir(), name);
    if (!isRunning(pid) && lstatSync(path, { throwIfNoEntry: false })?.uid === process.getuid?.()) {
      rmSync(path, { recursive: true, force: true });
    }
  }
}

/**
 * Copies keep the permissions of their originals. The owner must be able to delete those of a read-only installation, and
 * the jail must be able to read them whatever the umask was.
 */
function setPermissions(path: string, jailed: boolean): void {
  const stat = lstatSync(path);
  if (stat.isSymbolicLink()) return;
  const forAll = (stat.mode & 0o100) === 0 ? 0o444 : 0o555;
  chmodSync(path, stat.mode | 0o200 | (jailed ? forAll : 0));
  if (stat.isDirectory()) for (const name of readdirSync(path)) setPermissions(join(path, name), jailed);
}
