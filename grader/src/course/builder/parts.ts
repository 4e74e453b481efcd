import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import {
  builtFile,
  type DescribeChecks,
  type ExpectedCheck,
  type LabManifest,
  type Requirement,
  type SourceFile,
} from 'harness/runtime';
import { sha256 } from '../../files/hash.ts';
import { listFiles } from '../../files/list.ts';
import type { Bundle, LabBundler } from './bundler.ts';
import { hashChecks } from './check-hashes.ts';
import type { CheckHashes, Part } from './protocol.ts';

const load = createRequire(import.meta.url);
const harness = (): DescribeChecks => load(builtFile('describe-checks.cjs'));

export async function buildPart(bundler: LabBundler, folder: string, part: Part): Promise<string> {
  const staff = `solutions-private/${folder}`;
  switch (part) {
    case 'lab':
    case 'public':
      return JSON.stringify(await buildLab(bundler, folder, part === 'lab'));
    case 'manifest':
      return JSON.stringify(await readManifest(bundler, folder));
    case 'check-hashes':
      return JSON.stringify(await buildCheckHashes(bundler, folder));
    case 'labels': {
      const path = `labs/${folder}/labels.ts`;
      await defaultExport(bundler, path);
      return (await bundler.file(path)).code;
    }
    case 'example':
      return JSON.stringify([await bundler.checks(`${staff}/example`)]);
    case 'starter':
      return JSON.stringify(await buildStarterCode(bundler, folder));
    case 'oral':
      return JSON.stringify(await defaultExport(bundler, `${staff}/oral/questions.ts`));
  }
}

interface BuiltLab {
  readonly manifest: LabManifest;
  readonly requirements: readonly Requirement[];
  readonly expected: readonly ExpectedCheck[];
  readonly checks: readonly Bundle[];
  readonly cluster?: Bundle;
  readonly hasLoad?: true;
}

async function buildLab(bundler: LabBundler, folder: string, isForStaff: boolean): Promise<BuiltLab> {
  const { author, expectedChecks, requirementsIn } = harness();
  const { inputs } = bundler;
  const manifest = await readManifest(bundler, folder);
  const requirements = requirementsIn(readFileSync(inputs.require(`labs/${folder}/README.md`), 'utf8'));
  const [open, hidden] = [`labs/${folder}/checks`, `solutions-private/${folder}/hidden`];
  const hasHidden = isForStaff && inputs.add(hidden);

  const files = [{ ...(await bundler.checks(open)), hidden: false }];
  if (hasHidden) files.push({ ...(await bundler.checks(hidden)), hidden: true });
  const expected = expectedChecks(manifest, requirements, files, author);

  // Together, they load what they share only once. But processes of a submission may run next to the public checks alone.
  const checks =
    hasHidden && manifest.processes === undefined
      ? [{ ...(await bundler.checks(open, hidden)), hidden: true }]
      : files;
  return { manifest, requirements, expected, checks, ...(await buildCluster(bundler, folder)) };
}

async function buildCluster(
  bundler: LabBundler,
  folder: string,
): Promise<Pick<BuiltLab, 'cluster' | 'hasLoad'>> {
  const path = `labs/${folder}/cluster.ts`;
  if (!bundler.inputs.add(path)) return {};
  const cluster = await bundler.file(path);
  const { load, costs } = runFile<{ readonly load?: object; readonly costs?: object }>(cluster.code, path);
  return { cluster, ...((load ?? costs) && { hasLoad: true }) };
}

async function buildStarterCode(bundler: LabBundler, folder: string): Promise<SourceFile[]> {
  // The generator is slow to load.
  const { generatedFiles, HANDWRITTEN } = await import('./starter-files.ts');
  const [solution, handwritten] = [
    `solutions-private/${folder}/solution`,
    `solutions-private/${folder}/${HANDWRITTEN}`,
  ];
  for (const source of [solution, handwritten].filter((one) => bundler.inputs.add(one)))
    for (const path of readdirSync(source, { recursive: true, encoding: 'utf8' }))
      bundler.inputs.add(join(source, path));
  const files = generatedFiles(solution, await readManifest(bundler, folder));
  for (const path of listFiles(handwritten)) files.set(path, readFileSync(join(handwritten, path), 'utf8'));
  return [...files.keys()].sort().map((path) => ({ path, text: files.get(path) ?? '' }));
}

async function buildCheckHashes(bundler: LabBundler, folder: string): Promise<CheckHashes> {
  const { author, expectedChecks } = harness();
  const { manifest, requirements, checks } = await buildLab(bundler, folder, true);
  const paths = [`labs/${folder}/checks`, `solutions-private/${folder}/hidden`]
    .filter((one) => bundler.inputs.add(one))
    .flatMap((one) => bundler.checkFiles(one));
  const byId: [string, string][] = [];
  for (const path of paths) {
    const file = await bundler.file(path);
    const ids = expectedChecks(manifest, requirements, [{ ...file, hidden: false }], author).map(
      ({ id }) => id,
    );
    byId.push(...hashChecks(file.code, ids));
  }
  return { all: sha256(checks.map(({ code }) => code).join()), byId };
}

async function readManifest(bundler: LabBundler, folder: string): Promise<LabManifest> {
  const path = `labs/${folder}/lab.ts`;
  const schema = harness().LabManifest;
  if (!schema.shape.folder.safeParse(folder).success)
    throw new Error(
      `labs/${folder}: rename the folder to a number up to 999 and lower-case words, such as lab12-broadcast.`,
    );
  const { data: manifest } = schema.safeParse(await defaultExport(bundler, path));
  if (manifest === undefined)
    throw new Error(`${path}: the default export must be the result of \`defineLab\`.`);
  for (const [field, value] of [
    ['id', folder.split('-')[0]],
    ['folder', folder],
  ] as const) {
    if (manifest[field] === value) continue;
    const line = readFileSync(path, 'utf8')
      .split('\n')
      .findIndex((text) => text.includes(`${field}:`));
    throw new Error(
      `${path}:${Math.max(line, 0) + 1} \`${field}\` is '${manifest[field]}', but in this folder it must be '${value}'.`,
    );
  }
  return manifest;
}

async function defaultExport<T>(bundler: LabBundler, path: string): Promise<T> {
  return runFile((await bundler.file(path)).code, path);
}

/** Runs a bundled file of the lab, and returns its default export. */
function runFile<T>(code: string, path: string): T {
  const module: { exports: { default?: T } } = { exports: {} };
  const imported = (name: string): unknown => (name === 'harness/author' ? harness().author : load(name));
  compileFunction(code, ['require', 'module'], { filename: path })(imported, module);
  if (module.exports.default === undefined) throw new Error(`${path} needs a default export.`);
  return module.exports.default;
}
