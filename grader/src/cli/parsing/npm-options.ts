/**
 * Without `--`, which PowerShell may remove, npm keeps the options. `--check` and `--seed=5` arrive as `npm_config_…` variables.
 * `--seed 5` arrives as `npm_config_seed=true` and the argument `5`. The order of options is lost. npm mistakes `--only` and `--format`
 * for its own options: nothing remains of the first, and only the value of the second.
 */

import { QUOTED_SEPARATOR, quote } from '../../course/shell-text.ts';
import { UsageError } from '../../usage-error.ts';
import type { Command, Option } from './command.ts';

interface KeptOption {
  readonly key: string;
  readonly option: Option;
  readonly value: string;
}

/** Returns `args` with the options that npm kept, and prints them. Throws `UsageError` if that would be a guess. */
export function recoverOptions(commands: readonly Command[], args: readonly string[]): readonly string[] {
  const [name = '', ...words] = args;
  const command = commands.find((one) => one.name.split(' ')[0] === name);
  const hasOptions = words.some((word) => word.startsWith('--'));
  if (command === undefined || hasOptions || process.env.npm_lifecycle_event !== name) return args;
  const kept = readKeptOptions(command);
  if (kept.length === 0) return args;
  const start = `npm run ${name} ${QUOTED_SEPARATOR}`;
  const advice = `npm did not pass on your options. Write ${QUOTED_SEPARATOR} before them, with the quotes`;
  if (command.shouldRecoverOptions !== true)
    throw new UsageError(`${advice}, as in:\n  ${start} ${command.example}`);
  if (!isUnambiguous(kept, words)) {
    const known = kept.flatMap((one) => argumentsOf(one, [one.key.toUpperCase()]));
    const rest = words.length === 0 ? '' : `\nAdd these values, each after its option: ${words.join(', ')}`;
    throw new UsageError(`${advice}:\n  ${start} ${known.map(quote).join(' ')}${rest}`);
  }
  const recovered = kept.flatMap((one) => argumentsOf(one, words));
  console.error(`Running:  ${start} ${recovered.map(quote).join(' ')}`);
  console.error(`Without ${QUOTED_SEPARATOR} in quotes, npm drops --only and misspelled options.\n`);
  return [name, ...recovered];
}

function readKeptOptions(command: Command): readonly KeptOption[] {
  const { env } = process;
  // npm turns `--verbose` into its log level.
  const isVerbose = env.npm_config_loglevel === 'verbose' && env.npm_config_check === 'true';
  return Object.entries(command.options()).flatMap(([key, option]) => {
    const value = key === 'verbose' && isVerbose ? 'true' : env[`npm_config_${key.replaceAll('-', '_')}`];
    const isOff = option.type === 'boolean' && (value === '' || value === 'false');
    // `npm_config_only` can only be a setting of npm.
    return value === undefined || isOff || key === 'only' ? [] : [{ key, option, value }];
  });
}

function lacksValue({ option, value }: KeptOption): boolean {
  return option.type !== 'boolean' && value === 'true';
}

/** Whether all words belong to one known option. */
function isUnambiguous(kept: readonly KeptOption[], words: readonly string[]): boolean {
  if (words.length === 0) return true;
  const [first, second] = kept.filter(lacksValue);
  // After an option whose value is optional, the word could be that of `--format`.
  if (first === undefined || second !== undefined || first.option.mayBeEmpty === true) return false;
  return words.length === 1 || first.option.array === true;
}

function argumentsOf(kept: KeptOption, words: readonly string[]): readonly string[] {
  const name = `--${kept.key}`;
  if (lacksValue(kept)) return [name, ...words];
  // npm joins the values of a repeated option with an empty line.
  return kept.value.split('\n\n').flatMap((value) => (value === 'true' ? [name] : [name, value]));
}
