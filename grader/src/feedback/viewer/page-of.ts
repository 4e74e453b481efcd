/** Makes the data of the page for a run that failed or passed. */
import { isDeepStrictEqual, type SourceFile } from 'harness/core';
import type { Recording, Trace } from 'harness/trace';
import type { Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import type { PassingRun } from '../../judging/explain/passing-run.ts';
import type { Judged } from '../../judging/judge/runs.ts';
import { nameOfWrongStep } from '../../judging/result/failure-record.ts';
import { formatFailure, placesOf } from '../../judging/result/failure-text.ts';
import type { CheckFailure, Result } from '../../judging/result/schema.ts';
import { explain } from '../explanation/explanation.ts';
import { keysOf } from '../explanation/failure-run.ts';
import { likelyCauses } from '../explanation/likely-causes.ts';
import { messageLabels, messagesIn, rolesIn } from '../explanation/message-labels.ts';
import type { PageData } from './failure-page/page-data.ts';
import { type RecordedRun, withWholeRun } from './failure-page/whole-run.ts';

/** The student's files, to show them beside the runs. */
export interface StudentCode {
  readonly files: readonly SourceFile[];
  /** The address that opens their folder in an editor. */
  readonly editorUrl?: string | undefined;
}

interface FailedCheck {
  readonly id: string;
  readonly failure: CheckFailure;
}

/** Each failed check and each wrong step that costs points, by the name of its saved failure. Missing or broken code has no page. */
export function failuresWithPages(result: Result): ReadonlyMap<string, FailedCheck> {
  const failed = new Map<string, FailedCheck>();
  for (const { id, failure } of [...(result.extra?.failures ?? []), ...result.checks])
    if (failure !== undefined) failed.set(id, { id, failure });
  for (const { requirement, check, failure } of result.deductions ?? [])
    if (failure !== undefined) failed.set(nameOfWrongStep(requirement), { id: check, failure });
  return new Map(
    [...failed].filter(([, { failure }]) => failure.kind !== 'not-implemented' && failure.kind !== 'blocked'),
  );
}

interface PageOptions {
  /** The command that repeats the run. */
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
    editorUrl: code?.editorUrl,
    files: Object.fromEntries(files.map(({ path, text }) => [path, text])),
  };
}

export function passingPageOf({ manifest }: Lab, { check, trace, states }: PassingRun): PageData {
  return {
    lab: `${labName(manifest.id)}: ${manifest.title}`,
    check: check.id,
    title: check.title,
    description: 'Your code passes this run.',
    message: '',
    trace,
    states,
    prints: printsOf(trace),
    roles: rolesIn(manifest.id),
    labels: messageLabels(manifest, messagesIn(trace)),
  };
}

/** What the code printed in the run, or else in its check. */
function printsOf(trace: Trace | undefined, output = ''): readonly string[] {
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
