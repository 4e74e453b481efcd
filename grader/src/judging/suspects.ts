/** The code to show for the failure that a student should fix next. */
import {
  type Bundles,
  type Diagnosis,
  type DiagnosisRequest,
  runJudgeProcess,
  type SourceFile,
  type Structure,
} from 'harness/runtime';
import { type JudgedLab, modeOf } from '../course/catalogue.ts';
import { createJob, GUARD_MS } from './job.ts';
import { supervisionFor } from './judges.ts';
import type { JudgingOptions } from './options.ts';
import { exporting } from './own-lab.ts';
import { failuresInOrder, type NextFailure, nextFailure } from './points/next-failure.ts';
import type { CheckFailure, Result, Suspect } from './result/schema.ts';

type Outline = Structure['outline'];
type Place = NonNullable<CheckFailure['place']>;

/** A submission as it was judged. */
export interface JudgedCode {
  readonly bundles: Bundles;
  readonly outline: Outline;
}

const MAX_SUSPECTS = 6;
const MAX_OF_KIND = 2;

/** Sets `suspects` of the next failure. The search has its own process, and if that breaks down, the failure keeps its places. */
export async function addSuspects(
  result: Parameters<typeof nextFailure>[0] & Pick<Result, 'seed'>,
  lab: JudgedLab,
  { bundles, outline }: JudgedCode,
  files: readonly SourceFile[],
  options: JudgingOptions,
): Promise<void> {
  const next = nextFailure(result);
  if (next === undefined || options.inspect !== undefined) return;
  const { check, failure } = next;
  const mode = modeOf(lab, check.id);
  const bundle = bundles.get(mode);
  const isRepeatable =
    ['expectation', 'property', 'thrown'].includes(failure.kind) && failure.cause === undefined;
  if (bundle === undefined || mode === 'processes' || !isRepeatable) return;
  // With public checks only, staff see the same lines as students.
  const ids = lab.expected
    .filter(({ id, hidden }) => id !== check.id && !hidden && modeOf(lab, id) === mode)
    // Direct calls are compared only with each other.
    .filter(({ part }) => failure.run !== undefined || part === check.part)
    .sort((a, b) => Number(b.part === check.part) - Number(a.part === check.part))
    .map(({ id }) => id);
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
  };
  const job = createJob({ ...lab, manifest: exporting(lab, options.own) }, mode, bundle.code, {
    seeds: [result.seed],
    diagnose,
  });
  const { diagnosis } = await runJudgeProcess(job, supervisionFor(options), GUARD_MS);
  const suspects = diagnosis && chooseSuspects(failure, diagnosis, outline, options.suggestEdits);
  if (suspects !== undefined) failure.suspects = withCallees(suspects, files, outline);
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

function functionAt(
  { path, line }: Pick<Place, 'path' | 'line'>,
  outline: Outline,
): Outline[number] | undefined {
  return outline.findLast((one) => one.path === path && one.line <= line && line <= one.endLine);
}

/**
 * Confirmed repairs come first, then the place at which the failure showed, and the assignments that it depends on. Other repairs may
 * only hide the failure. A reason says what happened at the line, and how to change it only with `suggestEdits`.
 */
export function chooseSuspects(
  failure: CheckFailure,
  { repairs, origins, effects = [], tests = [], cleared, telltale }: Diagnosis,
  outline: Outline,
  suggestEdits = false,
): Suspect[] {
  const at = ({ path, line, text }: Diagnosis['origins'][number]): Suspect => ({
    ...{ path, line, fn: functionAt({ path, line }, outline)?.name ?? '' },
    reason: text,
  });
  const repaired = ({ path, line, isConfirmed, how, values }: Diagnosis['repairs'][number]): Suspect => {
    const edit = suggestEdits && isConfirmed ? `. The run passes ${how}` : '';
    const text = `${isConfirmed ? 'decides' : 'affects'} whether the run fails${values ? `. It ran${values}` : ''}${edit}`;
    return at({ path, line, text });
  };
  const confirmed = repairs.filter(({ isConfirmed }) => isConfirmed).map(repaired);
  const partial = repairs.filter(({ isConfirmed }) => !isConfirmed).map(repaired);
  const assigned = origins.map(at);
  const shown = (place: Place, reason: string): Suspect => {
    const { path, line, fn } = place;
    const around = functionAt(place, outline);
    if (around?.line === line) return { path, line, endLine: around.endLine, fn, reason };
    const values = effects.findLast((one) => one.path === path && one.line === line)?.text;
    return { path, line, fn, reason: values ? `${reason}. It ran${values}` : reason };
  };
  if (failure.suspects !== undefined)
    return distinct([...failure.suspects, ...confirmed.slice(0, MAX_OF_KIND), ...assigned]);
  if (failure.place !== undefined)
    return distinct([
      shown(failure.place, 'throws the error'),
      ...confirmed.slice(0, MAX_OF_KIND),
      ...assigned.slice(0, MAX_OF_KIND),
    ]);
  const seen = placesOf(failure)
    .filter(
      (place) =>
        !cleared.some(({ path, line }) => path === place.path && line === functionAt(place, outline)?.line),
    )
    .map((place) =>
      shown(place, failure.run === undefined ? 'was called last' : 'takes part in the wrong step'),
    );
  if (confirmed.length > 0) {
    // The wrong step may be the better place for the same repair.
    const other = seen.slice(0, 1).filter(({ fn }) => failure.run && confirmed.every((one) => one.fn !== fn));
    return distinct([...confirmed, ...assigned.slice(0, MAX_OF_KIND), ...other]);
  }
  const rare = (telltale === undefined ? [] : [telltale]).map(({ passed, compared, ...lines }) =>
    at({ ...lines, text: `runs in the failing runs, but in ${passed} of ${compared} passing ones` }),
  );
  const tested = tests.map(at);
  return distinct([
    ...(telltale?.passed === 0 ? rare : []),
    ...seen.slice(0, 1),
    ...partial.slice(0, 1),
    ...[0, 1].flatMap((i) => [tested[i], assigned[i]].filter((one) => one !== undefined)),
    ...rare,
    ...seen.slice(1),
  ]);
}

/** If only a function is known, the mistake may as well be in one that it calls in the same file. */
export function withCallees(
  suspects: readonly Suspect[],
  files: readonly SourceFile[],
  outline: Outline,
): Suspect[] {
  const [first] = suspects;
  if (first?.endLine === undefined) return [...suspects];
  const text = files.find(({ path }) => path === first.path)?.text ?? '';
  const body = text.split('\n').slice(first.line, first.endLine).join('\n');
  const [owner] = first.fn.split('.');
  const called = [...body.matchAll(/(?<![.\w$])(this\.)?([#\w$]+)\(/g)].map(([, isMethod, name]) =>
    isMethod ? `${owner}.${name}` : name,
  );
  const callees = outline
    .filter(({ path, name }) => path === first.path && called.includes(name))
    .map(({ path, line, endLine, name }) => ({
      path,
      line,
      endLine,
      fn: name,
      reason: `is used by ${first.fn}`,
    }));
  return distinct([...suspects, ...callees]);
}

function distinct(suspects: readonly Suspect[]): Suspect[] {
  return suspects
    .filter((one, i) => suspects.findIndex(({ path, line }) => path === one.path && line === one.line) === i)
    .slice(0, MAX_SUSPECTS);
}
