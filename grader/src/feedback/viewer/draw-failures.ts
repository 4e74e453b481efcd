import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Recording, Trace } from 'harness/trace';
import type { Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import type { Explained } from '../../judging/explain/explain.ts';
import type { Judged } from '../../judging/judge/runs.ts';
import { nextFailure } from '../../judging/points/next-failure.ts';
import { formatFailure, placesOf } from '../../judging/result/failure-text.ts';
import { nameOfWrongStep, SavedFailures } from '../../judging/result/saved-failures.ts';
import type { CheckFailure, Result } from '../../judging/result/schema.ts';
import { readStudentFiles } from '../../submissions/student-files.ts';
import { explain } from '../explanation/explanation.ts';
import { keysOf } from '../explanation/failure-run.ts';
import { likelyCauses } from '../explanation/likely-causes.ts';
import { messageLabels, messagesIn, rolesIn } from '../explanation/message-labels.ts';
import { editorUrlOf } from './code/editor-url.ts';
import type { PageData } from './failure-page/page-data.ts';
import { type RecordedRun, withWholeRun } from './failure-page/whole-run.ts';
import { writePicturePage } from './failure-page/write.ts';

/** The student's files, to show them beside the runs. */
export interface StudentCode {
  readonly folder: string;
  readonly files: readonly { readonly path: string; readonly text: string }[];
}

/** Writes a page for each failed check and each wrong step that costs points, next to its saved failure. Checks of missing or broken code need none. */
export function drawFailures(
  lab: Pick<Lab, 'manifest' | 'expected'>,
  { result, judged, recording: recordingOfNext }: Explained,
  again: (check: string) => string,
): void {
  const { folder } = result.submission;
  const memory = new SavedFailures(lab.manifest.id, folder);
  const failed = new Map<string, { readonly id: string; readonly failure: CheckFailure }>();
  for (const { id, failure } of [...(result.extra?.failures ?? []), ...result.checks])
    if (failure !== undefined) failed.set(id, { id, failure });
  for (const { requirement, check, failure } of result.deductions ?? [])
    if (failure !== undefined) failed.set(nameOfWrongStep(requirement), { id: check, failure });
  if (failed.size === 0) return;
  const code = { folder: resolve(folder), files: readStudentFiles(folder, lab).files };
  const { hints, warnings } = result;
  for (const [name, { id, failure }] of failed) {
    if (failure.kind === 'not-implemented' || failure.kind === 'blocked') continue;
    const path = memory.pictureOf(name);
    const recording = name === nextFailure(result)?.name ? recordingOfNext : undefined;
    // A replay shrinks such a run and draws it. Until then, the page of an earlier failure would mislead.
    if (failure.run?.isUnshrunk) rmSync(path, { force: true });
    else
      writePicturePage(
        path,
        pageOf(lab, id, failure, { replay: again(name), code, judged, hints, warnings, recording }),
      );
  }
}

interface PageOptions {
  readonly replay: string;
  readonly code?: StudentCode | undefined;
  /** The outcomes of the judge have the whole run, which a result leaves out. */
  readonly judged?: Pick<Judged, 'outcomes' | 'extra'> | undefined;
  readonly hints?: Result['hints'];
  readonly warnings?: Result['warnings'];
  readonly recording?: Recording | undefined;
}

/** The data of the page for a failure. */
export function pageOf(
  { manifest, expected }: Pick<Lab, 'manifest' | 'expected'>,
  id: string,
  failure: CheckFailure,
  { replay, code, judged, hints, warnings = [], recording }: PageOptions,
): PageData {
  const check = expected.find((one) => one.id === id);
  const wrong = failure.run?.firstViolation;
  // The stepper also saves runs in which nothing went wrong.
  const explanation =
    failure.message === '' && wrong === undefined
      ? undefined
      : { ...explain(failure, check, { lab: manifest, hints }), warning: likelyCauses(warnings, failure)[0] };
  const { trace } = failure.run ?? {};
  const [place] = placesOf(failure);
  const page: PageData = {
    lab: `${labName(manifest.id)}: ${manifest.title}`,
    check: id,
    title: check?.title ?? id,
    explanation,
    replay,
    ...(trace && { trace }),
    keys: explanation && keysOf(failure),
    wrong: wrong && { step: wrong.step, node: wrong.node, text: wrong.text },
    history: failure.history,
    message: formatFailure(failure),
    place,
  };
  const recorded = recordedRun(judged, id, failure);
  const whole = recorded === undefined ? page : withWholeRun(page, recorded, failure.run?.shownSteps);
  const places = [
    place,
    ...(explanation?.marks ?? []),
    ...(recording?.calls ?? []),
    ...(trace?.steps ?? []).flatMap(({ details }) => [details?.entered, ...(details?.asked ?? [])]),
  ];
  const files = code?.files.filter(({ path }) => places.some((at) => at?.path === path)) ?? [];
  return {
    ...whole,
    recording: recording && { ...recording, states: undefined },
    // A page that hides the code hides its fields too.
    states: code && (recorded?.states ?? recording?.states),
    prints: printsOf(whole.trace, judged?.outcomes.find((outcome) => outcome.id === id)?.output),
    roles: rolesIn(manifest.id),
    labels: messageLabels(manifest, messagesIn(whole.trace)),
    editorUrl: code && editorUrlOf(code.folder),
    files: Object.fromEntries(files.map(({ path, text }) => [path, text])),
  };
}

/** What the code printed in the run, or else in its check. */
export function printsOf(trace: Trace | undefined, output = ''): readonly string[] {
  if (trace === undefined) return output.split('\n').filter((line) => line !== '');
  return trace.steps.flatMap(({ step, time, node, effects }) =>
    effects
      .filter((effect) => effect.type === 'log')
      .map(({ text }) => `${trace.untimed ? `step ${step}` : `${time} ms`}, node ${node}: ${text.trimEnd()}`),
  );
}

/** The judge's report of the same run. A check can have several: wrong steps, saved failures, and those of other seeds. */
function recordedRun(
  judged: PageOptions['judged'],
  id: string,
  { run, replay }: CheckFailure,
): RecordedRun | undefined {
  return [...(judged?.extra?.outcomes.map(({ outcome }) => outcome) ?? []), ...(judged?.outcomes ?? [])]
    .filter((outcome) => outcome.id === id)
    .flatMap(({ failure, wrongSteps = [] }) => failure ?? wrongSteps)
    .findLast((one) => one.run?.steps === run?.steps && isDeepStrictEqual(one.replay, replay))?.run;
}
