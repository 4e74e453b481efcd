/** `--check` and `--replay`: runs the checks, and shows their result. */

import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join, resolve } from 'node:path';
import { editorDebuggerEnv, readOriginals } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import type { Course } from '../../course/policy/course.ts';
import { quote, separator } from '../../course/shell-text.ts';
import { formatResult, type FORMATS as RESULT_FORMATS } from '../../feedback/formats/index.ts';
import { currentFinding } from '../../feedback/terminal/findings.ts';
import { formatPrints, withoutOutput } from '../../feedback/terminal/prints.ts';
import { ProgressLine } from '../../feedback/terminal/progress.ts';
import { resultHead, resultText } from '../../feedback/terminal/result-text.ts';
import { drawFailures } from '../../feedback/viewer/draw-failures.ts';
import { openPage } from '../../feedback/viewer/page/open-browser.ts';
import { type CheckOptions, judgeSubmission } from '../../judging/judging.ts';
import { LastChecks } from '../../judging/last-checks.ts';
import { readOwnLab } from '../../judging/own-lab.ts';
import { wasJudged } from '../../judging/result/final.ts';
import { SavedFailures } from '../../judging/result/saved-failures.ts';
import type { Result } from '../../judging/result/schema.ts';
import { readStudentFiles } from '../../submissions/student-files.ts';
import { terminalOf } from '../../terminal-text.ts';
import { findNamed, replayArgument } from './failure-names.ts';
import { namedCheck, printingChecks } from './shown-prints.ts';
import { formatContextOf } from './surroundings.ts';
import type { Check } from './watch.ts';

export interface CheckFlags extends Pick<CheckOptions, 'only' | 'runs' | 'seed' | 'deep'> {
  readonly replay?: string | undefined;
  readonly watch?: boolean;
  readonly open?: boolean;
  readonly verbose?: boolean;
  readonly debug?: boolean;
  readonly json?: boolean;
  readonly format?: (typeof RESULT_FORMATS)[number] | undefined;
  readonly impl?: string | undefined;
  readonly solution?: boolean;
  readonly own?: string | undefined;
}

/** The default port of the Node inspector. */
const DEBUG_PORT = 9229;
const WAITING =
  'Waiting for a debugger such as chrome://inspect. In VS Code, stop this, and press F5 in your file instead.';

export function formatOf({ json, format }: CheckFlags): CheckFlags['format'] {
  return json ? 'json' : format;
}

export async function checkOnce(check: Check, options: CheckFlags): Promise<Result> {
  const terminal = terminalOf(process.stdout);
  const progress =
    formatOf(options) === undefined ? new ProgressLine(process.stdout, process.stderr, terminal) : undefined;
  if (options.debug && progress !== undefined && editorDebuggerEnv() === undefined) console.log(WAITING);
  let printed = '';
  const { result, view } = await check({}, (step, head) => {
    if (head !== undefined) {
      progress?.clear();
      printed = `${head(terminal)}\n`.trimStart();
      process.stdout.write(printed);
    }
    progress?.take(step);
  });
  progress?.clear();
  const text = view(terminal);
  process.stdout.write(text === '' ? '' : `${text}\n`.replace(printed, ''));
  return result;
}

export function checkOf(lab: Lab, course: Course, folder: string, options: CheckFlags): Check {
  return async (round, onProgress) => {
    const inspect = options.debug ? { inspect: `127.0.0.1:${await debugPort()}` } : {};
    const own =
      options.own === undefined
        ? undefined
        : await readOwnLab(lab, folder, options.own === '' ? undefined : resolve(options.own));
    const memory = !options.debug;
    const seed = options.seed === undefined ? '' : ` --seed ${options.seed}`;
    const named = options.replay === undefined ? undefined : findNamed(lab, folder, options.replay);
    const again = (check: string, isSaved = true, name = check) =>
      isSaved && memory
        ? commandFor(lab, options, `--replay ${replayArgument(name, named)}`)
        : `${commandFor(lab, options, '--check')} --only ${check}${seed}`;
    const draw: CheckOptions['draw'] = (result, judged, memory, recording) =>
      drawFailures(lab, result, judged, memory, again, folder, recording);
    if (named?.otherFile !== undefined)
      console.error(
        `Note: ${named.otherFile} is a failure of another folder, so the whole check runs. To repeat such a failure, name its file.`,
      );
    else if (named !== undefined && named.saved === undefined)
      console.error(
        `Note: no failure is saved for ${options.replay}. Running ${named.check ? 'the check' : 'all checks'}.`,
      );
    const chosen =
      named?.check === undefined ? { replay: named?.saved } : { ids: [named.check], only: named.check };
    const single = named?.check ?? named?.saved?.check ?? namedCheck(lab, options.only);
    const showsPrints = single !== undefined || options.verbose === true;
    const startsWithPrints = showsPrints || (options.only !== undefined && !options.watch);
    const history = memory
      ? new LastChecks(
          '.lab',
          { id: lab.manifest.id, hash: lab.hash },
          folder,
          readStudentFiles(folder, lab).files,
        )
      : undefined;
    // With other runs than last time, a new failure need not come from the edit.
    const isPlain = memory && !options.deep && (named ?? own ?? options.seed) === undefined;
    const last = isPlain ? history : undefined;
    const judging = {
      ...options,
      editedSincePass: (id: string) => history?.editedSincePass(id),
      last,
      showsPrints,
      draw,
      ...inspect,
      replay: undefined,
      ...chosen,
      folder,
      memory,
      own,
    };
    const format = formatOf(options);
    const shrinksOnlyNext = format === undefined && memory && !options.verbose && !options.deep;
    const start = performance.now();
    let ms: number | undefined;
    const shown = {
      again,
      source: sourceOf(folder, lab),
      example: lab.manifest.example && commandLine(lab.manifest.id, '--example'),
      hasOtherRuns: options.deep === true || (options.seed ?? lab.manifest.seed) !== lab.manifest.seed,
      verbose: options.verbose || options.replay !== undefined,
      hasPages: memory && !options.open,
    };
    const result = await judgeSubmission(
      lab,
      course,
      { ...judging, ...round, shrinksOnlyNext },
      (progress) => {
        if (progress.type !== 'scored' || format !== undefined) return onProgress(progress);
        ms = performance.now() - start;
        onProgress(
          progress,
          startsWithPrints
            ? undefined
            : (terminal) => resultHead(progress.result, { ...shown, ms, terminal }),
        );
      },
    );
    if (last !== undefined && wasJudged(result)) last.save(result.checks);
    const passedBefore = last?.brokenByEdit(result.checks);
    if (format !== undefined)
      return { result, view: () => formatResult(result, format, formatContextOf(folder)) };
    const printing = options.verbose ? result.checks : startsWithPrints ? printingChecks(result, single) : [];
    return {
      result,
      view: (terminal, maxHeight, links) => {
        const text = resultText(withoutOutput(result, printing), {
          ...shown,
          passedBefore,
          ms,
          terminal,
          maxHeight,
          links,
        });
        const rows = (formatPrints(printing, terminal) + text).split('\n');
        return rows.slice(Math.max(0, rows.length - (maxHeight ?? rows.length))).join('\n');
      },
    };
  };
}

/** Reads the student's files, to show the code of failures. */
export function sourceOf(folder: string, lab: Lab): (path: string) => string | undefined {
  return (path) => {
    const original = readOriginals(lab.manifest).find((given) => given.path === path);
    if (original !== undefined) return original.text;
    const file = join(folder, path);
    return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
  };
}

/** The default inspector port if it is free, otherwise 0, so that Node picks a port and prints it. */
function debugPort(): Promise<number> {
  return new Promise((done) => {
    const server = createServer();
    server.once('error', () => done(0));
    server.listen(DEBUG_PORT, '127.0.0.1', () => server.close(() => done(DEBUG_PORT)));
  });
}

/** A command like the current one, without options for other seeds or single checks. */
export function commandFor(lab: Lab, options: CheckFlags, mode: string): string {
  const impl = options.solution
    ? ' --solution'
    : options.impl === undefined
      ? ''
      : ` --impl ${quote(options.impl)}`;
  const own =
    options.own === undefined
      ? ''
      : ` --own-${lab.manifest.builtOn?.lab}${options.own && ` ${quote(options.own)}`}`;
  return commandLine(lab.manifest.id, `${mode}${impl}${own}`, separator());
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

export async function openFailure(lab: Lab, result: Result): Promise<void> {
  const page = failurePage(lab, result);
  if (page !== undefined) await openPage(page);
  else console.error('There is no failing run to open.');
}
