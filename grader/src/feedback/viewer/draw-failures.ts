import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Trace } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import type { Judged } from '../../judging/judges.ts';
import { formatFailure, harmOf, placesOf } from '../../judging/result/failure-text.ts';
import { nameOfWrongStep, type SavedFailures } from '../../judging/result/saved-failures.ts';
import type { CheckFailure, Result } from '../../judging/result/schema.ts';
import { readStudentFiles } from '../../submissions/student-files.ts';
import type { PageData } from './failure-page/page-data.ts';
import { writePicturePage } from './failure-page/write.ts';
import { messageLabels, messagesIn } from './message-labels.ts';

/** The run that failed first, before shrinking. */
interface Original {
  readonly original: Trace;
  readonly originalViolation: PageData['wrong'];
}

/** The student's files, to show them beside the runs. */
export interface StudentCode {
  readonly folder: string;
  readonly files: readonly { readonly path: string; readonly text: string }[];
}

/** Writes a page for each failed check and each wrong step that costs points, next to its saved failure. Checks of missing or broken code need none. */
export function drawFailures(
  lab: Pick<Lab, 'manifest' | 'expected'>,
  result: Result,
  judged: Pick<Judged, 'outcomes' | 'extra'> | undefined,
  memory: SavedFailures,
  again: (check: string) => string,
  folder: string,
): void {
  const failed = new Map<string, CheckFailure>();
  for (const { id, failure } of result.extra?.failures ?? []) failed.set(id, failure);
  for (const { id, failure } of result.checks) if (failure !== undefined) failed.set(id, failure);
  const originals = new Map<string, Original>();
  const outcomes = [
    ...(judged?.extra?.outcomes.map(({ outcome }) => outcome) ?? []),
    ...(judged?.outcomes ?? []),
  ];
  for (const { id, failure } of outcomes) {
    const { original, originalViolation } = failure?.run ?? {};
    if (original !== undefined) originals.set(id, { original, originalViolation });
  }
  const { deductions = [] } = result;
  if (failed.size + deductions.length === 0) return;
  const code = { folder: resolve(folder), files: readStudentFiles(folder, lab).files };
  /** A replay shrinks such a run and draws it. Until then, the page of an earlier failure would mislead. */
  const isPutOff = (name: string, { run }: CheckFailure): boolean => {
    if (run?.isUnshrunk) rmSync(memory.pictureOf(name), { force: true });
    return run?.isUnshrunk === true;
  };
  for (const [id, failure] of failed) {
    if (failure.kind === 'not-implemented' || failure.kind === 'blocked') continue;
    if (isPutOff(id, failure)) continue;
    writePicturePage(
      memory.pictureOf(id),
      pageOf(lab, id, failure, { ...originals.get(id), replay: again(id), code }),
    );
  }
  for (const { requirement, check, failure } of deductions) {
    if (failure === undefined) continue;
    const name = nameOfWrongStep(requirement);
    if (isPutOff(name, failure)) continue;
    writePicturePage(memory.pictureOf(name), pageOf(lab, check, failure, { replay: again(name), code }));
  }
}

/** The data of the page for a failure. */
export function pageOf(
  lab: Pick<Lab, 'manifest' | 'expected'>,
  id: string,
  failure: CheckFailure,
  {
    original,
    originalViolation,
    replay,
    code,
  }: Partial<Original> & { readonly replay: string; readonly code?: StudentCode | undefined },
): PageData {
  const check = lab.expected.find((one) => one.id === id);
  const { run, counterexample, lastCall, requirements, suspects } = failure;
  const known = placesOf(failure);
  const places = (known.length === 0 && lastCall !== undefined ? [lastCall] : known).slice(0, 3);
  return {
    lab: `${labName(lab.manifest.id)}: ${lab.manifest.title}`,
    check: id,
    title: check?.title ?? id,
    hint: failure.hint ?? check?.hint ?? '',
    message: formatFailure(failure),
    ...(suspects === undefined ? { places } : { places: [], suspects }),
    ...(failure.guarantee && { breaksGuarantee: true, harm: harmOf(failure) }),
    ...(requirements === undefined ? {} : { requirements }),
    ...(code === undefined
      ? {}
      : { folder: code.folder, files: referredFiles(code.files, suspects ?? places, run?.trace, original) }),
    replay,
    counterexample: run?.trace === undefined ? counterexample : [],
    ...(run?.firstViolation === undefined
      ? {}
      : {
          wrong: {
            step: run.firstViolation.step,
            node: run.firstViolation.node,
            text: run.firstViolation.text,
          },
        }),
    ...(run?.trace === undefined
      ? {}
      : { trace: run.trace, labels: messageLabels(lab.manifest, [run.trace, original].flatMap(messagesIn)) }),
    ...(run?.waitingClients === undefined ? {} : { waitingClients: run.waitingClients }),
    ...(original === undefined ? {} : { original, originalViolation }),
    ...(failure.history === undefined ? {} : { history: failure.history }),
  };
}

/** The text of the files that a page refers to, by path. */
function referredFiles(
  files: StudentCode['files'],
  places: PageData['places'],
  ...traces: readonly (Trace | undefined)[]
): Readonly<Record<string, string>> {
  const paths = new Set<string | undefined>(places.map(({ path }) => path));
  for (const step of traces.flatMap((trace) => trace?.steps ?? [])) {
    for (const at of [step.details?.entered, ...(step.details?.asked ?? [])]) paths.add(at?.path);
  }
  return Object.fromEntries(
    files.filter(({ path }) => paths.has(path)).map(({ path, text }) => [path, text]),
  );
}
