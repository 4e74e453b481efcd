/** Names and options of earlier releases in `harness/runtime`. */

import { COMMANDS } from '../cluster/command.ts';
import type { Job as CurrentJob, Outcome } from '../judge/records.ts';
import * as supervisor from '../judge/supervisor.ts';
import * as bundler from '../load/bundle.ts';
import * as structure from '../load/inspect-structure.ts';
import { courseRoot } from '../load/source/installation.ts';
import type { SourceFile } from '../load/source/submission.ts';
import type { StructureError, StructureOptions } from '../load/structure/index.ts';
import type { Replay } from '../run/failure.ts';
import { renamed, withAliases } from './rename.ts';

export { CheckEntry, HiddenManifest } from './manifest.ts';

/** @deprecated Use `CLUSTER_COMMANDS`. */
export const ORDERS = COMMANDS;

/** @deprecated `Judgement.declared` lists ids, and `ExpectedCheck.kind` tells whether a check is random. */
export interface Declared {
  readonly id: string;
  readonly random: boolean;
}

/** The input of a judge process. */
export interface Job extends CurrentJob {
  /** @deprecated Use `maxRuns`. */
  mostRuns?: number | undefined;
  /** @deprecated Use `isAlone` for `final`. */
  silence?: 'again' | 'open' | 'final' | undefined;
}

function currentJob({ silence, replays, ...job }: Job): CurrentJob {
  const current = Object.entries(replays ?? {}).map(([id, list]) => [
    id,
    list.map((replay) => renamed<Replay>(replay, { untilWrong: 'stopAtViolation' })),
  ]);
  return {
    ...renamed<CurrentJob>(job, { mostRuns: 'maxRuns' }),
    ...(silence === 'final' && { isAlone: true }),
    ...(replays && { replays: Object.fromEntries(current) }),
  };
}

function withOldFailure(outcome: Outcome): Outcome {
  if (outcome.failure === undefined) return outcome;
  const failure = withAliases(outcome.failure, { story: 'counterexample' });
  failure.run &&= withAliases(failure.run, { wrong: 'firstViolation', originalWrong: 'originalViolation' });
  return { ...outcome, failure };
}

/** Runs the checks of `job` in judge processes. See {@link supervisor.supervise}. */
export async function supervise(
  job: Job,
  options: supervisor.SupervisorOptions,
): Promise<supervisor.Judgement> {
  const judgement = await supervisor.supervise(currentJob(job), options);
  return { ...judgement, outcomes: judgement.outcomes.map(withOldFailure) };
}

/** See {@link supervisor.superviseAlone}. */
export const superviseAlone: typeof supervisor.superviseAlone = (job, ...rest) =>
  supervisor.superviseAlone(currentJob(job), ...rest);

/** Bundles the student's files. `promises: true` is the deprecated form of `mode: 'promises'`. */
export function bundleSubmission(
  files: readonly SourceFile[],
  exports: Readonly<Record<string, string>>,
  { promises, ...options }: bundler.BundleOptions & { readonly promises?: boolean } = {},
): Promise<bundler.Bundle> {
  return bundler.bundleSubmission(files, exports, { ...(promises && { mode: 'promises' }), ...options });
}

/** Runs the structure check. `given`, the original text of files that must not be edited, is deprecated: use `withOriginals`. */
export async function inspectStructure(
  files: readonly SourceFile[],
  { given, ...options }: StructureOptions & { readonly given?: ReadonlyMap<string, string> } = {},
): Promise<structure.Structure> {
  const found = await structure.inspectStructure(files, options);
  if (given === undefined) return found;
  const errors = [
    ...found.errors.filter(({ path }) => !given.has(path)),
    ...files.flatMap((file) => firstEdit(file, given.get(file.path) ?? file.text) ?? []),
  ];
  return { ...found, errors: errors.sort((a, b) => Number(a.path > b.path) - Number(a.path < b.path)) };
}

function firstEdit({ path, text }: SourceFile, original: string): StructureError | undefined {
  const [ours = '', theirs = ''] = [text, original].map((one) =>
    one.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n'),
  );
  if (ours === theirs) return undefined;
  let length = 0;
  while (ours[length] === theirs[length]) length++;
  const same = ours.slice(0, length);
  return {
    rule: 'given',
    path,
    line: same.split('\n').length,
    column: length - same.lastIndexOf('\n'),
    message: `${path} is part of the starter code and must not be edited`,
    instead: 'Restore it with git, or copy it from the starter code. Put your own code into other files.',
  };
}

/** @deprecated Use `courseRoot` or `toolRoot`. */
export const installationRoot: () => string = courseRoot;

/** @deprecated Does nothing: programs in a jail have no code cache. */
export const cacheCode: (name: string, nodeOptions?: readonly string[]) => void = () => {};
/** @deprecated Does nothing. */
export const cacheCompiler: (nodeOptions: readonly string[]) => void = () => {};
/** @deprecated Does nothing. */
export const cacheJudge: (heapMiB: number) => void = () => {};
