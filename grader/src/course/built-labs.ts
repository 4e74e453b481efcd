/** Builds the labs of the course when they are first used, and again after a change. Students get them prebuilt. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import { builtFile, courseRoot, type ExpectedCheck, type LabManifest, toolRoot } from 'harness/runtime';
import { UsageError } from '../usage-error.ts';
import { requireBundler } from './broken-installation.ts';
import { areUnchanged } from './builder/inputs.ts';
import { ANSWER_FD, type Answer, type Built, optionalSource, type Part } from './builder/protocol.ts';
import { readCached, writeCached } from './cache.ts';
import { discoverLabs, numberOfFolder } from './lab-folders.ts';

const BUILDER = 'lab-builder.cjs';
const GUARD_MS = 120_000;

export class BrokenLab extends UsageError {
  constructor(folder: string, problem: string) {
    super(`Lab ${numberOfFolder(folder)} can't be built. Fix this first:\n${problem.replace(/^/gm, '  ')}`);
  }
}

/** The folders of all labs, broken ones included, in the order of their numbers. */
export function labFolders(): string[] {
  const folders = canBuild()
    ? discoverLabs(courseRoot())
    : readdirSync(builtFile('labs')).map((name) => basename(name, '.json'));
  return folders
    .filter((name) => numberOfFolder(name) > 0)
    .sort((a, b) => numberOfFolder(a) - numberOfFolder(b));
}

/** A part of a lab: CommonJS for `labels`, otherwise JSON. Undefined if the lab has no such part. Throws `BrokenLab`. */
export function builtPart(folder: string, part: 'lab' | 'public' | 'manifest' | 'check-hashes'): string;
export function builtPart(folder: string, part: Part): string | undefined;
export function builtPart(folder: string, part: Part): string | undefined {
  if (!canBuild()) return readPrebuilt(folder, part);
  const source = optionalSource(folder, part);
  if (source !== undefined && !existsSync(join(courseRoot(), source))) return undefined;
  const [name, key] = [`${folder}.${part}`, builderVersion()];
  const cached = readCached<Built>(name, key);
  if (cached !== undefined && areUnchanged(courseRoot(), cached.inputs)) return cached.text;
  const built = runBuilder(folder, part);
  writeCached(name, key, built);
  return built.text;
}

/** The public parts of some labs, with the course's points, by their path in dist/ of a student's repository. */
export function prebuiltFiles(
  labs: readonly { readonly manifest: LabManifest; readonly expected: readonly ExpectedCheck[] }[],
): [path: string, text: string][] {
  return labs.flatMap(({ manifest, expected }): [string, string][] => {
    const { folder } = manifest;
    const open = {
      ...JSON.parse(builtPart(folder, 'public')),
      manifest,
      expected: expected.filter(({ hidden }) => !hidden),
    };
    const labels = builtPart(folder, 'labels');
    const lab: [string, string] = [prebuiltPath(folder, 'public'), JSON.stringify(open)];
    return labels === undefined ? [lab] : [lab, [prebuiltPath(folder, 'labels'), labels]];
  });
}

export function prebuiltPath(folder: string, part: 'lab' | 'public' | 'labels'): string {
  return part === 'labels' ? `labels/lab${numberOfFolder(folder)}.cjs` : `labs/${folder}.json`;
}

function readPrebuilt(folder: string, part: Part): string | undefined {
  if (part !== 'lab' && part !== 'public' && part !== 'labels') return undefined;
  const path = prebuiltPath(folder, part);
  if (part === 'labels' && !existsSync(join(toolRoot(), 'dist', path))) return undefined;
  return readFileSync(builtFile(path), 'utf8');
}

export function canBuild(): boolean {
  return existsSync(join(toolRoot(), 'dist', BUILDER));
}

function builderVersion(): string {
  const esbuild: { readonly version: string } = createRequire(import.meta.url)('esbuild/package.json');
  return `${readFileSync(builtFile('lab-builder.sha256'), 'utf8')} ${esbuild.version}`;
}

/** Building runs the lab's code. In a process of its own, that code can't end or change this one. */
function runBuilder(folder: string, part: Part): Built {
  const { output, error, status, signal, stderr } = spawnSync(
    process.execPath,
    ['--require', builtFile('code-cache.cjs'), builtFile(BUILDER), folder, part],
    {
      cwd: courseRoot(),
      stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
      encoding: 'utf8',
      maxBuffer: Number.POSITIVE_INFINITY,
      timeout: GUARD_MS,
    },
  );
  if (Reflect.get(Object(error), 'code') === 'ETIMEDOUT')
    throw new BrokenLab(
      folder,
      `labs/${folder}: not loaded after ${GUARD_MS / 1000} s. Look for an endless loop outside the bodies of its checks.`,
    );
  if (error !== undefined) throw error;
  const text = output[ANSWER_FD];
  const ending = `labs/${folder}: the process that loads its files ended early (${signal ?? `exit code ${status}`}).`;
  const answer: Answer = status === 0 && text ? JSON.parse(text) : { problem: `${ending}\n${stderr}`.trim() };
  if (!('problem' in answer)) return answer;
  requireBundler();
  throw new BrokenLab(folder, answer.problem);
}
