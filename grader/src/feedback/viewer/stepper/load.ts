import { resolve } from 'node:path';
import { bundleForModes, type CheckJob, SourceMap } from 'harness/runtime';
import type { Lab } from '../../../course/catalogue.ts';
import { createJob } from '../../../judging/judge/job.ts';
import { inspect } from '../../../judging/load/load.ts';
import { type Locate, locator } from '../../../judging/load/locate.ts';
import { loadingProblems } from '../../../judging/load/problems.ts';
import { shownPath } from '../../../submissions/shown-path.ts';
import { readWithNotices } from '../../../submissions/student-files.ts';
import { UsageError } from '../../../usage-error.ts';
import { editorUrlOf } from '../code/editor-url.ts';
import type { StudentCode } from '../page-of.ts';

/** A submission that a stepper process can run. */
export interface Loaded {
  readonly job: CheckJob;
  readonly code: StudentCode & { readonly folder: string };
  readonly map: SourceMap;
  /** Finds the places of a run in the student's files. */
  readonly locate: Locate;
}

/** Reads and bundles a submission. Returns a list of problems if it can't run. */
export async function loadForStepping(lab: Lab, folder: string): Promise<Loaded | readonly string[]> {
  const submission = readWithNotices(folder, lab);
  const bundles = await bundleForModes(submission.files, lab.manifest);
  const structure = await inspect(submission, lab, bundles);
  const problems = loadingProblems(structure, bundles);
  if (problems.length > 0)
    return problems.map(({ path, line, message }) => `${shownPath(folder, path)}:${line}  ${message}`);
  const bundle = bundles.get('simulated');
  if (bundle === undefined) throw new UsageError('This lab has no nodes to step through.');
  const map = new SourceMap(bundle.map);
  return {
    code: { folder: resolve(folder), editorUrl: editorUrlOf(resolve(folder)), files: submission.files },
    job: createJob(lab, 'simulated', bundle.code, {}),
    map,
    locate: locator(() => map, structure.outline),
  };
}
