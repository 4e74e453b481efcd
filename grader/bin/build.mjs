// Builds dist/: the command line, the judge, the entry points for students, and the manifest and checks of each lab. `npm ci`
// runs it, and so does bin/run.mjs if a source is newer than dist/.

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { mkdir, readdir, readFile, rename, rm, utimes, writeFile } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';

export const root = join(import.meta.dirname, '..', '..');
export const dist = join(root, 'dist');
const STAMP = join(dist, 'stamp.json');

/** Whether a source is newer than dist/. An assignment repository has no sources of the grader, so it is never stale. */
export function isStale() {
  const built = statSync(STAMP, { throwIfNoEntry: false })?.mtimeMs;
  if (built === undefined) return true;
  return sources().some((path) => statSync(path).mtimeMs > built);
}

function sources() {
  const found = [join(root, 'package-lock.json'), import.meta.filename].filter(existsSync);
  const walk = (folder) => {
    if (!existsSync(folder)) return;
    found.push(folder);
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) walk(path);
      else if (/\.(tsx?|json|css)$/.test(entry.name)) found.push(path);
    }
  };
  walk(join(root, 'harness', 'src'));
  walk(join(root, 'grader', 'src'));
  walk(join(root, 'labs'));
  for (const lab of labFolders('solutions-private')) {
    walk(join(root, 'solutions-private', lab, 'hidden'));
    walk(join(root, 'solutions-private', lab, 'oral'));
    walk(join(root, 'solutions-private', lab, 'example'));
  }
  return found;
}

/** The folders of the labs below `under`. In labs/, a lab needs a manifest. */
function labFolders(under) {
  const folder = join(root, under);
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && /^lab\d-/.test(entry.name))
    .map((entry) => entry.name)
    .filter((name) => under !== 'labs' || existsSync(join(folder, name, 'lab.ts')))
    .sort();
}

/** Builds dist/. Each file is replaced at once, so that commands that are running never see half a file. */
export async function buildAll() {
  // A source that changes during the build must be newer than the stamp.
  const begun = new Date();
  const { files } = await buildFiles();
  await replaceAll(files);
  await removeOld(files);
  await writeWhole(STAMP, JSON.stringify({ files: [...files.keys()].sort() }));
  await utimes(STAMP, begun, begun);
}

/** The commands of cli.ts that students have, by folder. */
const FOR_STUDENTS = /^\.\/(feedback|lab)\.ts$/;
const STAFF_ONLY = 'This command is for staff: it is not in this repository.';

/**
 * The files of dist/ by path, and the packages that they import at run time. `students`: without hidden checks and staff commands, for an
 * assignment repository. `labs`: only these folders.
 */
export async function buildFiles({ students = false, labs = labFolders('labs') } = {}) {
  const esbuild = await import('esbuild');
  const common = {
    bundle: true,
    write: false,
    format: 'esm',
    platform: 'node',
    target: 'node20.19',
    // An assignment repository lacks the sources.
    sourcemap: students ? false : 'linked',
    sourcesContent: false,
    legalComments: 'none',
    logLevel: 'error',
    metafile: true,
    absWorkingDir: root,
    // Optional packages of ws.
    define: {
      'process.env.WS_NO_BUFFER_UTIL': '"1"',
      'process.env.WS_NO_UTF_8_VALIDATE': '"1"',
    },
    external: ['esbuild', 'ts-morph', 'typescript', 'vitest', 'vitest/*', 'playwright-core', 'fsevents'],
    banner: {
      js: "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);",
    },
  };
  // V8's code cache can't be used for ES modules, nor for scripts with `import()`.
  const commonJs = {
    ...common,
    format: 'cjs',
    outdir: dist,
    outExtension: { '.js': '.cjs' },
    supported: { 'dynamic-import': false },
    define: {
      ...common.define,
      'import.meta.url': '__fileUrl',
      'import.meta.dirname': '__dirname',
      'import.meta.filename': '__filename',
    },
    banner: { js: `'use strict'; const __fileUrl = require('node:url').pathToFileURL(__filename).href;` },
  };
  const programs = await esbuild.build({
    ...commonJs,
    entryPoints: { cli: 'grader/src/cli/cli.ts' },
    plugins: [...(students ? [withoutStaffCommands] : [])],
  });
  const judge = await esbuild.build({
    ...commonJs,
    entryPoints: {
      'code-cache': 'harness/src/programs/code-cache.ts',
      'describe-checks': 'harness/src/programs/describe-checks.ts',
      'judge-program': 'harness/src/programs/judge.ts',
    },
  });
  const others = await esbuild.build({
    ...common,
    outdir: dist,
    entryPoints: {
      stepper: 'harness/src/programs/interactive.ts',
      cluster: 'harness/src/programs/cluster.ts',
    },
    outExtension: { '.js': '.mjs' },
  });
  // A jail contains these programs, and not the rest of dist/.
  const jailed = await esbuild.build({
    ...commonJs,
    entryPoints: {
      'judging-program': 'grader/src/judging/jailed-judging.ts',
      'reader-program': 'grader/src/sandbox/reader.ts',
    },
  });
  // Programs in a jail for oral exams and similarity. Changing them doesn't invalidate graded results.
  const forReports = await esbuild.build({
    ...common,
    outdir: dist,
    entryPoints: {
      probe: 'grader/src/sandbox/probe.ts',
      'oral-runs': 'grader/src/oral/jailed-runs.ts',
      tokens: 'grader/src/similarity/jailed-tokens.ts',
    },
    outExtension: { '.js': '.mjs' },
  });
  // Never run: its hash changes when the grader could give other results.
  const outside = students
    ? undefined
    : await esbuild.build({
        ...common,
        minify: true,
        sourcemap: false,
        outfile: join(dist, 'outside.mjs'),
        entryPoints: ['grader/src/grading/decides.ts'],
      });
  // CommonJS, because loading an ES module starts the thread pool in each process of a student.
  const runner = await esbuild.build({
    ...common,
    banner: {},
    format: 'cjs',
    outfile: join(dist, 'runner.cjs'),
    entryPoints: ['harness/src/sockets/runner.ts'],
  });
  const door = await esbuild.build({
    ...common,
    outfile: join(dist, 'student.js'),
    banner: {},
    sourcemap: false,
    platform: 'neutral',
    entryPoints: ['harness/src/student.ts'],
  });
  const files = new Map();
  files.set('judge.cjs', START_JUDGE);
  files.set('picture.html', await buildPage(esbuild, 'grader/src/viewer/failure-page/browser/main.tsx'));
  files.set('stepper.html', await buildPage(esbuild, 'grader/src/viewer/stepper/browser/main.tsx'));
  if (!students) for (const name of ['judging', 'reader']) files.set(`${name}.mjs`, startInJail(name));
  for (const result of [programs, judge, others, runner, door, ...(students ? [] : [jailed, forReports])]) {
    for (const file of result.outputFiles) files.set(relative(dist, file.path), file.contents);
  }
  if (outside !== undefined) {
    files.set('outside.sha256', createHash('sha256').update(outside.outputFiles[0].contents).digest('hex'));
  }
  const declarations = await evaluate(esbuild, common, 'harness/src/programs/describe-checks.ts');
  for (const lab of labs) {
    const built = await buildLab(esbuild, common, lab, !students, declarations);
    files.set(join('labs', `${lab}.json`), JSON.stringify(built));
    // In a separate file, because labels don't change the version of a lab that a score refers to.
    const labels = join('labs', lab, 'labels.ts');
    if (existsSync(join(root, labels))) {
      files.set(
        join('labels', `${lab.slice(0, 4)}.cjs`),
        (await bundleCommonJs(esbuild, common, labels)).code,
      );
    }
  }
  for (const lab of students ? [] : labFolders('solutions-private')) {
    const example = join('solutions-private', lab, 'example');
    if (existsSync(join(root, example)))
      files.set(
        join('examples', `${lab}.json`),
        JSON.stringify([await bundleChecks(esbuild, common, example)]),
      );
    const oral = join('solutions-private', lab, 'oral');
    if (!existsSync(join(root, oral, 'questions.ts'))) continue;
    const { default: questions } = await evaluate(esbuild, common, join(oral, 'questions.ts'));
    const checks = [await bundleChecks(esbuild, common, oral)];
    // In a separate file, because questions don't change the version of a lab that a score refers to.
    files.set(join('oral', `${lab}.json`), JSON.stringify({ questions, checks }));
  }
  return { files, packages: packagesOf([programs, judge, others, door]) };
}

const START_JUDGE = `const { load, saveCodeCache } = require('./code-cache.cjs');
load(require.resolve('./judge-program.cjs')).run(saveCodeCache);
`;

const startInJail = (name) => `import { createRequire } from 'node:module';
const require = createRequire(import.meta.url);
const { load } = require('./code-cache.cjs');
load(require.resolve('./${name}-program.cjs'));
`;

/** Replaces the staff commands of cli.ts with an error message. */
const withoutStaffCommands = {
  name: 'without-staff-commands',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^\.\.?\// }, ({ kind, path, importer }) =>
      kind === 'dynamic-import' && importer.endsWith('cli.ts') && !FOR_STUDENTS.test(path)
        ? { path, namespace: 'staff' }
        : undefined,
    );
    onLoad({ filter: /.*/, namespace: 'staff' }, () => ({
      contents: `import { UsageError } from './usage-error.ts'; throw new UsageError(${JSON.stringify(STAFF_ONLY)});`,
      loader: 'ts',
      resolveDir: join(root, 'grader', 'src'),
    }));
  },
};

function packagesOf(results) {
  const imports = results.flatMap(({ metafile }) =>
    Object.values(metafile.outputs).flatMap((output) => output.imports),
  );
  const names = imports
    .filter(({ external, path }) => external && !isBuiltin(path))
    .map(({ path }) => /^(?:@[^/]+\/)?[^/]+/.exec(path)[0]);
  return [...new Set(names)].sort();
}

/** A self-contained page. Its data is inserted when it is written. */
async function buildPage(esbuild, entry) {
  const result = await esbuild.build({
    bundle: true,
    write: false,
    format: 'iife',
    platform: 'browser',
    target: 'es2022',
    minify: true,
    legalComments: 'none',
    logLevel: 'error',
    absWorkingDir: root,
    entryPoints: [entry],
  });
  const script = result.outputFiles[0].text.replaceAll('</script', '<\\/script');
  const policy =
    "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; connect-src 'self'";
  return [
    '<!doctype html>',
    '<html lang="en">',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<title>{{title}}</title>',
    '<div id="root"></div>',
    '<noscript>This page needs JavaScript. The score sheet has the trace as text.</noscript>',
    '<script type="application/json" id="data">{{data}}</script>',
    `<script>${script}</script>`,
    '</html>',
    '',
  ].join('\n');
}

async function buildLab(
  esbuild,
  common,
  lab,
  withHidden,
  { author, expectedChecks, listedChecks, requirementsIn },
) {
  const { default: manifest } = await evaluate(esbuild, common, join('labs', lab, 'lab.ts'));
  const openFolder = join('labs', lab, 'checks');
  const hiddenFolder = join('solutions-private', lab, 'hidden');
  const hasHidden = withHidden && existsSync(join(root, hiddenFolder));
  const apart = [{ ...(await bundleChecks(esbuild, common, openFolder)), hidden: false }];
  if (hasHidden) apart.push({ ...(await bundleChecks(esbuild, common, hiddenFolder)), hidden: true });
  // Together, they load what they share only once. But processes of a submission may run next to the public checks alone.
  const checks =
    hasHidden && manifest.processes === undefined
      ? [{ ...(await bundleChecks(esbuild, common, openFolder, hiddenFolder)), hidden: true }]
      : apart;
  const requirements = requirementsIn(await readFile(join(root, 'labs', lab, 'README.md'), 'utf8'));
  const manifests = [manifest];
  if (hasHidden && existsSync(join(root, hiddenFolder, 'lab.ts')))
    manifests.push((await evaluate(esbuild, common, join(hiddenFolder, 'lab.ts'))).default);
  const described = apart.map((file, i) => ({ ...file, listed: manifests[i] && listedChecks(manifests[i]) }));
  return {
    manifest,
    requirements,
    expected: expectedChecks(manifest, requirements, described, author),
    checks,
    ...(existsSync(join(root, 'labs', lab, 'cluster.ts')) && {
      cluster: await bundleCommonJs(esbuild, common, join('labs', lab, 'cluster.ts')),
    }),
  };
}

/** Runs a TypeScript file and returns its exports. */
async function evaluate(esbuild, common, entry) {
  const schemaOnly = {
    name: 'schema-only',
    setup({ onResolve }) {
      // A manifest uses only the schema.
      onResolve({ filter: /^harness\/author$/ }, () => ({
        path: join(root, 'harness/src/deprecated/manifest.ts'),
      }));
    },
  };
  const result = await esbuild.build({
    ...common,
    sourcemap: false,
    outfile: 'lab.mjs',
    entryPoints: [entry],
    plugins: [schemaOnly],
  });
  const code = result.outputFiles[0].text;
  const scratch = join(dist, `manifest-${process.pid}-${entry.replace(/[^a-z0-9]+/gi, '-')}.mjs`);
  await mkdir(dist, { recursive: true });
  await writeFile(scratch, code);
  try {
    return await import(pathToFileURL(scratch).href);
  } finally {
    await rm(scratch, { force: true });
  }
}

/** Bundles the check files of some folders. */
async function bundleChecks(esbuild, common, ...folders) {
  const files = await Promise.all(
    folders.map(async (folder) =>
      (await readdir(join(root, folder)))
        .filter((name) => name.endsWith('.check.ts'))
        .sort()
        .map((name) => join(folder, name).replaceAll('\\', '/')),
    ),
  );
  const contents = files
    .flat()
    .map((file) => `import './${file}';`)
    .join('\n');
  return bundleCommonJs(esbuild, common, folders[0], { stdin: { contents, loader: 'ts', resolveDir: root } });
}

/** Bundles a file of a lab. The judge passes it the module `harness/author`. */
async function bundleCommonJs(esbuild, common, path, input = { entryPoints: [path] }) {
  const result = await esbuild.build({
    ...common,
    banner: {},
    format: 'cjs',
    sourcemap: false,
    outfile: 'check.cjs',
    external: ['harness/author'],
    ...input,
  });
  return { name: path.split('\\').join('/'), code: result.outputFiles[0].text };
}

async function replaceAll(files) {
  for (const [name, contents] of files) {
    const path = join(dist, name);
    const old = await readFile(path).catch(() => undefined);
    if (old?.equals(Buffer.from(contents))) continue;
    await writeWhole(path, contents);
  }
}

/** Removes files of the last build that this one didn't write. */
async function removeOld(files) {
  const old = await readFile(STAMP, 'utf8').then(JSON.parse, () => ({
    files: [],
  }));
  for (const name of old.files) if (!files.has(name)) await rm(join(dist, name), { force: true });
}

async function writeWhole(path, contents) {
  await mkdir(dirname(path), { recursive: true });
  const scratch = `${path}.${process.pid}`;
  await writeFile(scratch, contents);
  await rename(scratch, path);
}

// Not awaited, because `require` can't load modules that wait.
if (process.argv[1] === import.meta.filename) void buildAll();
