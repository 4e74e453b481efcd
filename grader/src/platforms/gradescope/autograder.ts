/** The program of the Gradescope zip. Only staff see what it prints. If it fails, the result that `run_autograder` wrote first stays. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { skeletonFolder } from '../../course/catalogue.ts';
import { writeJson } from '../../files/json.ts';
import type { Result } from '../../judging/result/schema.ts';
import { readUpload } from '../../submissions/read-folder.ts';
import { attempt } from '../../submissions/read-repository.ts';
import { UnreadableSubmission } from '../../submissions/selection.ts';
import { gradeLab } from '../../term/grading/grade.ts';
import { UsageError } from '../../usage-error.ts';
import { openInContainer } from './container.ts';
import { type Results, rejected, resultsOf } from './results.ts';
import { type Round, SETTINGS_FILE, type Settings } from './settings.ts';

main(process.argv[2] ?? process.cwd(), process.argv.includes('--self-test')).catch((error: unknown) => {
  console.error(error instanceof UsageError ? error.message : error);
  process.exit(2);
});

async function main(root: string, isSelfTest: boolean): Promise<void> {
  const settings: Settings = JSON.parse(readFileSync(join(root, 'source', SETTINGS_FILE), 'utf8'));
  if (!isSelfTest) {
    writeJson(join(root, 'results', 'results.json'), await grade(root, join(root, 'submission'), settings));
    return;
  }
  const results = await grade(root, skeletonFolder(settings.open.lab), { ...settings, full: undefined });
  if (results.extra_data.state !== 'graded')
    throw new UsageError("The autograder can't grade the starter code. See the messages above.");
  console.log(`The autograder works. The starter code scores ${results.score}.`);
}

async function grade(root: string, upload: string, { open, full, terms, maxMs }: Settings): Promise<Results> {
  const signal = AbortSignal.timeout(maxMs);
  const overlay = attempt(() => readUpload(upload, open.lab));
  if (overlay instanceof UnreadableSubmission) return rejected(overlay.message);
  const sandbox = await openInContainer(root, signal);
  const run = async ({ lab, seeds }: Round): Promise<Result> => {
    const result = await gradeLab(
      sandbox,
      lab,
      overlay,
      { owner: 'submission', folder: '.', timeSource: 'none' },
      { ...terms, seeds, sandbox: sandbox.kind },
      (task) => task(),
      { workers: 1 },
    );
    console.log([`${lab.manifest.id}: ${result.points} of ${result.of} points`, ...result.flags].join('\n'));
    return result;
  };
  try {
    return resultsOf(await run(open), full && (await run(full)), signal.aborted);
  } finally {
    sandbox.remove();
  }
}
