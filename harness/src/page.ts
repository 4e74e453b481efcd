/** What the grader imports only in a browser, in the worker that runs `harness/core`. */
import * as author from './author.ts';
import { type BundledFile, loadBundledFile } from './checks/load-checks.ts';
import { type BundlerFiles, setUpBundler } from './host/page/bundler.ts';
import { prepareJudges } from './host/page/judges.ts';
import { downloadParser } from './host/page/parser.ts';

export { bundleTestFile } from './load/bundle-test-file.ts';
export { declaredIn } from './programs/describe-checks.ts';
export { downloadParser };

export interface PageHostFiles extends BundlerFiles {
  /** The address of the judge's worker, which is also the supervisor's `program`. */
  readonly judgeUrl: string;
}

/** Downloads and starts what the core needs. Wait for it before the first check. After a failed download, call it again. */
export async function setUpPageHost(files: PageHostFiles): Promise<void> {
  // A first check usually fails, so one judge finds the failure, and another records it.
  prepareJudges(files.judgeUrl, 2);
  await Promise.all([setUpBundler(files), downloadParser()]);
}

/** Runs a bundled file of a lab, such as its labels, and returns its exports. */
export function loadLabModule(file: BundledFile): object {
  return loadBundledFile(file, author);
}
