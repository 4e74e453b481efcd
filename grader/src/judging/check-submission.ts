/** The way of a check, from a folder to its explained result. `jailed-judging.ts` takes the same steps in official grading. */
import { NotExamined } from 'harness/runtime';
import type { Lab } from '../course/catalogue.ts';
import type { Course } from '../course/policy/course.ts';
import { readStudentFiles } from '../submissions/student-files.ts';
import { UsageError } from '../usage-error.ts';
import { type Explained, explain } from './explain/explain.ts';
import { Review } from './explain/review.ts';
import type { Listener } from './judge/events.ts';
import { judge } from './judge/judge.ts';
import { load } from './load/load.ts';
import { planCheck } from './plan/plan-check.ts';
import type { Purpose } from './plan/purpose.ts';
import { recall, remember } from './remember/memory.ts';
import { scoreSubmission } from './score/score-submission.ts';

export interface Checked extends Explained {
  /** The checks that fail now, and passed before the last edit. */
  readonly passedBefore: readonly string[];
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
  const loading = load(submission, plan.loading);

  const review = new Review(lab, plan.explaining);
  const judged = await judge(loading, plan, memory.saved, review.joining(listener)).catch(
    (error: unknown) => {
      review.stop();
      throw error instanceof NotExamined ? new UsageError(`${error.message} Try again.`) : error;
    },
  );

  const code = await loading.code();
  const examined = { lab, course, submission, code, judged, warnings: await review.warnings() };
  const result = scoreSubmission(examined, plan.scoring);
  listener.report({ type: 'scored', result });

  const help = { memory, earlyHints: review.earlyHints, signal: listener.signal };
  const explained = await explain(result, examined, plan, help);

  remember(memory, explained.result, explained.judged.extra, plan.memory);
  return { ...explained, passedBefore: memory.lastChecks?.brokenByEdit(explained.result.checks) ?? [] };
}
