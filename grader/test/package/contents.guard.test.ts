import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { execa } from 'execa';
import { toolRoot } from 'harness/runtime';
import { ts } from 'ts-morph';
import { beforeAll, expect, it } from 'vitest';
import { findLeaks } from '../../src/authoring/handout/leak-scan.ts';
import { readSecrets } from '../../src/authoring/handout/secrets.ts';
import { TOOL } from '../../src/course/tool.ts';
import { listFiles } from '../../src/files/list.ts';

const root = toolRoot();
const readJson = (path) => JSON.parse(readFileSync(join(root, path), 'utf8'));
const manifest = readJson('package.json');
let paths: string[];

beforeAll(async () => {
  const { stdout } = await execa('npm', ['pack', '--dry-run', '--json'], { cwd: root });
  paths = Object.values(JSON.parse(stdout))[0].files.map(({ path }) => path);
});

it('the package passes the leak scan', () => {
  const tree = new Map(paths.map((path) => [path, readFileSync(join(root, path))]));
  // The manual's sample tables have the headers of real ones. Their rows are still scanned.
  for (const path of paths.filter((one) => /^docs\/for-teachers\/.*\.md$/.test(one)))
    tree.set(path, Buffer.from(String(tree.get(path)).replace(/^```csv .*\n.*\n/gm, '')));
  expect(findLeaks(tree, readSecrets(root, undefined))).toEqual([]);
});

it("has no files that the scan can't read, except the pictures of the manual and the handouts", () => {
  const isOpaque = (path) => /\.(map|png|svg|pdf|gz|tgz|zip|bundle)$/.test(path);
  const isPublic = (path) =>
    /^docs\/for-students\/|^docs\/pictures\/[^/]+\.png$|^labs\/[^/]+\/pictures\/[^/]+\.svg$/.test(path);
  expect(paths.filter((path) => isOpaque(path) && !isPublic(path))).toEqual([]);
});

it('has the command, the entry points, the manual, the public labs and the templates', () => {
  const wanted = [
    'CHANGELOG.md',
    ...Object.values(manifest.bin),
    ...['./student', './author'].flatMap((name) => Object.values(manifest.exports[name])),
    ...['docs', 'labs', 'skeletons', 'grader/course-template', 'grader/lab-template'].flatMap((folder) =>
      listFiles(join(root, folder)).map((path) => `${folder}/${path}`),
    ),
  ];
  expect(
    wanted.filter((path) => !path.includes('/.lab/') && !paths.includes(path.replace(/^\.\//, ''))),
  ).toEqual([]);
});

it('depends on all packages that its entry points and scripts import', () => {
  const imported = paths
    .filter((path) => /^(dist\/lib|grader\/bin|harness\/src)\/.*\.(m?js|ts)$/.test(path))
    .flatMap((path) => ts.preProcessFile(readFileSync(join(root, path), 'utf8')).importedFiles)
    .filter(({ fileName }) => !/^[.#]/.test(fileName) && !isBuiltin(fileName))
    .map(({ fileName }) => /^(@[^/]+\/)?[^/]+/.exec(fileName)[0]);
  expect([...new Set(imported)].filter((name) => !(name in manifest.dependencies))).toEqual([]);
});

// npm ignores the lock file of a package, and another compiler could give other verdicts.
it('pins its dependencies to the versions that students get', () => {
  const { packages } = readJson('package-lock.json');
  for (const [name, version] of Object.entries(manifest.dependencies))
    expect(version, name).toBe(packages[`node_modules/${name}`].version);
});

it('has the license of each package in its programs, and so have students', () => {
  const { files } = readJson('dist/students.json');
  const ofTool = Object.fromEntries(
    paths
      .filter((path) => /^dist\/[^/]+\.(c?js|mjs|txt)$/.test(path))
      .map((path) => [path, readFileSync(join(root, path), 'utf8')]),
  );
  for (const tree of [ofTool, files]) {
    // The bundler names each source in a comment.
    const code = Object.values(tree).join('\n');
    const bundled = new Set(
      [...code.matchAll(/^\/\/ (\S*node_modules\/(?:@[^/]+\/)?[^/]+)/gm)].map(([, folder]) => folder),
    );
    expect(bundled.size).toBeGreaterThan(50);
    const notices = tree['dist/THIRD-PARTY-NOTICES.txt'];
    for (const folder of bundled) {
      const { name, version } = readJson(`${folder}/package.json`);
      expect(notices.includes(`\n${name} ${version}\n`), name).toBe(true);
    }
    expect(notices.includes(readFileSync(join(root, 'node_modules/zod/LICENSE'), 'utf8').trim())).toBe(true);
  }
  expect(files['dist/picture.html'].includes('\npreact ')).toBe(true);
});

it('has the version that results name', () => {
  expect(manifest).toMatchObject({ name: TOOL.name, version: TOOL.version });
});
