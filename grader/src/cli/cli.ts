/** All `npm run` commands, called by bin/run.mjs. Exit codes: 0, 1, and 2 for errors that the user can fix. */

import { ignoreClosedOutput } from 'harness/files';
import { courseRoot, enterCourse, findCourse, hasCourse, toolRoot } from 'harness/runtime';
import yargs from 'yargs';
import { requireNamedTool } from '../authoring/course/installed-tool.ts';
import { missingPackage } from '../course/broken-installation.ts';
import { ORDINARY_TERM, STAFF_SCRIPTS } from '../course/command-list.ts';
import { isSelfStudy, SELF_STUDY_COMMANDS } from '../course/self-study.ts';
import { exitIfOutOfDescriptors, systemFault } from '../files/system-fault.ts';
import { plainText } from '../plain-text.ts';
import { UsageError } from '../usage-error.ts';
import { GENERAL_COMMANDS } from './commands.ts';
import { aboutTool, requireCommand } from './parsing/about.ts';
import { addCommands, type Command } from './parsing/command.ts';
import { recoverOptions } from './parsing/npm-options.ts';
import { withPlainOutput } from './staff/plain-output.ts';
import { labCommands } from './student/lab.ts';

/** Parses `args` and runs the command. `change` can replace the commands, for tests. Returns the exit code. */
export async function execute(
  given: readonly string[],
  change: (one: Command) => Command = (one) => one,
): Promise<number> {
  let exitCode = 0;
  const done = (code: number) => {
    exitCode = code;
  };
  // pnpm passes on the separator that npm removes.
  const args = given[1] === '--' ? given.toSpliced(1, 1) : given;
  const isAlone = hasCourse() && isSelfStudy(courseRoot());
  const answer = aboutTool(args, isAlone ? ['labN', ...SELF_STUDY_COMMANDS] : undefined);
  if (answer !== undefined) {
    console.log(answer);
    return 0;
  }
  const [name = ''] = args;
  const commands = [...(hasCourse() ? labCommands() : []), ...GENERAL_COMMANDS];
  const names = isAlone
    ? [...labCommands().map(nameOf), ...SELF_STUDY_COMMANDS]
    : [...new Set([...commands.map(nameOf), ...STAFF_SCRIPTS])];
  requireCommand(args[0], names);
  if (STAFF_SCRIPTS.includes(name) && hasCourse() && !args.includes('--help')) requireNamedTool(courseRoot());
  // Students don't wait for the code of these.
  if (STAFF_SCRIPTS.includes(name) && !commands.some((one) => nameOf(one) === name)) {
    const { TERM_COMMANDS } = await import('./staff/term/report.ts');
    commands.push(...TERM_COMMANDS);
  }
  const parser = yargs([...recoverOptions(commands, args)])
    .parserConfiguration({
      'duplicate-arguments-array': true,
      'parse-numbers': false,
    })
    .version(false)
    .updateStrings({ 'Positionals:': 'Arguments:', 'Examples:': 'Example:' })
    .help('help', 'Show this help')
    .exitProcess(false)
    .strict()
    .fail((message, error) => {
      if (error !== undefined && error.name !== 'YError') throw error;
      throw new UsageError(error === undefined ? `${message}. See --help.` : error.message);
    })
    .demandCommand(1, `Choose a command, such as ${(isAlone ? names : ORDINARY_TERM).join(', ')}`);
  addCommands(parser, commands.map(withNextStep).map(withPlatformRules).map(withEscapes).map(change), done);
  // yargs formats the help of every command that runs. Wrapping its lines would delay each check.
  if (!args.includes('--help')) parser.wrap(null);
  await parser.parseAsync();
  return exitCode;
}

/** The commands about a term that print text for staff, and don't compute all grades themselves. */
const WITH_NEXT_STEP =
  'repositories collect release publish complete slip confirm enter adjust resit approve oral similarity upgrade'.split(
    ' ',
  );

function withNextStep(one: Command): Command {
  if (!WITH_NEXT_STEP.includes(nameOf(one))) return one;
  const run: Command['run'] = async (args) => {
    const exitCode = await one.run(args);
    const [folder, by] = [args.private, args.by].map((value) =>
      typeof value === 'string' ? value : undefined,
    );
    const hasPreparedExams = nameOf(one) === 'oral' && args.what === undefined && args.out === undefined;
    const { printNextStep, HOLD_EXAMS } = await import('./staff/term/status.ts');
    printNextStep({ private: folder, by }, hasPreparedExams ? HOLD_EXAMS : undefined);
    return exitCode;
  };
  return { ...one, run };
}

function withPlatformRules(one: Command): Command {
  const run: Command['run'] = async (args) => {
    if ('private' in one.options() || nameOf(one) === 'demo')
      (await import('../platforms/rules.ts')).addPlatformRules();
    return one.run(args);
  };
  return { ...one, run };
}

/** The commands that take a private folder print what others have written. */
function withEscapes(one: Command): Command {
  const run: Command['run'] = (args) =>
    'private' in one.options() ? withPlainOutput(() => one.run(args)) : one.run(args);
  return { ...one, run };
}

function nameOf({ name }: Command): string {
  return name.replace(/ .*/, '');
}

/** Runs a command and prints any error. Returns the exit code. */
export function runCli(args: readonly string[]): Promise<number> {
  return printingErrors(() => execute(args));
}

/** Runs the build task or F5 for the open file. A failed check exits with 0, because the editor would print its own error below the report. */
export function runForEditor(action: 'check' | 'debug', file: string): Promise<number> {
  return printingErrors(async () => {
    const { checkLabOf, debugLabOf } = await import('./student/editor.ts');
    await (action === 'debug' ? debugLabOf : checkLabOf)(file);
    return 0;
  });
}

async function printingErrors(run: () => Promise<number>): Promise<number> {
  ignoreClosedOutput();
  process
    .off('uncaughtExceptionMonitor', exitIfOutOfDescriptors)
    .on('uncaughtExceptionMonitor', exitIfOutOfDescriptors);
  try {
    return await run();
  } catch (error) {
    // If a program could not be started, this error is only a consequence, and the cause follows in the next tick.
    await new Promise((resolve) => process.nextTick(resolve));
    const fault = systemFault(error) ?? missingPackage(error);
    if (error instanceof UsageError) console.error(plainText(error.message));
    else if (fault !== undefined) console.error(plainText(fault));
    else {
      const stack = error instanceof Error ? (error.stack ?? error.message) : String(error);
      console.error(
        `Internal error. This is not caused by your code; please report it:\n${plainText(stack)}`,
      );
    }
    return 2;
  }
}

/** `ds-labs`: like `runCli`, for the course that the working directory is part of. */
export async function runInWorkingDirectory(args: readonly string[]): Promise<number> {
  // Like `learn`, a site needs no course. It then has the labs of the tool.
  const isSite = args[0] === 'handout' && args.some((arg) => /^--site(=|$)/.test(arg));
  enterCourse(findCourse(process.cwd()) ?? (isSite ? toolRoot() : undefined));
  if (hasCourse() || !needsCourse(args)) return runCli(args);
  console.error(
    `No course found: neither ${process.cwd()} nor a folder above it has labs/course.json.\nChange to the folder of your course, or create one: npx ds-labs init my-course`,
  );
  return 2;
}

function needsCourse(args: readonly string[]): boolean {
  const [name = 'help'] = args;
  if (['init', 'learn', 'help'].includes(name) || args.includes('--version')) return false;
  // The options of a lab depend on its manifest.
  return !args.includes('--help') || /^lab\d/.test(name);
}
