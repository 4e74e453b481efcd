/** `npm run grade` for submissions that are named on the command line. */

import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { hasSockets, type Lab } from '../../../course/catalogue.ts';
import { gradingLabs } from '../../../course/parse-labs.ts';
import type { Course } from '../../../course/policy/course.ts';
import { passTermsOf } from '../../../course/policy/pass-mark.ts';
import { searchFactorOf } from '../../../course/policy/search-factor.ts';
import { ProgressLine } from '../../../feedback/terminal/progress.ts';
import { resultText } from '../../../feedback/terminal/result-text.ts';
import { kindOf } from '../../../jail/kind.ts';
import { withSandbox } from '../../../jail/open.ts';
import { checkPermissions } from '../../../jail/permissions.ts';
import type { Sandbox } from '../../../jail/sandbox.ts';
import type { Result } from '../../../judging/result/schema.ts';
import { plainText } from '../../../plain-text.ts';
import type { Overlay } from '../../../submissions/overlay.ts';
import { readFolder } from '../../../submissions/read-folder.ts';
import { type ReadSubmission, readRepository } from '../../../submissions/read-repository.ts';
import { UnavailableSubmission, UnreadableSubmission, unreadable } from '../../../submissions/selection.ts';
import {
  drawSeeds,
  findIdentical,
  formatIdentical,
  needsSearch,
  privateFolderPath,
  requireOwnCourse,
} from '../../../term/gradebook/gradebook.ts';
import { gradeLab } from '../../../term/grading/grade.ts';
import type { Provenance, Terms } from '../../../term/grading/official-result.ts';
import { adoptChecksFor, askingAboutChecks, checksOf } from '../../../term/grading/replaced-checks.ts';
import { formatKept } from '../../../term/grading/replacement.ts';
import { ResultStore } from '../../../term/grading/result-store.ts';
import { describeChanges } from '../../../term/grading/score-changes.ts';
import { searchForHarm, UnfinishedSearch } from '../../../term/grading/search.ts';
import { toolHash } from '../../../term/grading/tool-hash.ts';
import { type Terminal, terminalOf } from '../../../terminal-text.ts';
import { UsageError } from '../../../usage-error.ts';
import { exitCode } from '../../student/lab.ts';
import { askInTerminal } from '../ask.ts';

export interface GradeOptions {
  readonly submissions: readonly string[];
  /** Such as `1,2`; by default, all labs of the submission that the course lists. */
  readonly labs?: string | undefined;
  readonly commit?: string | undefined;
  /** The folder to write results to. */
  readonly out?: string | undefined;
  readonly private?: string | undefined;
  readonly sandbox: 'bubblewrap' | 'none';
  readonly json: boolean;
}

/**
 * `npm run grade -- SUBMISSION…`: grades submissions in the jail, and prints or writes the results. Returns
 * the exit code.
 */
export async function gradeCommand(course: Course, options: GradeOptions): Promise<number> {
  return gradingLabs(course, options.labs, (labs) => gradeAll(course, labs, options));
}

async function gradeAll(course: Course, labs: readonly Lab[], options: GradeOptions): Promise<number> {
  if (labs.length === 0)
    throw new UsageError(
      'The course lists none of the labs in labs/. Add one to "labs" in course.json, or use --lab.',
    );
  for (const path of options.submissions) kindOf(path);
  if (options.sandbox !== 'none') checkPermissions(options.submissions);
  const store = options.out === undefined ? undefined : ResultStore.at(options.out);
  requireOwnCourse(privateFolderPath(options.private));
  if (store !== undefined)
    await askingAboutChecks(askInTerminal, () => adoptChecksFor(store, checksOf(labs)));
  const terminal = terminalOf(process.stdout);
  return withSandbox(
    options.sandbox,
    async (sandbox) => {
      const terms = termsOf(course, options, sandbox);
      const all: Result[] = [];
      let code = 0;
      const submitted: Parameters<typeof findIdentical>[0][number][] = [];
      const take = (path: string, result: Result, isAvailable: boolean) => {
        submitted.push({ lab: result.lab.id, owner: path, name: plainText(path), result });
        code = Math.max(code, exitCode(result));
        all.push(result);
        // Write each result at once, in case a later submission fails.
        const reason = isAvailable ? store?.write(result) : undefined;
        if (reason === undefined) return;
        console.error(plainText(`Needs attention: ${result.lab.id} ${path}  ${formatKept(reason)}`));
        code = 2;
      };
      for (const path of options.submissions) {
        try {
          await gradeOne(sandbox, path, labs, { ...options, course }, terms, terminal, (...graded) =>
            take(path, ...graded),
          );
        } catch (error) {
          // Invalid options affect all submissions; other errors affect only this one.
          if (error instanceof UsageError) throw error;
          const why = error instanceof Error ? error.message : String(error);
          console.error(`${plainText(path)} could not be graded: ${plainText(why)}`);
          code = 2;
        }
      }
      for (const one of findIdentical(submitted))
        console.error(`Needs attention: ${one.lab}, ${formatIdentical(one)}`);
      if (store !== undefined) for (const line of describeChanges(store)) console.error(line);
      if (options.json) process.stdout.write(`${JSON.stringify(all.length === 1 ? all[0] : all, null, 2)}\n`);
      return code;
    },
    labs.some(hasSockets),
  );
}

function termsOf(
  course: Course,
  options: GradeOptions,
  sandbox: Sandbox,
): (lab: Lab, all: readonly Lab[]) => Terms {
  const folder = privateFolderPath(options.private);
  const hash = toolHash();
  let seeds: Readonly<Record<string, readonly number[]>> | undefined;
  return (lab, all) => {
    if (existsSync(folder))
      seeds ??= drawSeeds(
        folder,
        all.map(({ manifest }) => manifest.id),
      );
    const secret = seeds?.[lab.manifest.id];
    return {
      sandbox: sandbox.kind,
      seeds: [lab.manifest.seed, ...(secret ?? [])],
      toolHash: hash,
      ...passTermsOf(course, lab.manifest.id),
      safetyLimit: course.safetyLimit,
      suggestEdits: course.suggestEdits,
      isSearched: true,
      unofficial: secret === undefined ? ['the private folder is missing, so there are no secret seeds'] : [],
    };
  };
}

async function gradeOne(
  sandbox: Sandbox,
  path: string,
  labs: readonly Lab[],
  options: GradeOptions & { readonly course: Course },
  terms: ReturnType<typeof termsOf>,
  terminal: Terminal,
  take: (result: Result, isAvailable: boolean) => void,
): Promise<void> {
  const provenance: Provenance = { owner: ownerOf(path), folder: path, timeSource: 'none' };
  let read: ReadSubmission;
  try {
    if (kindOf(path) === 'git') read = await readRepository(sandbox, path, options.commit ?? 'HEAD', labs);
    else if (options.commit === undefined) read = readFolder(path, labs);
    else throw new UsageError(`--commit requires a repository or a bundle, but ${path} is a plain folder.`);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const why = unreadable(error);
    read = { labs: new Map(labs.map((lab) => [lab.manifest.id, why])) };
  }
  // Without `--lab`, missing labs were not submitted.
  const there = labs.filter((lab) => !(read.labs.get(lab.manifest.id) instanceof UnreadableSubmission));
  const wanted = options.labs === undefined && there.length > 0 ? there : labs;
  for (const lab of wanted) {
    const overlay = read.labs.get(lab.manifest.id);
    if (overlay === undefined) continue;
    const at = read.commit === undefined ? '' : ` at ${read.commit.slice(0, 12)}`;
    const progress = options.json ? undefined : new ProgressLine(process.stdout, process.stderr, terminal);
    if (!options.json) process.stdout.write(`${terminal.colour.dim(plainText(path + at))}\n`);
    progress?.take({ type: 'planned', checks: lab.expected.length });
    const scored = await gradeLab(
      sandbox,
      lab,
      overlay,
      { ...provenance, commit: read.commit },
      terms(lab, labs),
      (run) => run(),
      {
        onOutcome: (outcome) => {
          const check = lab.expected.find(({ id }) => id === outcome.id);
          if (check !== undefined) progress?.take({ type: 'ended', check });
        },
      },
    );
    progress?.clear();
    const result =
      overlay instanceof UnreadableSubmission
        ? scored
        : await searched(sandbox, lab, overlay, scored, options);
    if (!options.json) process.stdout.write(`${resultText(result, { terminal, isReport: true })}\n\n`);
    take(result, !(overlay instanceof UnavailableSubmission));
  }
}

/** A search that doesn't finish leaves a note, and the points. */
async function searched(
  sandbox: Sandbox,
  lab: Lab,
  { files }: Overlay,
  result: Result,
  { course, json }: { readonly course: Course; readonly json: boolean },
): Promise<Result> {
  if (!needsSearch(result, course)) return result;
  const factor = searchFactorOf(course);
  if (!json) console.log(`It would pass: searching for safety violations with ${factor} times the runs`);
  return searchForHarm(sandbox, lab, files, result, factor, (run) => run()).catch((error: unknown) => {
    if (!(error instanceof UnfinishedSearch)) throw error;
    return { ...result, flags: [...result.flags, error.message] };
  });
}

/** Without a roster, the name of the folder or file identifies the owner. */
function ownerOf(path: string): string {
  const name = basename(resolve(path))
    .replace(/\.(git|bundle)$/, '')
    .replace(/[^A-Za-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 64);
  return name === '' ? 'submission' : name;
}
