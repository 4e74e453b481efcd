/** Declares tests that the page and `--check --json` give the same result. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startBrowser } from './in-browser.ts';
import { checkInTerminal, makeLearnersFolder } from './in-terminal.ts';
import type { Submission } from './submissions.ts';

/** All but times, versions and the type check, which has another compiler in the page. */
export function whole({ tool, warnings, hints, judgeStarts, checks, ...rest }) {
  return { ...rest, checks: checks.map(({ ms, ...check }) => check) };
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
        const expected = await checkInTerminal(folder, submission);
        expect(expected.points === expected.of).toBe(submission.isCorrect);
        expect(partOf(await browser.check(submission))).toEqual(partOf(expected));
      });
  };
}
