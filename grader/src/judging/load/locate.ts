/** The judge knows only positions in a bundle. This turns its failures into failures with places in the student's files. */
import type { Outcome, SourceMap, Structure } from 'harness/core';
import type { ReportedOutcome } from '../result/judging-records.ts';
import type { CheckFailure } from '../result/schema.ts';
import { chainOfSites, type QuotedCode } from '../result/site-chain.ts';
import { withInbox } from '../result/with-steps.ts';
import { Places } from './places.ts';

type Failure = NonNullable<Outcome['failure']>;

/** The functions with which esbuild runs the top-level code of a file. */
const FILE_LOADERS: readonly string[] = ['__init', '__require'];

/** Returns the failure of an outcome, if it has one, with places in the student's files. */
export type Locate = (outcome: Outcome) => CheckFailure | undefined;

/** For callers without the submission's files. It still names the method that was called last, because points depend on it. */
const withoutFiles: Locate = (outcome) => {
  const name = outcome.failure?.call;
  const outline = name === undefined ? [] : [{ name, path: '', line: 0, endLine: 0, column: 0 }];
  return locator(() => undefined, outline)(outcome);
};

/** Locates the failure and the wrong steps of an outcome. */
export function reportOutcome(outcome: Outcome, locate: Locate = withoutFiles): ReportedOutcome {
  const { failure: _, wrongSteps, ...rest } = outcome;
  const failure = locate(outcome);
  return {
    ...rest,
    ...(failure && { failure }),
    ...(wrongSteps && {
      wrongSteps: wrongSteps.flatMap((step) => locate({ ...rest, failure: step }) ?? []),
    }),
  };
}

/**
 * A failure is placed where the code threw or was stopped, otherwise where the first wrong step happened, otherwise at the function that
 * the check called last. `mapOf` returns the source map of a check's bundle.
 */
export function locator(
  mapOf: (check: string) => SourceMap | undefined,
  outline: Structure['outline'],
  code: QuotedCode = { files: [], given: [] },
): Locate {
  return ({ id, failure }) => {
    if (failure === undefined) return undefined;
    const map = mapOf(id);
    return locatedFailure(
      failure,
      new Places(map, outline),
      chainOfSites(failure.sites ?? [], map, code, outline),
    );
  };
}

function locatedFailure(
  failure: Failure,
  places: Places,
  chain: NonNullable<CheckFailure['chain']>,
): CheckFailure {
  const wrongStep = failure.run?.firstViolation;
  const [place] = places.ofFrames(failure.frames);
  const isPlaced = place !== undefined || wrongStep !== undefined;
  const stack = failure.kind === 'thrown' ? failure.frames : (wrongStep?.frames ?? []);
  const callers = places.ofFrames(stack).map(({ path, line, fn }) => ({ path, line, fn }));
  const requirement = failure.requirement ?? wrongStep?.requirement;
  return withoutUndefined({
    kind: failure.kind,
    message: failure.message,
    counterexample: [...failure.counterexample],
    property: failure.property,
    guarantee: failure.guarantee,
    isWhileLoading: failure.frames.some(({ fn }) => FILE_LOADERS.includes(fn)) || undefined,
    isWithoutPart: failure.isWithoutPart || undefined,
    requirement,
    quotes: failure.quotes === requirement ? undefined : failure.quotes,
    hint: wrongStep?.hint,
    cause: failure.cause,
    expected: failure.expected,
    received: failure.received,
    difference: failure.difference,
    seed: failure.seed,
    replay: failure.replay,
    place,
    lastCall: isPlaced ? undefined : places.ofDeclaration(failure.call),
    run: failure.run && locatedRun(failure.run, places),
    callers: callers.length > 0 ? callers : undefined,
    mismatch: failure.mismatch,
    testStack: testStackOf(failure),
    wire: failure.wire,
    chain: chain.length > 0 ? chain : undefined,
    history: failure.history,
  });
}

function locatedRun(run: NonNullable<Failure['run']>, places: Places): CheckFailure['run'] {
  // The whole run and its states are only for pages, and would make results large.
  const { firstViolation, trace, inbox, original: _, originalViolation: __, states: ___, ...others } = run;
  const rest = { ...others, ...(trace && { trace: places.inTrace(trace) }) };
  if (firstViolation === undefined) return withInbox(rest, inbox);
  const { frames, handlers, hint: _hint, requirement: _requirement, ...step } = firstViolation;
  const found = places.ofFrames(frames);
  if (found.length === 0)
    found.push(...handlers.flatMap((name) => places.ofDeclaration(name) ?? []).slice(0, 1));
  return withInbox({ ...rest, firstViolation: { ...step, places: found } }, inbox);
}

/** The error with only those lines of its stack that are in the student's own tests. */
function testStackOf({ stack }: Failure): string | undefined {
  const [header, ...lines] = stack?.split('\n') ?? [];
  const inTests = lines.filter((line) => /\.test\.ts:\d/.test(line));
  return inTests.length > 0 ? [header, ...inTests].join('\n') : undefined;
}

/** Later steps spread a failure over defaults, which a field with the value `undefined` would erase. */
function withoutUndefined(failure: CheckFailure): CheckFailure {
  return Object.fromEntries(
    Object.entries(failure).filter(([, value]) => value !== undefined),
  ) as CheckFailure;
}
