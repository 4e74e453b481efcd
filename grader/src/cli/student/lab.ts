/** `npm run labN`: its options, and which code runs for each. */

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { courseRoot, dropSecretVariables } from 'harness/runtime';
import type { ArgumentsCamelCase, InferredOptionTypes } from 'yargs';
import * as z from 'zod';
import { builtPart } from '../../course/built-labs.ts';
import {
  hasSockets,
  type Lab,
  labNumbers,
  privateFolder,
  readLab,
  skeletonFolder,
} from '../../course/catalogue.ts';
import { readCourseHere } from '../../course/course-here.ts';
import { pointsProblem } from '../../course/points.ts';
import type { Course } from '../../course/policy/course.ts';
import { practiceLab } from '../../course/practice-lab.ts';
import { isLearnersLab, isSelfStudy, SELF_STUDY } from '../../course/self-study.ts';
import { quote } from '../../course/shell-text.ts';
import { FORMATS as RESULT_FORMATS } from '../../feedback/formats/index.ts';
import { formatRun, FORMATS as RUN_FORMATS } from '../../feedback/viewer/export/export.ts';
import { asFoundAgain } from '../../judging/remember/failures.ts';
import { haveChecksChanged, type SavedFailure } from '../../judging/result/failure-record.ts';
import { wasJudged } from '../../judging/result/final.ts';
import type { Result } from '../../judging/result/schema.ts';
import { terminalOf } from '../../terminal-text.ts';
import { UsageError } from '../../usage-error.ts';
import { type Command, command, flag, flagOrText, integer, text } from '../parsing/command.ts';
import { checkOf, checkOnce } from './check.ts';
import { commandFor, formatOf } from './check-flags.ts';
import { sourceOf } from './check-screen.ts';
import { describeLab } from './describe.ts';
import { showExample } from './example.ts';
import { findNamed } from './failure-names.ts';
import { guardSecrets } from './foreign-code.ts';
import { idleOptions, refusedOptions } from './lacking-options.ts';
import { isPracticeFolder } from './practice.ts';
import { atEachChange, watchChecks } from './watch.ts';

const CHECK = ['check'];
const CHECK_OR_REPLAY = ['check', 'replay'];
const CHECK_OR_EXPLORE = ['check', 'explore'];
const CHECK_OR_TEST = ['check', 'test'];
const OPTIONS = {
  example: flagOrText(
    'example',
    'Show a correct run, or what goes wrong without the requirement with this number',
  ),
  check: flag('Check your code and show your points'),
  watch: { ...flag('start again whenever a file changes'), needs: CHECK_OR_EXPLORE },
  only: {
    ...text('use only checks with a word that starts with this text, or a stage, such as stage2'),
    needs: [...CHECK_OR_EXPLORE, 'test'],
  },
  runs: {
    ...integer('runs', 1, 'also run the random checks with this many new seeds (no points)'),
    needs: CHECK,
  },
  verbose: { ...flag('show all checks, failures and prints'), needs: CHECK_OR_TEST },
  seed: {
    ...integer('seed', 0, 'use this seed for the random checks (not your score)'),
    needs: [...CHECK_OR_TEST, 'quiz'],
  },
  deep: {
    ...flag('search much longer for rare bugs, which can take minutes (not your score)'),
    needs: CHECK,
  },
  open: {
    ...flag('show the failure in your browser, or else a run that passes'),
    needs: [...CHECK_OR_REPLAY, 'test', 'cluster'],
  },
  debug: { ...flag('wait for a debugger (not your score)'), needs: CHECK_OR_REPLAY },
  json: { ...flag('print the score and all checks as JSON'), needs: CHECK_OR_REPLAY },
  format: {
    type: 'string',
    choices: RESULT_FORMATS,
    describe: 'print the score and all checks in one of these formats',
    needs: CHECK_OR_REPLAY,
  },
  replay: text('Repeat the failure of this check, or the wrong step of a requirement such as 5.4'),
  export: {
    type: 'string',
    choices: [...RUN_FORMATS, 'test'],
    describe: 'print the run in one of these formats',
    needs: ['replay'],
  },
  explore: flag('Step through a run in the browser'),
  from: { ...text('start at the end of a failure, named as for --replay'), needs: ['explore'] },
  cluster: flag('Run your nodes as real processes, which you can kill and restart'),
  nodes: { ...integer('nodes', 1, 'the number of nodes'), needs: ['cluster'] },
  load: { ...flag('measure your nodes under load'), needs: ['cluster'] },
  serve: { type: 'string', array: true, describe: 'Run one of your servers on a port, such as http 8080' },
  test: flag('Run your own tests (*.test.ts)'),
  quiz: flag('Practice: answer a question about your own code'),
  zip: flag('Write the file to submit, with exactly the files that are graded'),
  impl: text('Use the files in this folder instead of your folder in skeletons/'),
  solution: flag('Staff: use the reference solution'),
} as const;
/** Without a course, the help leaves out the options for staff and their platforms. */
const SELF_STUDY_OPTIONS = {
  ...OPTIONS,
  format: { ...OPTIONS.format, hidden: true },
  zip: { ...OPTIONS.zip, hidden: true },
  solution: { ...OPTIONS.solution, hidden: true },
} as const;
/** The options that say what the command does. Only one of them can be given. */
const MODES = ['example', 'check', 'replay', 'explore', 'cluster', 'serve', 'test', 'quiz', 'zip'] as const;
/** These options exclude `--open`, because they leave no page to open. */
const WITHOUT_PAGE = ['watch', 'debug', 'export'] as const;

type LabOptions = ArgumentsCamelCase<InferredOptionTypes<typeof OPTIONS>> & {
  /** The folder with the group's own version of the lab that this one builds on; '' is its folder in skeletons/. */
  readonly own: string | undefined;
};

export function labCommands(): Command[] {
  return labNumbers().map((number) => {
    let read: Lab | undefined;
    const labOf = (): Lab => (read ??= readLab(number));
    return command({
      name: `lab${number}`,
      purpose: 'Describes the lab. With options: checks your code, repeats a failure, or runs your nodes.',
      example: '--check --watch',
      shouldRecoverOptions: true,
      options: () => optionsOf(labOf()),
      ordinary: ['example', 'check', 'watch', 'only', 'open', 'replay', 'test', 'zip'],
      refusals: ({ impl }) => {
        const lab = labOf();
        const isPractice = typeof impl === 'string' && isPracticeFolder(resolve(impl), lab);
        // A practice node runs as a cluster in any lab, and `labCommand` says what else it can do.
        return isPractice ? new Map() : refusedOptions(lab);
      },
      run: (args) => {
        // Compiling a schema takes longer than parsing the few values of a check with it.
        z.config({ jitless: true });
        const lab = labOf();
        // Otherwise, broken labels would be reported only once a check fails.
        builtPart(lab.manifest.folder, 'labels');
        const own: unknown = { ...args }[`own-${lab.manifest.builtOn?.lab}`];
        return labCommand(lab, courseOf(args.impl), {
          ...args,
          own: typeof own === 'string' ? own : undefined,
        });
      },
    });
  });
}

function optionsOf(lab: Lab): typeof OPTIONS {
  const options: typeof OPTIONS = isSelfStudy(courseRoot()) ? SELF_STUDY_OPTIONS : OPTIONS;
  const idle = Object.fromEntries(idleOptions(lab).map((name) => [name, { ...options[name], hidden: true }]));
  const earlier = lab.manifest.builtOn?.lab;
  const own = {
    ...text(`use your own ${earlier}, from skeletons/ or from this folder`),
    mayBeEmpty: true as const,
    needs: CHECK_OR_REPLAY,
  };
  return { ...options, ...idle, ...(earlier !== undefined && { [`own-${earlier}`]: own }) };
}

function courseOf(impl: string | undefined): Course {
  return impl !== undefined && isLearnersLab(impl) ? SELF_STUDY : readCourseHere();
}

/** Returns the exit code. */
async function labCommand(named: Lab, course: Course, options: LabOptions): Promise<number> {
  const mode = modeOf(options);
  const folder = submissionFolder(named, options);
  const isPractice = options.impl !== undefined && isPracticeFolder(folder, named);
  if (isPractice && mode !== 'test' && mode !== 'cluster')
    throw new UsageError(`${options.impl} is for practice, so it runs only with --test or --cluster.`);
  const lab = isPractice ? practiceLab(named.manifest, named.hash) : named;
  // Tests, servers and labs with sockets are ordinary programs. All other code runs in the locked realm.
  const isUnlocked =
    mode === 'test' ||
    mode === 'serve' ||
    (hasSockets(lab) && mode !== undefined && mode !== 'example' && mode !== 'zip');
  // A debugger can't reach a process in the jail.
  const canJail = (mode === 'check' || mode === 'replay') && !options.debug;
  if (isUnlocked)
    await guardSecrets(named, [folder, ...(options.own ? [resolve(options.own)] : [])], canJail);
  dropSecretVariables();
  switch (mode) {
    case undefined:
      if (options.solution) throw new UsageError('--solution requires another option, such as --check.');
      console.log(describeLab(lab, course, terminalOf(process.stdout)));
      return 0;
    case 'example':
      return showExample(lab, options.example ?? '');
    case 'check': {
      const problem = pointsProblem(lab);
      if (problem !== undefined) console.error(`Warning: this lab can't be handed out or graded. ${problem}`);
      return runCheck(lab, course, folder, options);
    }
    case 'replay':
      return replay(lab, course, folder, options, options.replay ?? '');
    case 'explore':
      return explore(lab, course, folder, options);
    case 'cluster': {
      const checkCommand = commandFor(lab, options, isPractice ? '--test' : '--check');
      return (await import('./cluster.ts')).runAsCluster(lab, folder, options, checkCommand);
    }
    case 'serve':
      return (await import('./serve.ts')).serve(lab, folder, options.serve ?? []);
    case 'test': {
      const { runOwnTests } = await import('../../feedback/own-tests/run-tests.ts');
      const command = commandFor(lab, options, '--test');
      return runOwnTests(lab, course, { ...options, folder, command, source: sourceOf(folder, lab) });
    }
    case 'zip':
      return (await import('./zip.ts')).writeLabZip(lab, folder, commandFor(lab, options, '--check'));
    case 'quiz':
      return (await import('./quiz.ts')).quiz(lab, folder, options.seed);
  }
}

/** Throws `UsageError` if options exclude each other. */
function modeOf(options: LabOptions): (typeof MODES)[number] | undefined {
  const [mode, other] = MODES.filter((name) => options[name] !== undefined && options[name] !== false);
  if (other !== undefined) throw new UsageError(`--${mode} and --${other} exclude each other.`);
  const pageless = WITHOUT_PAGE.find((name) => options[name]);
  if (options.open && pageless) throw new UsageError(`--open and --${pageless} exclude each other.`);
  return mode;
}

async function runCheck(lab: Lab, course: Course, folder: string, options: LabOptions): Promise<number> {
  const check = checkOf(lab, course, folder, options);
  if (!options.watch) return exitCode(await checkOnce(check, options));
  if (formatOf(options) !== undefined || options.debug)
    return atEachChange(folder, () => checkOnce(check, options));
  return watchChecks(lab, course, { folder, deep: options.deep }, check);
}

async function replay(
  lab: Lab,
  course: Course,
  folder: string,
  options: LabOptions,
  name: string,
): Promise<number> {
  if (options.export === undefined) {
    await prepareReplay(lab, course, folder, options, name);
    return runCheck(lab, course, folder, options);
  }
  const saved = await requireShrunk(lab, course, folder, options, name);
  process.stdout.write(
    options.export === 'test'
      ? (await import('../../feedback/own-tests/export-test.ts')).exportTest(lab, saved)
      : formatRun(saved, options.export),
  );
  return 0;
}

async function explore(lab: Lab, course: Course, folder: string, options: LabOptions): Promise<number> {
  const { only, watch, from } = options;
  const { serveStepper } = await import('../../feedback/viewer/stepper/command.ts');
  return serveStepper(lab, {
    folder,
    isSolution: options.solution === true,
    only,
    watch,
    from: from === undefined ? undefined : await requireShrunk(lab, course, folder, options, from),
    again: (file) => `${commandFor(lab, options, '--explore')} --from ${quote(file)}`,
  });
}

function submissionFolder(lab: Lab, options: LabOptions): string {
  if (!options.solution) return options.impl === undefined ? skeletonFolder(lab) : resolve(options.impl);
  if (options.impl !== undefined) throw new UsageError('--solution and --impl exclude each other.');
  if (!existsSync(join(privateFolder(lab), 'solution')))
    throw new UsageError('--solution needs the solutions, which are not in this repository.');
  return join(privateFolder(lab), 'solution');
}

/** 0: passed, 1: not passed, 2: could not be graded. Without hidden checks, 0 means that all public checks passed. */
export function exitCode(result: Result): number {
  if (!wasJudged(result)) return 2;
  if (result.limit !== undefined) return 1;
  const complete = result.scope === 'all' && result.only === undefined;
  return (complete ? result.outlook === 'passed' : result.points === result.of && !result.provisional)
    ? 0
    : 1;
}

/**
 * Reads a failure by its name. If none is saved, the checks look for it first. A replay shrinks it if `--check` only listed it, and
 * finds it again if the checks have changed, because its values may then stand for another run.
 */
async function findShrunk(
  lab: Lab,
  course: Course,
  folder: string,
  options: LabOptions,
  name: string,
): Promise<SavedFailure | undefined> {
  const check = checkOf(lab, course, folder, { ...options, replay: name, only: undefined, debug: false });
  if (findNamed(lab, folder, name).saved === undefined) await check({}, () => {});
  const { saved, file } = findNamed(lab, folder, name);
  if (saved === undefined) return undefined;
  const usesValues = options.export === undefined || options.export === 'test';
  const isStale =
    usesValues && haveChecksChanged(saved, lab) && lab.expected.some(({ id }) => id === saved.check);
  if (!isStale && !saved.failure.run?.isUnshrunk) return saved;
  const { result } = await check({}, () => {});
  // A replay saves its failure under the check's name, which need not be the named file.
  return file === undefined ? findNamed(lab, folder, name).saved : asFoundAgain(saved, result);
}

async function requireShrunk(...args: Parameters<typeof findShrunk>): Promise<SavedFailure> {
  const saved = await findShrunk(...args);
  if (saved !== undefined) return saved;
  const [lab, , , options, name] = args;
  throw new UsageError(
    `Found no failing run for ${name}. See the result with:  ${commandFor(lab, options, '--check')}`,
  );
}

/** A check without a saved failure simply runs. A wrong step and a debugger need a run to repeat. */
async function prepareReplay(...args: Parameters<typeof findShrunk>): Promise<void> {
  const [lab, , folder, options, name] = args;
  const { saved, check } = findNamed(lab, folder, name);
  if (saved === undefined && check === undefined) await requireShrunk(...args);
  else if (options.debug) await findShrunk(...args);
}
