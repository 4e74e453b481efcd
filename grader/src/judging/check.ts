/** The way of a check, from files to their explained result, in Node and in a browser. `jailed-judging.ts` takes its first steps in official grading. */
import { NotExamined } from 'harness/core';
import type { Lab } from '../course/catalogue.ts';
import type { Course } from '../course/policy/course.ts';
import type { StudentFiles } from '../submissions/student-files.ts';
import { UsageError } from '../usage-error.ts';
import { type Explained, explain } from './explain/explain.ts';
import { Review } from './explain/review.ts';
import { type HintSearch, withHints } from './explain/with-hints.ts';
import type { Listener } from './judge/events.ts';
import { judge } from './judge/judge.ts';
import { type Code, Loading } from './load/load.ts';
import { findWarnings, type TypeCheck, type Warnings } from './load/warnings.ts';
import type { Plan } from './plan/plan.ts';
import { recall, remember, type Stores } from './remember/memory.ts';
import { scoreSubmission } from './score/score-submission.ts';

export interface Checked extends Explained {
  /** The checks that fail now, and passed before the last edit. */
  readonly passedBefore: readonly string[];
  /** Whether the caller should write the pages of the failures. */
  readonly isDrawn: boolean;
}

export interface CheckRequest {
  readonly lab: Lab;
  readonly course: Course;
  readonly submission: StudentFiles;
  readonly plan: Plan;
}

/** What Node and a browser do in their own ways. */
export interface Tools {
  readonly stores: Stores;
  readonly findTypeErrors: TypeCheck;
}

/** Looks for type errors and hints while the judges run. */
export async function check(request: CheckRequest, tools: Tools, listener: Listener): Promise<Checked> {
  const { lab, plan } = request;
  const review = new Review(lab, plan.explaining, tools.findTypeErrors);
  try {
    const { checked, code, search } = await takeSteps(request, tools.stores, review.joining(listener), () =>
      review.warnings(),
    );
    const result = await withHints(checked.result, lab, code, { ...search, earlyHints: review.earlyHints });
    return { ...checked, result };
  } finally {
    review.stop();
  }
}

/**
 * For a host in which the compiler would block the thread that supervises the judges. `checked` has neither type warnings nor hints, and
 * `review` returns it with both.
 */
export async function checkBeforeReview(
  request: CheckRequest,
  tools: Tools,
  listener: Listener,
): Promise<{ readonly checked: Checked; review(): Promise<Checked> }> {
  const { lab } = request;
  const { checked, code, search } = await takeSteps(request, tools.stores, listener, (loaded) =>
    findWarnings(loaded.files, lab, loaded, async () => []),
  );
  const review = async (): Promise<Checked> => {
    const { warnings, flags } = await findWarnings(
      code.files,
      lab,
      code,
      tools.findTypeErrors,
      listener.signal,
    );
    const warned = {
      ...checked.result,
      ...(warnings.length > 0 && { warnings }),
      flags: [...checked.result.flags, ...flags],
    };
    return { ...checked, result: await withHints(warned, lab, code, search) };
  };
  return { checked, review };
}

/** All steps but the hints. Those take a second more, in which the student may stop the check, so the failures are saved first. */
async function takeSteps(
  { lab, course, submission, plan }: CheckRequest,
  stores: Stores,
  listener: Listener,
  warningsOf: (code: Code) => Promise<Warnings>,
): Promise<{ readonly checked: Checked; readonly code: Code; readonly search: HintSearch }> {
  const memory = recall(lab, submission.files, stores, plan.memory);
  for (const text of [...plan.notes, ...memory.notes]) listener.report({ type: 'note', text });
  listener.report({ type: 'planned', checks: plan.judges.checks.length });
  const loading = new Loading(submission, plan.loading);

  const judged = await judge(loading, plan, memory.saved, listener).catch((error: unknown) => {
    throw error instanceof NotExamined ? new UsageError(`${error.message} Try again.`) : error;
  });

  const code = await loading.code();
  const examined = { lab, course, submission, code, judged, warnings: await warningsOf(code) };
  const scored = scoreSubmission(examined, plan.scoring);
  listener.report({ type: 'scored', result: scored });

  const { search, ...explained } = await explain(scored, examined, plan, { memory, signal: listener.signal });

  remember(memory, explained.result, explained.judged, plan.memory);
  const passedBefore = memory.comparable?.brokenByEdit(explained.result.checks) ?? [];
  return { checked: { ...explained, passedBefore, isDrawn: plan.explaining.isDrawn }, code, search };
}
