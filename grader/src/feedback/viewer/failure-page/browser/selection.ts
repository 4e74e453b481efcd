import type { TraceStep } from 'harness/trace';
import { useMemo } from 'preact/hooks';
import { label } from '../../../../plain-text.ts';
import type { Debugging } from '../../debugger/debugger-view.tsx';
import { type Frames, framesOf, openingVisit } from '../../debugger/frames.ts';
import type { PageData, RunPage } from '../page-data.ts';
import { type Filters, type Part, type Position, usePosition } from './position.ts';

const NO_FILTERS: Filters = { hidden: [] };

/** The part of the page and the step that the reader looks at, and the ways to change them. */
export interface Selection {
  readonly part: Part;
  /** The number of the selected step. On a page without a trace, the steps are the calls of the check. */
  readonly step: number | undefined;
  /** The selected step, if the trace has it. */
  readonly chosen: TraceStep | undefined;
  /** The step that is selected until the reader selects another one. */
  readonly openingStep: number | undefined;
  readonly filters: Filters;
  /** Why the page doesn't show what the address names. */
  readonly problem: string | undefined;
  /** Absent if no code was recorded. */
  readonly debugging: Debugging | undefined;
  readonly select: (step: number) => void;
  readonly show: (part: Part) => void;
  readonly filter: (filters: Filters) => void;
  /** Opens a visit in the debugger, so that Back returns to the current one. */
  readonly openVisit: (visit: number) => void;
}

export function useSelection(data: PageData, page: RunPage | undefined): Selection {
  const keySteps = keyStepsOf(data);
  const { position, move, jump, back } = usePosition(data.explanation?.picture && keySteps);
  const frames = useMemo(() => recordedFrames(data), [data]);
  const isMissing = (one: number | undefined): boolean => one !== undefined && !hasStep(one, page, frames);
  const namedStep = isMissing(position.step) ? undefined : position.step;
  const { filters = NO_FILTERS } = position;
  const openingStep = openingStepOf(page ?? data, keySteps, frames);
  const step = namedStep ?? openingStep;

  const isKeyStep = keySteps.includes(step ?? -1);
  const canShowExcerpt = data.explanation?.picture && (namedStep === undefined || isKeyStep);
  const namedPart = position.part === 'history' && !data.history ? 'excerpt' : position.part;
  const part = namedPart === 'excerpt' && !canShowExcerpt ? 'whole' : namedPart;
  // Selecting a step leaves the client history, which has no steps.
  const runPart = part === 'history' ? 'excerpt' : part;

  // The address may be that of an earlier page of the same check, so its visit may belong to another step.
  const isVisitInStep = stepOfVisit(frames, position.visit) === step;
  const place = step === openingStep ? data.place : undefined;
  const visit = isVisitInStep ? position.visit : frames && openingVisit(step ?? -1, frames, place);
  const follow = (to: number, from: number | undefined): void =>
    jump(
      { part: runPart, step: stepOfVisit(frames, to), visit: to, filters },
      { part, step, visit: from, filters },
    );

  return {
    part,
    step,
    chosen: page?.trace.steps.find((one) => one.step === step),
    openingStep,
    filters,
    problem: problemOf(position, [position.step, filters.anchor].find(isMissing), data),
    debugging: frames && {
      frames,
      files: data.files,
      editorUrl: data.editorUrl,
      visit,
      focus: position.isJump ? position : undefined,
      onFollow: follow,
      onTurn: (to) => move({ part, step, visit: to, filters }),
      onBack: back,
    },
    select: (to) => move({ part: runPart, step: to, filters }),
    show: (next) =>
      move({
        part: next,
        step: next === 'excerpt' && !isKeyStep ? undefined : namedStep,
        filters: next === part ? filters : undefined,
      }),
    filter: (next) => move({ part, step: namedStep, visit: position.visit, filters: next }),
    openVisit: (to) => follow(to, visit),
  };
}

/** A page may hold only some steps of its run. The explanation of a stall links to the state after the last one. */
function hasStep(step: number, page: RunPage | undefined, frames: Frames | undefined): boolean {
  if (step === page?.trace.length && page.states?.steps[step]) return true;
  return Boolean(frames?.byStep.has(step) || page?.trace.steps.some((one) => one.step === step));
}

function problemOf(
  { part, unreadable }: Position,
  missingStep: number | undefined,
  { history }: PageData,
): string | undefined {
  if (unreadable !== undefined) return `This page has no step or view "${label(unreadable, 40)}".`;
  if (part === 'history' && !history) return 'This page has no client history.';
  return missingStep === undefined ? undefined : `This page has no step ${missingStep}.`;
}

/** The steps in the picture of the explanation, the most important first. */
function keyStepsOf({ explanation }: PageData): readonly number[] {
  return (explanation?.picture?.rows ?? [])
    .toSorted((a, b) => a.rank - b.rank)
    .flatMap(({ steps }) => steps.map(({ step }) => step).reverse());
}

function recordedFrames({ recording, files, explanation }: PageData): Frames | undefined {
  const frames = recording && framesOf(recording, files ?? {}, explanation?.chain);
  return frames?.byVisit.size ? frames : undefined;
}

function stepOfVisit(frames: Frames | undefined, visit: number | undefined): number | undefined {
  return frames?.byVisit.get(visit ?? -1)?.call.step;
}

/** The step that a page selects when it opens: the first of these candidates that exists. */
function openingStepOf(
  { trace, explanation, wrong, lesson }: PageData,
  keySteps: readonly number[],
  frames: Frames | undefined,
): number | undefined {
  if (lesson && keySteps.length > 0) return Math.min(...keySteps);
  return (
    stepOfVisit(frames, frames?.leads[0]) ??
    keySteps.find((step) => step === wrong?.step) ??
    keySteps[0] ??
    wrong?.step ??
    trace?.steps.at(explanation ? -1 : 0)?.step ??
    [...(frames?.byStep.keys() ?? [])].at(-1)
  );
}
