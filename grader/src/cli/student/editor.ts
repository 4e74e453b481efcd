/** What the build task and F5 run. They know only the open file. */
import { join, relative, sep } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { type Lab, labNumbers, readLab, skeletonFolder } from '../../course/catalogue.ts';
import { readCourseHere } from '../../course/course-here.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { editorProblems } from '../../feedback/formats/editor-problems.ts';
import type { Links } from '../../feedback/terminal/finding-text.ts';
import { currentFinding } from '../../feedback/terminal/findings.ts';
import { ProgressLine } from '../../feedback/terminal/progress.ts';
import { isUntouched } from '../../feedback/terminal/result-text.ts';
import { pageAddress } from '../../feedback/viewer/page/page-address.ts';
import { wasJudged } from '../../judging/result/final.ts';
import type { Result } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import { terminalOf } from '../../terminal-text.ts';
import { UsageError } from '../../usage-error.ts';
import { type Check, checkOf, checkOnce, failurePage } from './check.ts';
import type { CheckFlags } from './check-flags.ts';
import { writeCorrectRun } from './example.ts';

/** The problems come first, so that the report stays in view. */
export async function checkLabOf(file: string): Promise<void> {
  const lab = labOf(file);
  const { result, view } = await checkQuietly(lab);
  const handout = relative('', join(courseRoot(), 'labs', lab.manifest.folder, 'README.md'));
  const links = await linksOf(lab, result).catch((error: unknown): Links => {
    console.error(plainText(`Could not link to the page. ${error}`));
    return {};
  });
  const report = view(terminalOf(process.stdout), undefined, links);
  console.log([...editorProblems(result, handout), '', report].join('\n').trim());
}

/** The terminal of a task is no shell: any key closes it. */
async function linksOf(lab: Lab, result: Result): Promise<Links> {
  const failure = failurePage(lab, result);
  const example = wasJudged(result) && isUntouched(result) ? writeCorrectRun(lab) : undefined;
  return {
    failure: failure && (await pageAddress(failure)),
    example: example && (await pageAddress(example)),
  };
}

/** A saved failure may be older than the code, so a check without the debugger finds the current one. */
export async function debugLabOf(file: string): Promise<void> {
  // The editor has typed several rows of its own options.
  console.clear();
  const lab = labOf(file);
  const { result } = await checkQuietly(lab);
  const finding = currentFinding(result);
  const replay = finding?.checks[0]?.verdict === 'inconclusive' ? undefined : finding?.name;
  console.log(`${replay ? `Replaying ${replay}` : `Checking ${labName(lab.manifest.id)}`} in the debugger.`);
  if (finding?.failure?.cause === 'loop') console.log('This run does not end. Press F6 to pause it.');
  const flags = { debug: true, replay };
  await checkOnce(checkWith(lab, flags), flags);
}

function checkWith(lab: Lab, flags: CheckFlags): Check {
  return checkOf(lab, readCourseHere(), skeletonFolder(lab), flags);
}

function checkQuietly(lab: Lab): ReturnType<Check> {
  const progress = new ProgressLine(process.stdout, process.stderr, terminalOf(process.stdout));
  return checkWith(lab, {})({}, (step) => progress.take(step)).finally(() => progress.clear());
}

/** The folders in `skeletons/` and `labs/`, and the files in `.lab/`, begin with the id of their lab. */
function labOf(file: string): Lab {
  const numbers = labNumbers();
  const [, name = ''] = relative('', file).split(sep);
  const number = numbers.find((one) => numbers.length === 1 || name.startsWith(`lab${one}-`));
  if (number !== undefined) return readLab(number);
  throw new UsageError(
    `${plainText(file)} is not part of a lab. Open one of your files in skeletons/, and try again.`,
  );
}
