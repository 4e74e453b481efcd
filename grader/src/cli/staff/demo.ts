import { join } from 'node:path';
import * as z from 'zod';
import { applyMutant, readMutants } from '../../authoring/lab/mutants.ts';
import { FULL_POINTS, privateFolder, readLabOf, skeletonFolder } from '../../course/catalogue.ts';
import type { Course } from '../../course/policy/course.ts';
import { demoFolder } from '../../course-container.ts';
import { resultText } from '../../feedback/terminal/result-text.ts';
import { writePicturePage } from '../../feedback/viewer/failure-page/write.ts';
import { openPage, shouldOpenUnasked } from '../../feedback/viewer/page/open-browser.ts';
import { pageOf } from '../../feedback/viewer/page-of.ts';
import { readJson } from '../../files/json.ts';
import { withScratch } from '../../files/scratch.ts';
import type { Checked } from '../../judging/check.ts';
import { checkSubmission } from '../../judging/check-submission.ts';
import { terminalOf } from '../../terminal-text.ts';
import { UsageError } from '../../usage-error.ts';
import { sourceOf } from '../student/check-screen.ts';

const LAB = 4;
/**
 * It is in the lab's private folder, because the names of seeded bugs are secret. Classes and the pictures in docs/ see this bug's chain,
 * so that may only have lines that the handout states.
 */
const Demo = z.strictObject({ mutant: z.string() });

/**
 * Checks a submission with a bug, then the reference solution, prints both results, and writes a page about the bug. Returns the
 * exit code: 0 if a broken guarantee limits the first score, and the reference solution gets all points.
 */
export async function demo(course: Course): Promise<number> {
  const lab = readLabOf(undefined, LAB);
  if (!lab.staff) {
    throw new UsageError('The demo needs the reference solutions, which are not in this repository.');
  }
  const terminal = terminalOf(process.stdout);
  const file = join(privateFolder(lab), 'demo.json');
  const chosen = readJson(file, Demo).mutant;
  const mutant = readMutants(lab).find(({ name }) => name === chosen);
  if (mutant === undefined) throw new UsageError(`${file}: Lab ${LAB} has no mutant ${chosen}.`);
  return withScratch('demo', async (buggy) => {
    applyMutant(lab, mutant, buggy);
    const heading = (title: string): void =>
      console.log(`${'─'.repeat(terminal.width)}\n${terminal.colour.bold(title)}\n`);
    const check = async (title: string, folder: string): Promise<Checked> => {
      heading(title);
      const checked = await checkSubmission(lab, course, folder, { type: 'demo' });
      const { result } = checked;
      // The scratch folder means nothing to a reader.
      const submission = { ...result.submission, folder: skeletonFolder(lab) };
      console.log(`${resultText({ ...result, submission }, { terminal, source: sourceOf(folder, lab) })}\n`);
      return checked;
    };
    const { result, judged } = await check(`A submission with a bug: ${mutant.title}`, buggy);
    const { limit, checks, hints } = result;
    if (limit?.guarantee === undefined) return 1;
    const shown = checks.find(({ id }) => id === limit.check);
    if (shown?.failure === undefined) return 1;
    // Users can't replace each other's files there.
    const page = join(demoFolder(), `distributed-systems-labs-demo-${process.getuid?.() ?? 0}.html`);
    // The files and the debugger would show the whole solution.
    writePicturePage(page, pageOf(lab, shown.id, shown.failure, { replay: '', judged, hints }));

    const reference = await check('The reference solution', join(privateFolder(lab), 'solution'));
    console.log(`See the bug in your browser:  ${page}`);
    if (shouldOpenUnasked()) await openPage(page);
    return reference.result.points === FULL_POINTS ? 0 : 1;
  });
}
