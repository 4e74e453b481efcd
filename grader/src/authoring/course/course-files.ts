/** Lists the files that the tool gives a course, and reads a course's own files in the same form. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { STAFF_SCRIPTS } from '../../course/command-list.ts';
import { displacedLabs, isInLabs } from '../../course/lab-folders.ts';
import { readCourse } from '../../course/policy/course.ts';
import { byLabNumber } from '../../course/policy/lab-id.ts';
import { TOOL } from '../../course/tool.ts';
import { formatJson } from '../../files/json.ts';
import { UsageError } from '../../usage-error.ts';
import type { Tree } from './merge-trees.ts';
import type { PolicyName } from './policies.ts';

export type CourseFiles = Map<string, Buffer | string>;

export function tarballOf(version: string): string {
  return `vendor/${TOOL.name}-${version}.tgz`;
}

/** Whether a path in a course is that of a copy of the tool, in any version. */
export function isTarballOfTool(path: string): boolean {
  return new RegExp(`^vendor/${TOOL.name}-[\\d.]+\\.tgz$`).test(path);
}

export const TARBALL: string = tarballOf(TOOL.version);
const PRIVATE = 'solutions-private';
export const PRIVATE_README = 'solutions-private/README.md';
export const TEMPLATE = 'grader/course-template';
const WORKFLOWS = ['.github/workflows/grade-all.yml', '.github/workflows/official.yml'];
const COPIED = [
  'LICENSE',
  '.editorconfig',
  'docs/for-students',
  'labs/course.schema.json',
  'labs/vitest.config.ts',
];
/** A course's rules never change, and its packages are merged by name. */
const NOT_MERGED = ['labs/course.json', 'package.json'];
const GENERATED = /^(node_modules|\.git|\.lab|\.DS_Store)$|\.log$/;
/** They test the tool, and import its sources. */
export const TOOL_TESTS: RegExp = /^solutions-private\/[^/]+\/test\//;
/** The copies that `init` and `update` keep of private files. */
const PRIVATE_COPY = /^solutions-private\/(received|unfinished-update|before-update-\d+)\.zip$/;

export function isPrivate(path: string): boolean {
  return path.startsWith(`${PRIVATE}/`);
}

/** Where a course keeps a copy of these files. Private text never leaves its folder. */
export function folderForCopyOf(paths: readonly string[]): string {
  return paths.some(isPrivate) ? PRIVATE : 'vendor';
}

/** The files of a new course, except the tarball and the lock file. Throws `UsageError` if `staff` has no private part. */
export function courseFiles(staff: string | undefined, policy?: PolicyName, tool = toolRoot()): CourseFiles {
  const textOf = (path: string): string => readFileSync(join(tool, path), 'utf8');
  const source = sourceOfLabs(staff, tool);
  const displaced = displacedLabs(source);
  const labs = readdirSync(join(source, 'labs')).filter(
    (name) => existsSync(join(source, 'labs', name, 'lab.ts')) && !displaced.includes(name),
  );
  const files: CourseFiles = new Map([
    ...(staff === undefined ? [] : privateFiles(staff, labs)),
    ...['labs', 'skeletons']
      .flatMap((path) => readAll(source, path))
      .filter(([path]) => !isInLabs(path, displaced)),
    ...COPIED.flatMap((path) => readAll(tool, path)),
  ]);
  // The suffix keeps npm, git and the compiler from acting on the templates.
  for (const [path, content] of readAll(tool, TEMPLATE).filter(([path]) => path.endsWith('.template')))
    files.set(path.slice(TEMPLATE.length + 1).replace(/\.template$/, ''), content);
  for (const path of WORKFLOWS)
    files.set(path, textOf(path).replaceAll('grader/bin/run.mjs', 'node_modules/.bin/ds-labs'));
  files.set('package.json', packageJson(textOf('package.json'), labs));
  files.set('tsconfig.json', tsconfigJson(textOf('tsconfig.json')));
  if (policy !== undefined) files.set('labs/course.json', policyText(policy, labs));
  return files;
}

/** Hidden checks import public ones and share 100 points with them, so both must have the same version. */
export function sourceOfLabs(staff: string | undefined, tool: string = toolRoot()): string {
  return staff !== undefined && existsSync(join(staff, 'labs', 'course.json')) ? staff : tool;
}

/** Throws `UsageError` if the policy lists a lab that is not in `folders`. */
function policyText(policy: PolicyName, folders: readonly string[]): string {
  const path = join(toolRoot(), TEMPLATE, 'policies', `${policy}.json`);
  const text = readFileSync(path, 'utf8');
  const listed = readCourse(text, path).labs.map(({ id }) => id);
  const present = folders.map((folder) => folder.replace(/-.*/, '')).sort(byLabNumber);
  if (listed.every((id) => present.includes(id))) return text;
  throw new UsageError(
    `--policy ${policy} is for ${listed.join(', ')}, but the checkout has ${present.join(', ')}. Leave out --policy, and copy the rules from ${path}.`,
  );
}

function privateFiles(staff: string, labs: readonly string[]): [string, Buffer][] {
  if (!existsSync(staff)) throw new UsageError(`--staff: the folder ${staff} does not exist.`);
  const folders = labs.map((lab) => `${PRIVATE}/${lab}`).filter((path) => existsSync(join(staff, path)));
  if (folders.length === 0)
    throw new UsageError(
      `--staff: ${staff} has no labs in ${PRIVATE}/. Name the top folder of a staff checkout.`,
    );
  // Checkouts of earlier versions have none.
  const readme = existsSync(join(staff, PRIVATE_README)) ? [PRIVATE_README] : [];
  return [...readme, ...folders]
    .flatMap((path) => readAll(staff, path))
    .filter(([path]) => !TOOL_TESTS.test(path));
}

/** Reads a file, or all files of a folder. Follows links, whose targets the course would lack, and skips broken ones. */
export function readAll(root: string, path: string): [string, Buffer][] {
  if (!statSync(join(root, path)).isDirectory()) return [[path, readFileSync(join(root, path))]];
  return readdirSync(join(root, path))
    .filter((name) => !GENERATED.test(name) && existsSync(join(root, path, name)))
    .flatMap((name) => readAll(root, `${path}/${name}`));
}

/** All files of the course `root` in the top folders of `paths`. */
export function readTree(root: string, paths: readonly string[]): Tree {
  const tops = new Set(paths.map((path) => path.replace(/\/.*/, '')));
  return treeOf([...tops].flatMap((top) => (existsSync(join(root, top)) ? readAll(root, top) : [])));
}

/** The files as an update compares them. A checkout on Windows has other line ends. */
export function treeOf(files: readonly (readonly [string, Buffer | string])[]): Tree {
  return new Map(
    files
      .filter(([path]) => !NOT_MERGED.includes(path) && !PRIVATE_COPY.test(path))
      .map(([path, content]) => {
        const bytes = Buffer.from(content);
        return [
          path,
          bytes.includes(0)
            ? bytes
            : Buffer.from(bytes.toString('latin1').replaceAll('\r\n', '\n'), 'latin1'),
        ];
      }),
  );
}

function packageJson(ofTool: string, labs: readonly string[]): string {
  const { engines, allowScripts } = JSON.parse(ofTool);
  const commands = [...labs.map((folder) => folder.replace(/-.*/, '')).sort(byLabNumber), ...STAFF_SCRIPTS];
  return formatJson({
    name: 'course',
    private: true,
    type: 'module',
    engines,
    scripts: {
      ...Object.fromEntries(commands.map((name) => [name, `ds-labs ${name}`])),
      'check:types': 'tsc -p tsconfig.json',
    },
    dependencies: { [TOOL.name]: `file:${TARBALL}` },
    // The tarball is already built, so its script `prepare` isn't needed. npm knows a tarball by its path.
    allowScripts: { ...allowScripts, [`file:${TARBALL}`]: false },
  });
}

function tsconfigJson(ofTool: string): string {
  const { compilerOptions: all, exclude } = JSON.parse(ofTool);
  const { jsx: _, jsxImportSource: _source, ...compilerOptions } = all;
  return formatJson({
    compilerOptions,
    include: ['harness.d.ts', 'labs', 'skeletons', PRIVATE],
    // A course doesn't get the tests of the tool.
    exclude: exclude.filter((path: string) => path.startsWith(PRIVATE) && !path.endsWith('/test')),
  });
}
