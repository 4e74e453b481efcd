/** Declares tests that the page and `--check --json` give the same result. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { failuresWithPages } from '../../../src/feedback/viewer/page-of.ts';
import { formatFailure } from '../../../src/judging/result/failure-text.ts';
import { startBrowser } from './in-browser.ts';
import { checkInTerminal, makeLearnersFolder } from './in-terminal.ts';
import type { Submission } from './submissions.ts';

/** All but times, versions, the folder and the type check, which has another compiler in the page. */
export function whole({ tool, warnings, hints, judgeStarts, submission, checks, ...rest }) {
  return { ...rest, files: submission.files, checks: checks.map(({ ms, ...check }) => check) };
}

/** Without lines of code, and the explanations that are derived from them. */
export function withoutPlaces({ points, of, limit, checks }) {
  const brief = ({ id, verdict, earned, runs, steps, worlds, failure }) => {
    const { kind, cause, message, counterexample } = failure ?? {};
    return { id, verdict, earned, runs, steps, worlds, kind, cause, message, counterexample };
  };
  return { points, of, limit, checks: checks.map(brief) };
}

/** Also with the line of each failure. Another engine has other names and columns in its stacks. */
export function withLines(result) {
  const lineOf = (place) => place && `${place.path}:${place.line}`;
  const lines = result.checks.map(({ failure }) =>
    [failure?.place, failure?.run?.firstViolation?.places[0]].map(lineOf),
  );
  return { ...withoutPlaces(result), lines };
}

/** Leaves out some failures. `--json` shrinks them all, and counts those steps too, also in checks that pass with a wrong step. */
function without(names: readonly string[], result) {
  const failures = names.map((name) => failuresWithPages(result).get(name)?.failure);
  const strip = ({ failure, steps, ...rest }) => ({
    ...rest,
    ...(!failures.includes(failure) && { failure }),
    ...(result.points === result.of && { steps }),
  });
  // A reason quotes the failure of its check.
  const stripReason = (reason) => (names.includes(reason?.check) ? { ...reason, text: '' } : reason);
  return {
    ...result,
    checks: result.checks.map(strip),
    deductions: result.deductions?.map(strip),
    limit: stripReason(result.limit),
    parts: result.parts.map((part) => ({ ...part, forfeited: stripReason(part.forfeited) })),
  };
}

/** The page of a run has all its steps, and a result only those that lead to the failure. */
function expectSameRun(name: string, page, failure): void {
  const { trace, shownSteps } = failure.run;
  const brief = ({ time, node, event: { send, ...event }, effects }) => ({
    time,
    node,
    event,
    effects: effects.map(({ type }) => type),
  });
  const steps = shownSteps?.map((number) => page.trace.steps.find(({ step }) => step === number));
  expect(page.message, name).toBe(formatFailure(failure));
  expect((steps ?? page.trace?.steps)?.map(brief), name).toEqual(trace?.steps.map(brief));
}

/** Returns a function that declares a test for each submission, which compares a part of the results. */
export function comparisonsIn(open: Parameters<typeof startBrowser>[0]) {
  let browser: Awaited<ReturnType<typeof startBrowser>>;
  let folder: string;

  beforeAll(async () => {
    browser = await startBrowser(open);
    folder = makeLearnersFolder();
  });
  afterAll(() => browser?.close());

  return (submissions: readonly Submission[], partOf: (result) => unknown): void => {
    for (const submission of submissions)
      it(`the page judges ${submission.name} as --check does`, async () => {
        const [expected, { result, unshrunk, opened }] = await Promise.all([
          checkInTerminal(folder, submission),
          browser.check(submission),
        ]);
        expect(expected.points === expected.of).toBe(submission.isCorrect);
        expect(partOf(without(unshrunk, result))).toEqual(partOf(without(unshrunk, expected)));
        for (const name of Object.keys(opened))
          expectSameRun(name, opened[name], failuresWithPages(expected).get(name).failure);
      });
  };
}
