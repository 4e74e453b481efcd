/** `--check` and `--replay`: runs the checks, and shows their result. */
import { existsSync } from 'node:fs';
import { courseRoot, editorDebuggerEnv } from 'harness/runtime';
import { type Lab, skeletonFolder } from '../../course/catalogue.ts';
import type { Course } from '../../course/policy/course.ts';
import { currentFinding } from '../../feedback/terminal/findings.ts';
import { ProgressLine } from '../../feedback/terminal/progress.ts';
import type { View } from '../../feedback/terminal/watch-screen.ts';
import { drawFailures } from '../../feedback/viewer/draw-failures.ts';
import { openPassingRun } from '../../feedback/viewer/open-passing-run.ts';
import { openPage } from '../../feedback/viewer/page/open-browser.ts';
import { checkSubmission } from '../../judging/check-submission.ts';
import type { CheckEvent, Progress } from '../../judging/judge/events.ts';
import type { SavedFailure } from '../../judging/result/failure-record.ts';
import { SavedFailures } from '../../judging/result/saved-failures.ts';
import type { Result } from '../../judging/result/schema.ts';
import { terminalOf } from '../../terminal-text.ts';
import { type CheckFlags, formatOf } from './check-flags.ts';
import { CheckScreen } from './check-screen.ts';
import { findNamed, type NamedFailure } from './failure-names.ts';
import { printNote } from './notes.ts';
import { recordProgress } from './progress-record.ts';
import { purposeOf } from './purpose-of.ts';

/** Checks the files as they are now. `--watch` calls it after each change. */
export type Check = (
  round: { readonly first?: SavedFailure | undefined; readonly signal?: AbortSignal },
  /** `head` comes with the points, and is the beginning of the result's `view`. */
  onProgress: (progress: Progress, head?: View) => void,
) => Promise<{
  readonly result: Result;
  readonly view: View;
  readonly belowHead: View;
  /** Shows the failure to fix next in a browser, or else a run that passes. */
  readonly open: () => Promise<void>;
}>;

const WAITING =
  'Waiting for a debugger such as chrome://inspect. In VS Code, stop this, and press F5 in your file instead.';

export function checkOf(lab: Lab, course: Course, folder: string, flags: CheckFlags): Check {
  return async ({ first, signal }, onProgress) => {
    const named = flags.replay === undefined ? undefined : findNamed(lab, folder, flags.replay);
    const screen = new CheckScreen(lab, folder, flags, named);
    const purpose = await purposeOf(lab, folder, flags, { named, showsPrints: screen.showsPrints, first });
    if (named !== undefined && named.saved === undefined) printNote(whyNoReplay(named, flags));

    const start = performance.now();
    let ms: number | undefined;
    const report = (event: CheckEvent): void => {
      if (event.type === 'note') printNote(event.text);
      else if (event.type === 'scored') {
        ms = performance.now() - start;
        onProgress(event, screen.head(event.result, ms));
      } else if (event.type !== 'loaded') onProgress(event);
    };
    const checked = await checkSubmission(lab, course, folder, purpose, { report, signal });

    if (course.isSelfStudy && folder === skeletonFolder(lab))
      recordProgress(courseRoot(), lab, checked.result);
    if (checked.isDrawn) drawFailures(lab, checked, (check) => screen.again(check));
    const open = (): Promise<void> => {
      const page = failurePage(lab, checked.result);
      return page === undefined ? openPassingRun(lab, checked, named?.saved) : openPage(page);
    };
    return {
      result: checked.result,
      view: screen.whole(checked, ms),
      belowHead: screen.body(checked, ms),
      open,
    };
  };
}

function whyNoReplay({ otherFile, check }: NamedFailure, { replay }: CheckFlags): string {
  return otherFile === undefined
    ? `no failure is saved for ${replay}. Running ${check ? 'the check' : 'all checks'}.`
    : `${otherFile} is a failure of another folder, so the whole check runs. To repeat such a failure, name its file.`;
}

/** Prints the points as soon as they are known, and the rest once the failure is explained. */
export async function checkOnce(check: Check, flags: CheckFlags): Promise<Result> {
  const terminal = terminalOf(process.stdout);
  const progress =
    formatOf(flags) === undefined ? new ProgressLine(process.stdout, process.stderr, terminal) : undefined;
  if (flags.debug && progress !== undefined && editorDebuggerEnv() === undefined) console.log(WAITING);
  let hasHead = false;
  const { result, view, belowHead, open } = await check({}, (step, head) => {
    const text = head?.(terminal) ?? '';
    if (text !== '') {
      progress?.clear();
      process.stdout.write(`${text}\n`);
      hasHead = true;
    }
    progress?.take(step);
  });
  progress?.clear();
  const text = hasHead ? belowHead(terminal) : view(terminal);
  if (text !== '') process.stdout.write(hasHead ? `\n${text}\n` : `${text}\n`);
  if (flags.open) await open();
  return result;
}

/** The page of the failure that the report explains. */
export function failurePage(lab: Lab, result: Result): string | undefined {
  const { name, failure } = currentFinding(result) ?? {};
  // These aren't drawn, so a page with their name is of other code.
  if (failure === undefined || failure.kind === 'not-implemented' || failure.kind === 'blocked')
    return undefined;
  const page = name && new SavedFailures(lab.manifest.id, result.submission.folder).pictureOf(name);
  return page && existsSync(page) ? page : undefined;
}
