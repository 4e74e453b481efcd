/** The way of a check, from a folder to its explained result. `jailed-judging.ts` takes its first steps in official grading. */
import { NotExamined } from 'harness/runtime';
import type { Lab } from '../course/catalogue.ts';
import type { Course } from '../course/policy/course.ts';
import { readStudentFiles } from '../submissions/student-files.ts';
import { UsageError } from '../usage-error.ts';
import { type Explained, explain } from './explain/explain.ts';
import { Review } from './explain/review.ts';
import { withHints } from './explain/with-hints.ts';
import type { Listener } from './judge/events.ts';
import { judge } from './judge/judge.ts';
import { Loading } from './load/load.ts';
import { planCheck } from './plan/plan-check.ts';
import type { Purpose } from './plan/purpose.ts';
import { recall, remember } from './remember/memory.ts';
import { scoreSubmission } from './score/score-submission.ts';

export interface Checked extends Explained {
  /** The checks that fail now, and passed before the last edit. */
  readonly passedBefore: readonly string[];
  /** Whether the caller should write the pages of the failures. */
  readonly isDrawn: boolean;
}

/** Checks the files in `folder`. Throws `UsageError` if the folder is invalid, or if the purpose names no check of the lab. */
export async function checkSubmission(
  lab: Lab,
  course: Course,
  folder: string,
  purpose: Purpose,
  listener: Listener = { report: () => {} },
): Promise<Checked> {
  const plan = planCheck(lab, course, purpose);

  const submission = readStudentFiles(folder, lab);
  const memory = recall(lab, submission, plan.memory);
  for (const text of [...plan.notes, ...memory.notes]) listener.report({ type: 'note', text });
  listener.report({ type: 'planned', checks: plan.judges.checks.length });
  const loading = new Loading(submission, plan.loading);

  const review = new Review(lab, plan.explaining);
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
