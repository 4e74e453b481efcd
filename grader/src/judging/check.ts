/** The way of a check, from files to their explained result, in Node and in a browser. `jailed-judging.ts` takes its first steps in official grading. */
import { NotExamined } from 'harness/core';
import type { Lab } from '../course/catalogue.ts';
import type { Course } from '../course/policy/course.ts';
import type { StudentFiles } from '../submissions/student-files.ts';
import { UsageError } from '../usage-error.ts';
import { type Explained, explain } from './explain/explain.ts';
import { Review } from './explain/review.ts';
import { withHints } from './explain/with-hints.ts';
import type { Listener } from './judge/events.ts';
import { judge } from './judge/judge.ts';
import { Loading } from './load/load.ts';
import type { TypeCheck } from './load/warnings.ts';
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

export async function check(
  { lab, course, submission, plan }: CheckRequest,
  { stores, findTypeErrors }: Tools,
  listener: Listener,
): Promise<Checked> {
  const memory = recall(lab, submission.files, stores, plan.memory);
  for (const text of [...plan.notes, ...memory.notes]) listener.report({ type: 'note', text });
  listener.report({ type: 'planned', checks: plan.judges.checks.length });
  const loading = new Loading(submission, plan.loading);

  const review = new Review(lab, plan.explaining, findTypeErrors);
  const judged = await judge(loading, plan, memory.saved, review.joining(listener)).catch(
    (error: unknown) => {
      review.stop();
      throw error instanceof NotExamined ? new UsageError(`${error.message} Try again.`) : error;
    },
  );

  const code = await loading.code();
  const examined = { lab, course, submission, code, judged, warnings: await review.warnings() };
  const scored = scoreSubmission(examined, plan.scoring);
  listener.report({ type: 'scored', result: scored });

  const { search, ...explained } = await explain(scored, examined, plan, { memory, signal: listener.signal });

  // Hints take a second more, in which the student may stop the command. So the failures are saved first.
  remember(memory, explained.result, explained.judged, plan.memory);
  const result = await withHints(explained.result, lab, code, { ...search, earlyHints: review.earlyHints });
  const passedBefore = memory.comparable?.brokenByEdit(result.checks) ?? [];
  return { ...explained, result, passedBefore, isDrawn: plan.explaining.isDrawn };
}
