import wrapAnsi from 'wrap-ansi';
import { TOOL } from '../../course/tool.ts';
import type { Command } from './command.ts';

const INDENT = 16;
const WIDTH = 100;
/** Labs share a row, and the commands of `report` are only loaded when one of them runs. */
const LABS = {
  name: 'labN',
  purpose: 'Describes a lab of the course, such as lab3, or checks your code with --check.',
};
const REPORT = { name: 'report', purpose: 'Staff: shows, adjusts, releases and exports grades.' };

/** The answer to `ds-labs --version` or `ds-labs --help`. Undefined for other arguments. */
export function aboutTool(commands: readonly Command[], args: readonly string[]): string | undefined {
  if (args[0] === '--version') return TOOL.version;
  if (args.length !== 1 || (args[0] !== '--help' && args[0] !== 'help')) return undefined;
  const rows = [LABS, ...commands.filter(({ name }) => !/^lab\d/.test(name)), REPORT].map(
    ({ name, purpose }) => {
      const lines = wrapAnsi(purpose, WIDTH - INDENT).replaceAll('\n', `\n${' '.repeat(INDENT)}`);
      return `  ${name.split(' ')[0]}`.padEnd(INDENT) + lines;
    },
  );
  return `ds-labs <command> [options]\n\nCommands:\n${rows.join('\n')}\n\nEach command has --help. --version prints the version of the tool.`;
}
