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

export { type Example, explainingRequirement, Symptom, symptomOf } from './examples.ts';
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
  /** @deprecated Use `stopAt`. */
  untilFirstFailure?: boolean | undefined;
  /** @deprecated Use `tracesReplays`. */
  hasPlannedEnd?: boolean | undefined;
}

export interface SupervisorOptions extends supervisor.SupervisorOptions {
  /** @deprecated Use `workers`. */
  readonly lanes?: number;
}

function currentJob({ silence, replays, untilFirstFailure, ...job }: Job): CurrentJob {
  const current = Object.entries(replays ?? {}).map(([id, list]) => [
    id,
    list.map((replay) => renamed<Replay>(replay, { untilWrong: 'stopAtViolation' })),
  ]);
  return {
    ...renamed<CurrentJob>(job, { mostRuns: 'maxRuns', hasPlannedEnd: 'tracesReplays' }),
    ...(untilFirstFailure && {
      stopAt: { ...Object.fromEntries(job.ids.map((id) => [id, 'failure'])), ...job.stopAt },
    }),
    ...(silence === 'final' && { isAlone: true }),
    ...(replays && { replays: Object.fromEntries(current) }),
  };
}

function withOldFailure({ trace, ...rest }: Outcome, hasPlannedEnd = false): Outcome {
  const planned = {
    kind: 'property',
    message: 'The run ends here: as planned',
    frames: [],
    counterexample: [],
  } as const;
  const outcome: Outcome =
    trace && hasPlannedEnd
      ? { ...rest, verdict: 'fail', failure: { ...planned, run: { steps: trace.length, trace } } }
      : { ...rest, ...(trace && { trace }) };
  if (outcome.failure === undefined) return outcome;
  const failure = withAliases(outcome.failure, { story: 'counterexample' });
  failure.run &&= withAliases(failure.run, { wrong: 'firstViolation', originalWrong: 'originalViolation' });
  return { ...outcome, failure };
}

/** @deprecated Use `runChecks`. */
export async function supervise(job: Job, options: SupervisorOptions): Promise<supervisor.Judgement> {
  const judgement = await supervisor.runChecks(currentJob(job), renamed(options, { lanes: 'workers' }));
  return { ...judgement, outcomes: judgement.outcomes.map((one) => withOldFailure(one, job.hasPlannedEnd)) };
}

/** @deprecated Use `runChecks` with `isSeparate`, and a job with `isAlone`. */
export function superviseAlone(job: Job, options: SupervisorOptions): Promise<supervisor.Judgement> {
  return supervise({ ...job, isAlone: true }, { ...options, isSeparate: true });
}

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
