import { closest, distance } from 'fastest-levenshtein';
import { COMMAND_GROUPS, ORDINARY_TERM } from '../../course/command-list.ts';
import { TOOL } from '../../course/tool.ts';
import { UsageError } from '../../usage-error.ts';

const INDENT = 14;

/** The answer to `ds-labs --version` or `ds-labs --help [--all]`. Undefined for other arguments. `only`: the commands to list, if not all. */
export function aboutTool(args: readonly string[], only?: readonly string[]): string | undefined {
  if (args[0] === '--version') return TOOL.version;
  const [word, other] = args.filter((one) => one !== '--all');
  if (other !== undefined || (word !== '--help' && word !== 'help')) return undefined;
  const purposes = new Map(Object.values(COMMAND_GROUPS).flatMap((commands) => Object.entries(commands)));
  const format = (title: string, names: readonly string[]): string =>
    [`${title}:`, ...names.map((name) => `  ${name.padEnd(INDENT)}${purposes.get(name)}`)].join('\n');
  if (only !== undefined) return format('Commands', only);
  const groups = Object.entries(COMMAND_GROUPS).map(([title, commands]) =>
    format(
      title,
      Object.keys(commands).filter((name) => !ORDINARY_TERM.includes(name)),
    ),
  );
  return [
    'ds-labs <command> [options]',
    format('An ordinary term', ORDINARY_TERM),
    ...(args.includes('--all')
      ? groups
      : ['--help --all also lists the other commands, such as those for students and for changing a lab.']),
    'Each command has --help. --version prints the version of the tool.',
  ].join('\n\n');
}

/** Throws `UsageError` with the nearest name, unless `word` is one of `names`, an option, or missing. */
export function requireCommand(word: string | undefined, names: readonly string[]): void {
  if (word === undefined || word.startsWith('-') || names.includes(word)) return;
  const nearest = closest(word, names);
  const advice =
    distance(word, nearest) <= Math.max(2, word.length / 2)
      ? `Did you mean ${nearest}?`
      : 'See --help --all.';
  throw new UsageError(`Unknown command: ${word}. ${advice}`);
}
