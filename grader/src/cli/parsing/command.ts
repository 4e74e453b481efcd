/** Declares commands and their options, and hands them to yargs. */

import type { ArgumentsCamelCase, Argv, InferredOptionTypes, Options } from 'yargs';
import { commandPrefix } from '../../course/command-line.ts';
import { UsageError } from '../../usage-error.ts';

/** Missing from the types of yargs. */
interface UsageConfiguration {
  usageConfiguration(configuration: { readonly 'hide-types': boolean }): Argv;
}

/** An option or argument of a command. */
export type Option = Options & {
  /** Text must not be empty by default. */
  readonly mayBeEmpty?: true;
  /** The option is only valid with one of these. Its description begins with them. */
  readonly needs?: readonly string[];
};

/** A command of `npm run`. `--help` prints everything except `run`. */
export interface Command<O extends Readonly<Record<string, Option>> = Readonly<Record<string, Option>>> {
  /** The name and arguments for yargs, such as `audit <lab>`. */
  readonly name: string;
  readonly purpose: string;
  /** Descriptions of special arguments. */
  readonly words?: Readonly<Record<string, string>>;
  /** What follows `npm run NAME --` in an example. */
  readonly example: string;
  /** Also run if npm kept the options. Some may be lost then, so commands that change grades or repositories must not set it. */
  readonly shouldRecoverOptions?: true;
  /** All options, and the arguments that `name` lists. */
  readonly options: () => O;
  /** The options that most users need, which the help lists first, in this order. By default, all. */
  readonly ordinary?: readonly string[];
  /** Why the command refuses some of its options with these arguments, by the option's name. Without arguments, the help leaves them out. */
  readonly refusals?: (args: Readonly<Record<string, unknown>>) => ReadonlyMap<string, string>;
  /** Returns the exit code. It is a method so that lists can hold commands with different options. */
  run(args: ArgumentsCamelCase<InferredOptionTypes<O>>): number | Promise<number>;
}

/** Infers the types of `run`'s arguments from the options. */
export function command<O extends Readonly<Record<string, Option>>>(declared: Command<O>): Command {
  return declared;
}

/** Adds commands to `parser`. `done` receives the exit code. */
export function addCommands(
  parser: Argv,
  commands: readonly Command[],
  done: (exitCode: number) => void,
): void {
  for (const one of commands) {
    const [name = '', ...positionals] = one.name.split(' ');
    const typed = commandPrefix(name);
    parser.command(
      // Arguments are optional for yargs, because it doesn't name a missing one.
      one.name.replace(/<(.+)>/, '[$1]'),
      false,
      (builder) => {
        const options = optionsOf(one, one.refusals?.({}));
        const required = options.filter(([key, { demandOption }]) => demandOption && !isPositional(one, key));
        const usage = [typed, ...positionals, ...required.map(([key]) => `--${key} …`), '[options]'];
        (builder as Argv & UsageConfiguration).usageConfiguration({ 'hide-types': true });
        builder.usage(`${usage.join(' ')}\n\n${one.purpose}`);
        builder.example(`${typed} ${one.example}`, '');
        if (one.words !== undefined) {
          const rows = Object.entries(one.words).map(([word, what]) => `  ${word}\t  ${what}`);
          builder.epilogue(`Commands:\n${rows.join('\n')}`);
        }
        for (const [key, declared] of options) {
          const { mayBeEmpty: _, needs: _needs, ...option } = declared;
          const described = { ...option, describe: describe(declared, options) };
          const argument = { ...described, demandOption: false } as Parameters<Argv['positional']>[1];
          if (isPositional(one, key)) builder.positional(key, argument);
          else builder.option(key, described);
        }
        if (one.ordinary !== undefined) {
          const { ordinary } = one;
          const others = options
            .map(([key]) => key)
            .filter((key) => !ordinary.includes(key) && !isPositional(one, key));
          builder.group([...ordinary], 'Options:').group([...others, 'help'], 'Other options:');
        }
        return builder;
      },
      async (args) => {
        const refusals = one.refusals?.(args);
        for (const [key, why] of refusals ?? [])
          if (isGiven(args[key])) throw new UsageError(`--${key} is not available. ${why}`);
        const options = optionsOf(one, refusals);
        for (const [key, option] of options) {
          if (option.demandOption === true && args[key] === undefined) {
            const choices = option.choices === undefined ? '' : `: ${option.choices.join(', ')}`;
            throw new UsageError(`The argument <${key}> is missing${choices}. See --help.`);
          }
          if (option.type === 'string' && option.array !== true && option.coerce === undefined)
            checkText(key, args[key], option.mayBeEmpty === true);
          checkNeeds(typed, key, needsOf(option, options), args);
        }
        done(await one.run(args));
      },
    );
  }
}

type Entries = readonly (readonly [name: string, option: Option])[];

/** A refused option is hidden but still parsed, so that the error can give the reason. */
function optionsOf({ options }: Command, refusals: ReadonlyMap<string, string> | undefined): Entries {
  return Object.entries(options()).map(([key, option]) => [
    key,
    refusals?.has(key) ? { ...option, hidden: true } : option,
  ]);
}

/** Without the hidden ones, which no text should recommend. */
function needsOf({ needs = [] }: Option, all: Entries): readonly string[] {
  return needs.filter((name) => !all.some(([key, { hidden }]) => key === name && hidden));
}

function isGiven(value: unknown): boolean {
  return value !== undefined && value !== false;
}

function isPositional({ name }: Command, key: string): boolean {
  return new RegExp(`[<[]${key}(\\.\\.)?[>\\]]`).test(name);
}

function describe(option: Option, all: Entries): string {
  const { describe: text = '', choices, default: value } = option;
  const needs = needsOf(option, all);
  const described = needs.length === 0 ? text : `With ${listOf(needs)}: ${text}`;
  const listed = choices === undefined ? described : `${described}: ${choices.join(', ')}`;
  return typeof value === 'string' ? `${listed} (default: ${value})` : listed;
}

/** yargs returns a list for an option that is given twice. */
function checkText(name: string, value: unknown, mayBeEmpty: boolean): void {
  if (value === undefined || (typeof value === 'string' && (value !== '' || mayBeEmpty))) return;
  throw new UsageError(
    value === '' ? `--${name} requires a value.` : `--${name} can be given only once, with one value.`,
  );
}

function checkNeeds(
  typed: string,
  key: string,
  needs: readonly string[],
  args: Readonly<Record<string, unknown>>,
): void {
  if (needs.length === 0 || !isGiven(args[key]) || needs.some((name) => isGiven(args[name]))) return;
  throw new UsageError(`--${key} requires ${listOf(needs)}:  ${typed} --${needs[0]} --${key}`);
}

function listOf(options: readonly string[]): string {
  return options.map((name) => `--${name}`).join(' or ');
}

/** An option that is off by default. */
export function flag(describe: string): { type: 'boolean'; default: boolean; describe: string } {
  return { type: 'boolean', default: false, describe };
}

/** A text option, such as a name or a path. */
export function text(describe: string): { type: 'string'; describe: string } {
  return { type: 'string', describe };
}

/** A flag that can have a value. Without one, it is ''. It takes `true` and `false` like any flag. */
export function flagOrText(name: string, describe: string) {
  const coerce = (value: unknown): string | undefined => {
    if (value === undefined || String(value) === 'false') return undefined;
    checkText(name, value, true);
    return value === 'true' ? '' : String(value);
  };
  return { type: 'string', describe, coerce, mayBeEmpty: true } as const;
}

/** An option for an integer of at least `min`. */
export function integer(name: string, min: number, describe: string) {
  const coerce = (value: unknown): number | undefined => {
    if (value === undefined) return undefined;
    const number = typeof value === 'string' && value !== '' ? Number(value) : Number.NaN;
    if (Number.isSafeInteger(number) && number >= min && number < 2 ** 31) return number;
    throw new UsageError(
      `--${name} requires a whole number from ${min} to 2147483647, not "${String(value)}".`,
    );
  };
  return { type: 'string', describe, coerce } as const;
}
