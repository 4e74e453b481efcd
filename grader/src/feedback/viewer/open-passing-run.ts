/** What `--open` does if no failure has a page: it shows a run that passes, or says why there is none. */
import type { Lab } from '../../course/catalogue.ts';
import type { Explained } from '../../judging/explain/explain.ts';
import { recordPassingRun } from '../../judging/explain/passing-run.ts';
import type { SavedFailure } from '../../judging/result/failure-record.ts';
import { SavedFailures } from '../../judging/result/saved-failures.ts';
import { plainText } from '../../plain-text.ts';
import { writePicturePage } from './failure-page/write.ts';
import { openPage } from './page/open-browser.ts';
import { passingPageOf } from './page-of.ts';

const NOT_SIMULATED =
  'There is no run to open: what passed used direct calls, sockets or the model checker. Only simulated runs are drawn.';

export async function openPassingRun(lab: Lab, checked: Explained, replayed?: SavedFailure): Promise<void> {
  const run = await recordPassingRun(checked, replayed);
  if (run === undefined) {
    const hasPassed = checked.result.checks.some(({ verdict }) => verdict === 'pass');
    console.error(
      hasPassed ? NOT_SIMULATED : 'There is no run to open: nothing has passed, and no failure has a page.',
    );
    return;
  }
  console.error(`The page shows a run of ${plainText(run.check.id)} that passes.`);
  const path = new SavedFailures(lab.manifest.id, checked.result.submission.folder).pictureOf('passing-run');
  writePicturePage(path, passingPageOf(lab, run));
  await openPage(path);
}
