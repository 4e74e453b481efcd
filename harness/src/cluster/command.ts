import type { NodeId } from '../node/node.ts';
import type { ConsoleWord, LabConsole, TypedJson } from './lab-console.ts';
import { CommandError, parseNode, similarName } from './mistakes.ts';
import { parseIndication, parseRequest } from './typed-json.ts';
import { parseArguments } from './words.ts';

/** A command that a user types for a running cluster. */
export type Command =
  | { readonly type: 'kill' | 'start'; readonly nodes: readonly NodeId[] }
  | { readonly type: 'word'; readonly word: ConsoleWord; readonly args: readonly string[] }
  | { readonly type: 'request'; readonly nodes: readonly NodeId[]; readonly request: TypedJson }
  /** Waits until the last indication of this type has these fields at each of the nodes, or at one of them. */
  | {
      readonly type: 'until';
      readonly nodes: readonly NodeId[];
      readonly each: boolean;
      readonly indication: TypedJson;
    }
  | { readonly type: 'wait'; readonly ms: number }
  | { readonly type: 'kill-leader' | 'status' | 'help' | 'stop' };

const NAMES = ['status', 'kill', 'start', 'request', 'until', 'wait', 'stop', 'help'];
/** What other consoles call these commands. */
const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['exit', 'stop'],
  ['quit', 'stop'],
  ['restart', 'start'],
  ['crash', 'kill'],
]);

/** Help for the commands that all labs have. */
export const COMMANDS = formatHelp({});

export function formatHelp({ words = {}, leaderOf }: LabConsole): string {
  const rows: (readonly [string, string])[] = [
    ...Object.entries(words).map(([name, { example, help }]) => [`${name} ${example}`, help] as const),
    ['status', 'show the state of each node'],
    ['kill 2', `kill -9 node 2; also ${leaderOf ? '"kill leader" and ' : ''}"kill all"`],
    ['start 2', 'restart it with its synced storage; also "start all"'],
    ['request 0 {…}', 'send JSON to node 0 or "all", and show all indications'],
    ['until 0 {…}', 'wait for this indication at node 0, "all" or "any"'],
    ['wait 500', 'wait 500 ms'],
    ['stop', 'kill all nodes, draw the run and exit'],
  ];
  const width = Math.max(...rows.map(([usage]) => usage.length));
  return rows.map(([usage, help]) => `${usage.padEnd(width)}  ${help}`).join('\n');
}

/** Reads one line. Throws `CommandError`. */
export function parseCommand(
  line: string,
  nodes: readonly NodeId[],
  lab: LabConsole = {},
  warn: (text: string) => void = () => {},
): Command | undefined {
  // A line that is copied from a handout may have its prompt.
  const text = line.replace(/^\s*>/, '').trim();
  if (text === '' || text.startsWith('#')) return undefined;
  const [, name = '', rest = ''] = /^(\S+)\s*(.*)$/.exec(text) ?? [];
  const [, target = '', json = ''] = /^([^\s{]*)\s*(.*)$/.exec(rest) ?? [];
  const nodesOf = (typed: string): readonly NodeId[] =>
    typed === 'all' ? nodes : [parseNode(typed, nodes, targetsOf(name, lab))];
  switch (name) {
    case 'kill':
      if (rest === 'leader' && lab.leaderOf !== undefined) return { type: 'kill-leader' };
      return { type: name, nodes: nodesOf(rest) };
    case 'start':
      return { type: name, nodes: nodesOf(rest) };
    case 'request':
      return { type: name, nodes: nodesOf(target), request: parseRequest(json, lab, warn) };
    case 'until': {
      const each = target !== 'any';
      return {
        type: name,
        nodes: each ? nodesOf(target) : nodes,
        each,
        indication: parseIndication(json, lab, warn),
      };
    }
    case 'wait':
      if (!/^\d{1,6}$/.test(rest)) throw new CommandError(`\`wait\` requires a number of ms: "${rest}"`);
      return { type: 'wait', ms: Number(rest) };
    case 'status':
    case 'stop':
    case 'help':
      return { type: name };
    default: {
      const word = wordOf(name, lab);
      if (word === undefined) throw unknownCommand(name, rest, lab);
      return { type: 'word', word, args: parseArguments(name, word, rest, nodes) };
    }
  }
}

/** The completions of a line's last word, and that word. `history` has the earlier lines, whose names are offered again. */
export function complete(
  line: string,
  nodes: readonly NodeId[],
  lab: LabConsole,
  history: readonly string[],
): [string[], string] {
  const typed = line.trimStart().split(/\s+/);
  const last = typed.pop() ?? '';
  const [name, ...args] = typed;
  const kindsOf = (command = '') => Object.values(wordOf(command, lab)?.parameters ?? {});
  const choices = (): readonly (string | NodeId)[] => {
    if (name === undefined) return namesOf(lab);
    const targets = targetsOf(name, lab);
    if (targets.length > 0) return args.length === 0 ? [...nodes, ...targets] : [];
    if (kindsOf(name)[args.length] !== 'name') return kindsOf(name).at(-1) === 'nodes' ? nodes : [];
    return history.flatMap((earlier) => {
      const [command, ...used] = earlier.trim().split(/\s+/);
      return used.filter((_, i) => kindsOf(command)[i] === 'name');
    });
  };
  return [[...new Set(choices())].map((choice) => `${choice} `).filter((one) => one.startsWith(last)), last];
}

function namesOf({ words = {} }: LabConsole): string[] {
  return [...Object.keys(words), ...NAMES];
}

function wordOf(name: string, { words = {} }: LabConsole): ConsoleWord | undefined {
  return Object.hasOwn(words, name) ? words[name] : undefined;
}

/** The words that a command takes in the place of a node. */
function targetsOf(name: string, { leaderOf }: LabConsole): readonly string[] {
  if (name === 'until') return ['all', 'any'];
  if (name === 'kill' && leaderOf !== undefined) return ['leader', 'all'];
  return ['kill', 'start', 'request'].includes(name) ? ['all'] : [];
}

function unknownCommand(name: string, rest: string, lab: LabConsole): CommandError {
  const [, letters = '', digits = ''] = /^(.*?)(\d*)$/.exec(name) ?? [];
  const meant = SYNONYMS.get(letters) ?? similarName(letters, namesOf(lab));
  const advice =
    meant === undefined
      ? 'Type help for a list.'
      : `Did you mean: ${[meant, digits, rest].filter(Boolean).join(' ')}`;
  return new CommandError(`Unknown command "${name}". ${advice}`);
}
