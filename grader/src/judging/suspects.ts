/** The code to show for the failure that a student should fix next. */
import {
  type Bundles,
  type Diagnosis,
  type DiagnosisRequest,
  runJudgeProcess,
  type SourceFile,
} from 'harness/runtime';
import { type JudgedLab, modeOf } from '../course/catalogue.ts';
import { createJob, GUARD_MS } from './job.ts';
import { supervisionFor } from './judges.ts';
import type { JudgingOptions } from './options.ts';
import { exporting } from './own-lab.ts';
import { failuresInOrder, type NextFailure, nextFailure } from './points/next-failure.ts';
import { functionAt, type Outline } from './result/outline.ts';
import type { CheckFailure, Result, Suspect } from './result/schema.ts';

type Place = NonNullable<CheckFailure['place']>;

/** A submission as it was judged. */
export interface JudgedCode {
  readonly bundles: Bundles;
  readonly outline: Outline;
}

/**
 * Sets `suspects` and `ignored` of the next failure, and returns the lines that ran in it. The search has its own process, and if that
 * breaks down, the failure stays as it is.
 */
export async function addSuspects(
  result: Parameters<typeof nextFailure>[0] & Pick<Result, 'seed'>,
  lab: JudgedLab,
  { bundles, outline }: JudgedCode,
  files: readonly SourceFile[],
  options: JudgingOptions,
): Promise<Diagnosis['ran'] | undefined> {
  const next = nextFailure(result);
  if (next === undefined || options.inspect !== undefined) return undefined;
  const { check, failure } = next;
  const mode = modeOf(lab, check.id);
  const bundle = bundles.get(mode);
  const isRepeatable =
    ['expectation', 'property', 'thrown'].includes(failure.kind) && failure.cause === undefined;
  if (bundle === undefined || mode === 'processes' || !isRepeatable) return undefined;
  const ids = checksToCompare(next, result, lab);
  const alsoFailed = failuresInOrder(result)
    .map(failedCheck)
    .filter(({ id }) => ids.includes(id));
  const passedDirectly = result.checks.filter(
    ({ id, verdict, steps }) => ids.includes(id) && verdict === 'pass' && !steps,
  );
  const diagnose: DiagnosisRequest = {
    target: failedCheck(next),
    alsoFailed,
    others: [...new Set([...passedDirectly.map(({ id }) => id), ...ids])].filter(
      (id) => !alsoFailed.some((one) => one.id === id),
    ),
    map: bundle.map,
    paths: [...files, ...(options.own?.files ?? [])]
      .map(({ path }) => path)
      .filter((path) => !lab.manifest.given.includes(path)),
    focus: placesOf(failure).flatMap((place) => functionAt(place, outline) ?? []),
    changed: options.changed,
  };
  const job = createJob({ ...lab, manifest: exporting(lab, options.own) }, mode, bundle.code, {
    seeds: [result.seed],
    diagnose,
  });
  const { diagnosis } = await runJudgeProcess(job, supervisionFor(options), GUARD_MS);
  if (diagnosis === undefined) return undefined;
  failure.suspects = diagnosis.clues.map((clue) => toSuspect(clue, outline, options));
  if (diagnosis.ignored !== undefined) failure.ignored = diagnosis.ignored;
  return diagnosis.ran;
}

/** The other checks whose runs say something about a failure, those of its part first. */
export function checksToCompare(
  { check, failure }: NextFailure,
  { checks }: Pick<Result, 'checks'>,
  lab: JudgedLab,
): readonly string[] {
  const mode = modeOf(lab, check.id);
  const passedShare = (part: string): number => {
    const all = checks.filter((one) => one.part === part);
    return all.filter(({ verdict }) => verdict === 'pass').length / all.length;
  };
  // If the failure is rare, a part that fails throughout is not written yet. Its runs would count against each repair.
  const isUnwritten = (part: string): boolean => passedShare(part) === 0 && passedShare(check.part) > 0.5;
  return (
    lab.expected
      // With public checks only, staff see the same lines as students.
      .filter(({ id, hidden }) => id !== check.id && !hidden && modeOf(lab, id) === mode)
      .filter(({ part }) => !isUnwritten(part))
      // Direct calls are compared only with each other.
      .filter(({ part }) => failure.run !== undefined || part === check.part)
      .sort((a, b) => Number(b.part === check.part) - Number(a.part === check.part))
      .map(({ id }) => id)
  );
}

function failedCheck({ check, failure: { seed, replay, run } }: NextFailure): DiagnosisRequest['target'] {
  return { id: check.id, seed, replay, rule: run?.firstViolation?.rule };
}

function placesOf({ place, run, lastCall }: CheckFailure): readonly Place[] {
  if (place !== undefined) return [place];
  // The last handler of a simulated run has nothing to do with its failure.
  if (run !== undefined) return run.firstViolation?.places ?? [];
  return lastCall === undefined ? [] : [lastCall];
}

/** A reason says how to change the line only with `suggestEdits`. */
export function toSuspect(
  { path, line, evidence, text, how }: Diagnosis['clues'][number],
  outline: Outline,
  { suggestEdits, changed }: Pick<JudgingOptions, 'suggestEdits' | 'changed'>,
): Suspect {
  return {
    path,
    line,
    fn: functionAt({ path, line }, outline)?.name ?? '',
    reason: suggestEdits === true && how !== undefined ? `the run passes ${how}` : text,
    evidence,
    ...(changed?.[path]?.includes(line) && { isChanged: true }),
  };
}
