import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { builtFile, originalsPath, readOriginals } from 'harness/runtime';
import { HandoutManifest, hashesOf, MANIFEST, type Tree } from '../course/assignment-manifest.ts';
import { prebuiltFiles } from '../course/built-labs.ts';
import type { Lab } from '../course/catalogue.ts';
import { TOOL } from '../course/tool.ts';
import { formatJson } from '../files/json.ts';
import { listFiles } from '../files/list.ts';
import { importedPackages } from './imports.ts';
import { handoutPackages } from './packages.ts';

/** Packages that are run or loaded by name: for the type check, own tests and Node's types. */
const RUN_BY_NAME = ['typescript', 'vitest', '@types/node'];
/** Packages that only staff commands load by name. */
const STAFF_PACKAGES = new Set(['playwright-core', 'fsevents']);
const TEMPLATE = 'grader/handout/tree';
/** Files and folders that are copied unchanged. */
const COPIED = [
  'LICENSE',
  '.editorconfig',
  '.npmrc',
  'labs/course.json',
  'labs/course.schema.json',
  'labs/vitest.config.ts',
  'harness/package.json',
  'harness/src',
  'grader/vitest/own-tests.config.ts',
  'docs/for-students',
];
/** Commands for students besides `labN`. */
const STUDENT_SCRIPTS = ['feedback'];

/**
 * Creates the files of the assignment repository for `labs` from the repository `root`. The same input gives
 * the same bytes.
 */
export async function handoutTree(root: string, labs: readonly Lab[]): Promise<Tree> {
  const tree = new Map<string, Buffer>();
  const folders = [
    ...labs.flatMap(({ manifest }) => [`labs/${manifest.folder}`, `skeletons/${manifest.folder}`]),
    ...sharedFolders(root),
  ];
  for (const path of trackedFiles(root, [...COPIED, ...folders, TEMPLATE])) {
    const target = path.startsWith(`${TEMPLATE}/`) ? path.slice(TEMPLATE.length + 1) : path;
    tree.set(target, readFileSync(join(root, path)));
  }
  const built = buildForStudents(labs);
  for (const [name, content] of built.files)
    tree.set(`dist/${name.split('\\').join('/')}`, Buffer.from(content));

  const text = (path: string) => tree.get(path)?.toString('utf8') ?? '';
  const set = (path: string, content: string) => tree.set(path, Buffer.from(content));
  for (const { manifest: lab } of labs) {
    const originals = readOriginals(lab, root).map((file) => [file.path, file.text]);
    if (originals.length > 0 && !tree.has(originalsPath(lab.folder)))
      set(originalsPath(lab.folder), formatJson(Object.fromEntries(originals)));
  }
  const own = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const scripts = Object.entries<string>(own.scripts).filter(
    ([name]) => labs.some(({ manifest }) => manifest.id === name) || STUDENT_SCRIPTS.includes(name),
  );
  const packages = handoutPackages(
    {
      manifest: JSON.stringify(own),
      lock: readFileSync(join(root, 'package-lock.json'), 'utf8'),
    },
    neededPackages(
      tree,
      built.packages.filter((name) => isInstalled(root, name)),
    ),
    Object.fromEntries(scripts),
  );
  set('package.json', packages.manifest);
  set('package-lock.json', packages.lock);
  const types = JSON.parse(readFileSync(join(root, 'tsconfig.json'), 'utf8'));
  set('tsconfig.json', formatJson({ ...types, include: ['labs/**/*.ts', 'skeletons/**/*.ts', '*.ts'] }));
  set('README.md', fillReadme(text('README.md'), labs));
  const tasks = JSON.parse(text('.vscode/tasks.json'));
  tasks.inputs[0].options = labs.map(({ manifest }) => manifest.id);
  set('.vscode/tasks.json', formatJson(tasks));
  const manifest: HandoutManifest = {
    schema: 'lab-handout/1',
    tool: { name: TOOL.name, version: TOOL.version },
    labs: labs.map(({ manifest: { id } }) => id),
    student: ['skeletons'],
    given: labs.flatMap(({ manifest: { folder, given } }) =>
      given.map((path) => `skeletons/${folder}/${path}`),
    ),
    files: hashesOf(tree),
  };
  set(MANIFEST, formatJson(HandoutManifest.parse(manifest)));
  return new Map([...tree].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** The folders in `labs/` that several labs use. */
function sharedFolders(root: string): string[] {
  return readdirSync(join(root, 'labs'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !/^lab\d-/.test(entry.name))
    .map(({ name }) => `labs/${name}`);
}

/** Lists the tracked files in `paths`. Without git, lists all files except generated ones. */
function trackedFiles(root: string, paths: readonly string[]): string[] {
  if (existsSync(join(root, '.git'))) {
    const { status, stdout, stderr } = spawnSync('git', ['ls-files', '-z', '--cached', '--', ...paths], {
      cwd: root,
      encoding: 'utf8',
      maxBuffer: 64 * 1024 * 1024,
    });
    if (status !== 0) throw new Error(`git ls-files failed: ${stderr}`);
    return stdout.split('\0').filter((path) => path !== '' && existsSync(join(root, path)));
  }
  return paths
    .flatMap((path) => {
      const isFile = statSync(join(root, path), { throwIfNoEntry: false })?.isFile() === true;
      return isFile ? [path] : listFiles(join(root, path)).map((file) => `${path}/${file}`);
    })
    .filter((path) => !/(^|\/)(node_modules|\.lab)\/|\.log$/.test(path));
}

interface Built {
  readonly files: ReadonlyMap<string, Uint8Array | string>;
  readonly packages: readonly string[];
}

/** dist/ for students. */
function buildForStudents(labs: readonly Lab[]): Built {
  const { files, packages } = JSON.parse(readFileSync(builtFile('students.json'), 'utf8'));
  const programs = Object.entries<string>(files).map(
    ([name, ours]) => [name, readFileSync(builtFile(ours), 'utf8')] as const,
  );
  return {
    files: new Map([...programs, ...prebuiltFiles(labs.map(({ manifest }) => manifest.folder))]),
    packages,
  };
}

/** Bundles also import optional packages of their dependencies. These are not installed here and not needed. */
function isInstalled(root: string, name: string): boolean {
  return existsSync(join(root, 'node_modules', name));
}

function neededPackages(tree: Tree, inDist: readonly string[]): Set<string> {
  const entryPoints = new Map(
    ['student', 'author', 'runtime'].map((name) => [`harness/${name}`, `harness/src/${name}.ts`]),
  );
  const entries = [...tree.keys()].filter(
    (path) =>
      /^(labs|skeletons)\/.*\.ts$/.test(path) ||
      ['harness/src/student.ts', 'harness/src/author.ts', 'harness/src/programs/vitest-setup.ts'].includes(
        path,
      ),
  );
  const imported = importedPackages(tree, entries, entryPoints);
  const all = [...imported, ...inDist, ...RUN_BY_NAME];
  return new Set(all.filter((name) => !STAFF_PACKAGES.has(name) && name !== 'harness'));
}

function fillReadme(template: string, labs: readonly Lab[]): string {
  const rows = labs.map(({ manifest: { id, title, folder } }) => {
    const link = (text: string, path: string) => `[${text}](${path})`;
    return `| ${id.replace('lab', '')}. ${title} | ${link('README', `labs/${folder}/README.md`)} | ${link(folder, `skeletons/${folder}`)} |`;
  });
  return template.replaceAll('@FIRST@', labs[0]?.manifest.id ?? 'lab1').replace('@LABS@', rows.join('\n'));
}
