/** Checks a folder with Node's tools, and keeps what later checks need in `.lab/`. */
import type { Lab } from '../course/catalogue.ts';
import type { Course } from '../course/policy/course.ts';
import { readStudentFiles } from '../submissions/student-files.ts';
import { type Checked, check } from './check.ts';
import type { Listener } from './judge/events.ts';
import { findTypeErrors } from './load/type-errors.ts';
import { planCheck } from './plan/plan-check.ts';
import type { Purpose } from './plan/purpose.ts';
import { versionFile } from './remember/version-file.ts';
import { SavedFailures } from './result/saved-failures.ts';

/** Throws `UsageError` if the folder is invalid, or if the purpose names no check of the lab. */
export async function checkSubmission(
  lab: Lab,
  course: Course,
  folder: string,
  purpose: Purpose,
  listener: Listener = { report: () => {} },
): Promise<Checked> {
  const plan = planCheck(lab, course, purpose);
  const submission = readStudentFiles(folder, lab);
  const { id } = lab.manifest;
  const stores = {
    failures: new SavedFailures(id, folder, lab),
    versions: versionFile('.lab', { id, hash: lab.hash }, folder),
  };
  return check({ lab, course, submission, plan }, { stores, findTypeErrors }, listener);
}
