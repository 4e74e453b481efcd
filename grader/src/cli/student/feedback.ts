/** `npm run feedback`, which the workflow of a student's repository runs at each push. */

import { randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import * as z from 'zod';
import { type Lab, listedLabNumbers, readLab, skeletonFolder } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import { parseLabs } from '../../course/parse-labs.ts';
import type { Course } from '../../course/policy/course.ts';
import { annotations } from '../../feedback/formats/annotations.ts';
import { classroomRunnerLines, classroomRunners } from '../../feedback/formats/classroom-runner.ts';
import { formatResult } from '../../feedback/formats/index.ts';
import { markdown } from '../../feedback/formats/markdown.ts';
import { resultText } from '../../feedback/terminal/result-text.ts';
import { drawFailures } from '../../feedback/viewer/draw-failures.ts';
import { writeFile } from '../../files/write.ts';
import { checkSubmission } from '../../judging/check-submission.ts';
import type { CheckEvent } from '../../judging/judge/events.ts';
import type { Result } from '../../judging/result/schema.ts';
import { latenessNow } from '../../judging/score/lateness-now.ts';
import { terminalOf } from '../../terminal-text.ts';
import { begunLabs } from './changed-labs.ts';
import { sourceOf } from './check-screen.ts';
import { exitCode } from './lab.ts';
import { printNote } from './notes.ts';
import { PushResults } from './push-results.ts';
import { formatContextOf } from './surroundings.ts';

/**
 * `npm run feedback`: checks the labs that are begun. Prints reports and annotations, and writes the step summary, the step outputs
 * and the results in `.lab/feedback/`. Returns the highest exit code of the labs. `chosen`: the labs to check instead, such as `1,2`
 * or `all`, without reusing results. `hasTotal`: includes the begun labs in any case, and reports the sum of the points.
 */
export async function feedback(
  root: string,
  course: Course,
  chosen?: string,
  hasTotal = false,
): Promise<number> {
  // Compiling a schema takes longer than parsing a few results with it.
  z.config({ jitless: true });
  const { labs, fresh, title } = chooseLabs(root, course, chosen?.trim() ?? '', hasTotal);
  const { GITHUB_STEP_SUMMARY: summary, GITHUB_OUTPUT: output } = process.env;
  const list =
    labs.length === 0
      ? 'Nothing to check yet: no lab differs from the starter code.'
      : `${title}: ${labs.map(({ manifest }) => manifest.id).join(', ')}`;
  console.log(list);
  const kept = new PushResults(root);
  const results: Result[] = [];
  for (const lab of labs) {
    const { id } = lab.manifest;
    const key = kept.keyOf(lab);
    const earlier = fresh.includes(lab) ? undefined : kept.read(lab, key);
    const result = earlier ? reused(earlier, lab, course) : await checkLab(lab, course);
    if (earlier) {
      kept.restoreFailures(lab);
      console.log(`\nThe files and checks of ${id} haven't changed, so its last score stands.`);
    } else kept.write(lab, key, result);
    printReport(lab, result);
    results.push(result);
  }
  const scored = hasTotal ? results : [];
  for (const line of annotations(results, (result) => folderOf(labs, result), scored)) console.log(line);
  if (summary !== undefined) {
    appendFileSync(summary, results.length === 0 ? `${list}\n` : markdown(results));
  }
  if (output !== undefined) appendFileSync(output, outputs(results));
  const commit = formatContextOf(root);
  for (const result of results) {
    const context = { ...commit, folder: folderOf(labs, result) };
    for (const [name, format] of Object.entries({
      'result.json': 'json',
      'classroom50.json': 'classroom50',
    } as const))
      writeFile(
        join(root, '.lab', 'feedback', result.lab.id, name),
        `${formatResult(result, format, context)}\n`,
      );
  }
  return Math.max(0, ...results.map(exitCode));
}

interface ChosenLabs {
  readonly labs: readonly Lab[];
  /** Those that are checked even if nothing has changed. */
  readonly fresh: readonly Lab[];
  readonly title: string;
}

function chooseLabs(root: string, course: Course, text: string, hasTotal: boolean): ChosenLabs {
  const all = listedLabNumbers(course);
  if (text === '')
    return { labs: begunLabs(root, all.map(readLab)), fresh: [], title: 'Labs that you have begun' };
  const chosen = text === 'all' ? all : parseLabs(text);
  const fresh = chosen.map(readLab);
  const others = hasTotal ? begunLabs(root, all.filter((one) => !chosen.includes(one)).map(readLab)) : [];
  const title = text === 'all' ? 'All labs' : others.length === 0 ? 'Chosen labs' : 'Chosen and begun labs';
  return { labs: [...fresh, ...others], fresh, title };
}

function folderOf(labs: readonly Lab[], result: Result): string {
  const lab = labs.find(({ manifest }) => manifest.id === result.lab.id);
  return lab === undefined ? '' : relative(process.cwd(), skeletonFolder(lab)).split('\\').join('/');
}

/** The earlier push was checked on another day, and maybe in another folder. */
function reused(earlier: Result, lab: Lab, course: Course): Result {
  const submission = { ...earlier.submission, folder: skeletonFolder(lab) };
  return { ...earlier, submission, ...latenessNow(course, lab.manifest.id) };
}

async function checkLab(lab: Lab, course: Course): Promise<Result> {
  const report = (event: CheckEvent): void => {
    if (event.type === 'note') printNote(event.text);
  };
  const checked = await checkSubmission(lab, course, skeletonFolder(lab), { type: 'ci' }, { report });
  drawFailures(lab, checked, () => '');
  return checked.result;
}

function printReport(lab: Lab, result: Result): void {
  const shown = resultText(result, {
    isReport: true,
    terminal: terminalOf(process.stdout),
    source: sourceOf(skeletonFolder(lab), lab),
    again: (check) => commandLine(lab.manifest.id, `--check --only ${check}`),
  });
  console.log(withoutCommands(`\n${shown}`));
}

/**
 * Disables workflow commands in this text, which may contain output of the submission. Only the random token
 * enables them again.
 */
function withoutCommands(text: string): string {
  if (process.env.GITHUB_ACTIONS !== 'true') return text;
  const token = randomUUID();
  return `::stop-commands::${token}\n${text}\n::${token}::`;
}

/** The outputs of the step: the checked labs, and a runner for each part, for GitHub Classroom's reporter. */
function outputs(results: readonly Result[]): string {
  const runners = results.flatMap((result) => [...classroomRunners(result).keys()]);
  const lines = [
    `labs=${results.map(({ lab }) => lab.id).join(',')}`,
    `runners=${runners.join(',')}`,
    ...results.map(classroomRunnerLines),
  ];
  return `${lines.join('\n')}\n`;
}
