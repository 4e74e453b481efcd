/** What `--open` does if no failure has a page: it shows a run that passes, or says why there is none. */
import type { Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import type { Explained } from '../../judging/explain/explain.ts';
import { type PassingRun, recordPassingRun } from '../../judging/explain/passing-run.ts';
import { type SavedFailure, SavedFailures } from '../../judging/result/saved-failures.ts';
import { plainText } from '../../plain-text.ts';
import { messageLabels, messagesIn, rolesIn } from '../explanation/message-labels.ts';
import { printsOf } from './draw-failures.ts';
import type { PageData } from './failure-page/page-data.ts';
import { writePicturePage } from './failure-page/write.ts';
import { openPage } from './page/open-browser.ts';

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
  writePicturePage(path, pageOf(lab, run));
  await openPage(path);
}

function pageOf({ manifest }: Lab, { check, trace, states }: PassingRun): PageData {
  return {
    lab: `${labName(manifest.id)}: ${manifest.title}`,
    check: check.id,
    title: check.title,
    description: 'Your code passes this run.',
    message: '',
    trace,
    states,
    prints: printsOf(trace),
    roles: rolesIn(manifest.id),
    labels: messageLabels(manifest, messagesIn(trace)),
  };
}
