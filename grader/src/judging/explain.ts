import type { Outcome, SourceMap, Structure, Trace } from 'harness/runtime';
import type { StepDetails } from 'harness/trace';
import type { ReportedOutcome } from './result/judging-records.ts';
import type { CheckFailure } from './result/schema.ts';
import { chainOfSites, type QuotedCode } from './result/site-chain.ts';
import { withInbox } from './result/with-steps.ts';

type Place = NonNullable<CheckFailure['place']>;
type At = NonNullable<StepDetails['entered']>;
type Frames = NonNullable<Outcome['failure']>['frames'];

/** The functions with which esbuild runs the top-level code of a file. */
const FILE_LOADERS: readonly string[] = ['__init', '__require'];

/** Converts an outcome to a failure with places in the student's files. */
export type Explain = (outcome: Outcome) => CheckFailure | undefined;

/** Explains without the submission's files. It still names the method that was called last, because points depend on it. */
const withoutFiles: Explain = (outcome) => {
  const name = outcome.failure?.call;
  const outline = name === undefined ? [] : [{ name, path: '', line: 0, endLine: 0, column: 0 }];
  return explainer(() => undefined, outline)(outcome);
};

/** Explains the failure and the wrong steps of an outcome. */
export function reportOutcome(outcome: Outcome, explain: Explain = withoutFiles): ReportedOutcome {
  const { failure: _, wrongSteps, ...rest } = outcome;
  const failure = explain(outcome);
  return {
    ...rest,
    ...(failure && { failure }),
    ...(wrongSteps && {
      wrongSteps: wrongSteps.flatMap((step) => explain({ ...rest, failure: step }) ?? []),
    }),
  };
}

/**
 * Returns a function that converts outcomes to failures with places in the student's files: where the code
 * threw or was stopped, otherwise where the first wrong step happened, otherwise the function that the check
 * called last. `mapOf` returns the source map of a check's bundle.
 */
export function explainer(
  mapOf: (check: string) => SourceMap | undefined,
  outline: Structure['outline'],
  code: QuotedCode = { files: [], given: [] },
): Explain {
  const enclosing = (path: string, line: number) =>
    outline
      .filter((known) => known.path === path && known.line <= line && line <= known.endLine)
      .reduce<Structure['outline'][number] | undefined>(
        (best, known) => (best === undefined || known.line >= best.line ? known : best),
        undefined,
      );
  const placesOf = (frames: Frames, map: SourceMap | undefined): Place[] =>
    (map?.places(frames) ?? []).map((at) => ({ ...at, fn: enclosing(at.path, at.line)?.name ?? at.fn }));
  const declared = (name: string | undefined): Place | undefined => {
    const known = outline.find((one) => one.name === name);
    return known && { path: known.path, line: known.line, column: known.column, fn: known.name };
  };
  const runOf = (
    run: NonNullable<Outcome['failure']>['run'],
    map: SourceMap | undefined,
  ): CheckFailure['run'] => {
    if (run === undefined) return undefined;
    // The whole run is only for pages, and would make results large.
    const {
      firstViolation: wrong,
      trace,
      inbox,
      original: _,
      originalViolation: __,
      states: ___,
      ...others
    } = run;
    const rest = { ...others, ...(trace === undefined ? {} : { trace: placedTrace(trace, map) }) };
    if (wrong === undefined) return withInbox(rest, inbox);
    const { frames, handlers, hint: _hint, requirement: _requirement, ...told } = wrong;
    const places = placesOf(frames, map);
    if (places.length === 0) places.push(...handlers.flatMap((name) => declared(name) ?? []).slice(0, 1));
    return withInbox({ ...rest, firstViolation: { ...told, places } }, inbox);
  };
  /** The only method with that name. A check can wrap the student's node in its own class. */
  const onlyOne = (handler: string | undefined): Place | undefined => {
    const method = handler?.split('.').at(-1);
    const known = outline.filter(({ name }) => name.endsWith(`.${method}`));
    return known.length === 1 ? declared(known[0]?.name) : undefined;
  };
  const placeOf = (frame: Frames[number], map: SourceMap | undefined): At => {
    const [place] = placesOf([frame], map);
    return place === undefined ? frame : { ...place };
  };
  /** Resolves handlers to their declarations, and effects to the lines that requested them. */
  const detailsOf = (
    { handler, entered, asked, ...rest }: StepDetails,
    map: SourceMap | undefined,
  ): StepDetails => {
    const first = entered === undefined ? undefined : placeOf(entered, map);
    const at = declared(first?.fn) ?? first ?? declared(handler) ?? onlyOne(handler);
    return {
      ...rest,
      ...(handler === undefined ? {} : { handler }),
      ...(at === undefined ? {} : { entered: at }),
      ...(asked === undefined
        ? {}
        : { asked: asked.map((frame) => (frame === null ? null : placeOf(frame, map))) }),
    };
  };
  const placedTrace = (trace: Trace, map: SourceMap | undefined): Trace => ({
    ...trace,
    steps: trace.steps.map((step) =>
      step.details === undefined ? step : { ...step, details: detailsOf(step.details, map) },
    ),
  });
  return ({ id, failure }) => {
    if (failure === undefined) return undefined;
    const map = mapOf(id);
    const [place] = placesOf(failure.frames, map);
    const run = runOf(failure.run, map);
    const isPlaced = place !== undefined || run?.firstViolation !== undefined;
    const lastCall = isPlaced ? undefined : declared(failure.call);
    const { quotes, wire, sites = [] } = failure;
    const chain = chainOfSites(sites, map, code, outline);
    const stack = failure.kind === 'thrown' ? failure.frames : (failure.run?.firstViolation?.frames ?? []);
    const callers = placesOf(stack, map).map(({ path, line, fn }) => ({ path, line, fn }));
    const [header, ...lines] = failure.stack?.split('\n') ?? [];
    const testFrames = lines.filter((line) => /\.test\.ts:\d/.test(line));
    const hint = failure.run?.firstViolation?.hint;
    const requirement = failure.requirement ?? failure.run?.firstViolation?.requirement;
    return {
      kind: failure.kind,
      message: failure.message,
      counterexample: [...failure.counterexample],
      ...(failure.property === undefined ? {} : { property: failure.property }),
      ...(failure.guarantee === undefined ? {} : { guarantee: failure.guarantee }),
      ...(failure.frames.some(({ fn }) => FILE_LOADERS.includes(fn)) && { isWhileLoading: true }),
      ...(failure.isWithoutPart && { isWithoutPart: true }),
      ...(requirement === undefined ? {} : { requirement }),
      ...(quotes === undefined || quotes === requirement ? {} : { quotes }),
      ...(hint === undefined ? {} : { hint }),
      ...(failure.cause === undefined ? {} : { cause: failure.cause }),
      ...(failure.expected === undefined ? {} : { expected: failure.expected }),
      ...(failure.received === undefined ? {} : { received: failure.received }),
      ...(failure.seed === undefined ? {} : { seed: failure.seed }),
      ...(failure.replay === undefined ? {} : { replay: failure.replay }),
      ...(place === undefined ? {} : { place }),
      ...(lastCall === undefined ? {} : { lastCall }),
      ...(run === undefined ? {} : { run }),
      ...(callers.length > 0 && { callers }),
      ...(failure.mismatch && { mismatch: failure.mismatch }),
      ...(testFrames.length > 0 && { testStack: [header, ...testFrames].join('\n') }),
      ...(wire && { wire }),
      ...(chain.length > 0 && { chain }),
      ...(failure.history === undefined ? {} : { history: failure.history }),
    };
  };
}
