/** What an assistant reads in the terminal. */

export interface Printed {
  /** The owners and labs. */
  readonly about: readonly string[];
  /** Without the owners and labs, which change when the finding is settled for one of them. */
  readonly text: string;
  readonly commands: readonly string[];
  /** One for each command. */
  readonly labels: readonly string[];
}

export function findingsIn(printed: string): Printed[] {
  const [, section = ''] = /— Needs attention\n(.*?)(?:\n\n|$)/s.exec(printed) ?? [];
  return section.split(/\n(?! )/).map((block) => {
    const remedies = [...block.matchAll(/^ {2}(.*):\n {4}(npm run .*)/gm)];
    return {
      about: block.split(': ')[0].split(', '),
      text: block.split('\n')[0].replace(/^.*?: /, ''),
      commands: remedies.map(([, , command]) => command),
      labels: remedies.map(([, label]) => label),
    };
  });
}

/** Whether a hold ends by itself, with an extension, a resit or the hold of an earlier lab. */
export const isWaiting = (reason: string): boolean => /runs until|late days depends on/.test(reason);

/** What is left is about the whole term. */
export const withoutFindings = (printed: string): string =>
  printed.replace(/— (Needs attention|Held back for now [^\n]*|Changes)\n.*?(\n\n|$)/gs, '');

/** The first date in a text, such as `Thu 6 February 23:59`. Without a time, it is the start of that day. */
export function timeIn(text: string): number {
  const [, day, time = '00:00'] = /\b[A-Z]\w\w (\d+ [A-Z]\w+)(?: 2020)?(?: (\d\d:\d\d))?/.exec(text) ?? [];
  if (day === undefined) throw new Error(`There is no date in: ${text}`);
  return Date.parse(`${day} 2020 ${time} +0100`);
}

/** The end of a command's output. Its commands are alternatives. */
export function nextIn(printed: string) {
  const [, text, lines] =
    /(?:^|\n)(Next.*(?:\n\S.*)*|All \d+ grades are final.*|The grade is final.*)((?:\n .*)*)\s*$/.exec(
      printed,
    ) ?? [];
  if (text === undefined) throw new Error(`The output ends without a next step:\n${printed}`);
  const commands: string[] = lines.match(/npm run .*/g) ?? [];
  return {
    // A terminal wraps long lines.
    text: text.replaceAll('\n', ' ') + lines,
    commands,
    isDone: !text.startsWith('Next'),
    isWaiting: text.startsWith('Next, '),
  };
}

/** Splits a command as a shell does, and leaves out `npm run` and `--`. */
export function wordsOf(command: string): string[] {
  return (command.match(/(?:'[^']*'|\\'|[^\s'\\])+/g) ?? [])
    .map((word) => word.replace(/'([^']*)'|\\(')/g, '$1$2'))
    .slice(2)
    .filter((word) => word !== '--');
}

export const optionIn = (args: readonly string[], name: string) =>
  args.includes(name) ? args[args.indexOf(name) + 1] : undefined;
