import type { NodeId } from '../node/node.ts';
import type { ConsoleWord, LabConsole, TypedJson } from './lab-console.ts';
import { CommandError, parseNode, similarName } from './mistakes.ts';
import { parseIndication, parseRequest } from './typed-json.ts';
import { parseArguments } from './words.ts';

/** The leader is looked up when the command runs. */
export type Targets = readonly NodeId[] | 'leader';

/** A command that a user types for a running cluster. */
export type Command =
  | { readonly type: 'kill' | 'start' | 'partition' | 'pause' | 'resume'; readonly nodes: Targets }
  | {
      readonly type: 'word';
      readonly word: ConsoleWord;
      readonly args: readonly string[];
      readonly at?: Targets;
    }
  | { readonly type: 'request'; readonly nodes: readonly NodeId[]; readonly request: TypedJson }
  /** Waits until the last indication of this type has these fields at each of the nodes, or at one of them. */
  | {
      readonly type: 'until';
      readonly nodes: readonly NodeId[];
      readonly each: boolean;
      readonly indication: TypedJson;
    }
  | { readonly type: 'wait'; readonly ms: number }
  | { readonly type: 'heal' | 'status' | 'help' | 'stop' };

const NAMES = [
  'status',
  'kill',
  'start',
  'partition',
  'heal',
  'pause',
  'resume',
  'at',
  'request',
  'until',
  'wait',
  'stop',
  'help',
];
/** What other consoles call these commands. */
const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['exit', 'stop'],
  ['quit', 'stop'],
  ['restart', 'start'],
  ['crash', 'kill'],
]);

export function formatHelp({ words = {}, leaderOf }: LabConsole): string {
  const [name, word] = Object.entries(words)[0] ?? [];
  const rows: (readonly [string, string])[] = [
    ...Object.entries(words).map(([name, { example, help }]) => [`${name} ${example}`, help] as const),
    ...(word ? [[`at 2 ${name} ${word.example}`, 'send a request to node 2 only'] as const] : []),
    ['status', 'show the state of each node'],
    ['kill 2', `kill -9 node 2; also ${leaderOf ? '"kill leader" and ' : ''}"kill all"`],
    ['start 2', 'restart it with its synced storage; also "start all"'],
    ['partition 0 1', `cut these off from the rest${leaderOf ? '; also "partition leader"' : ''}`],
    ['heal', 'end the partition'],
    ['pause 2', `hold its messages and timers${leaderOf ? '; also "pause leader"' : ''}`],
    ['resume 2', 'let it continue; also "resume all"'],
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
  const [name, rest] = firstWord(text);
  const [, target = '', json = ''] = /^([^\s{]*)\s*(.*)$/.exec(rest) ?? [];
  const nodesOf = (typed: string): readonly NodeId[] =>
    typed === 'all' ? nodes : [parseNode(typed, nodes, targetsOf(name, lab))];
  switch (name) {
    case 'kill':
    case 'start':
      return { type: name, nodes: parseTargets(name, rest, nodes, lab) };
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
    default:
      // A lab may have had a word such as `pause` before the console did.
      return parseWord(text, nodes, lab) ?? parseFaultCommand(name, rest, nodes, lab);
  }
}

function parseFaultCommand(name: string, rest: string, nodes: readonly NodeId[], lab: LabConsole): Command {
  switch (name) {
    case 'partition':
    case 'pause':
    case 'resume':
      return { type: name, nodes: parseTargets(name, rest, nodes, lab) };
    case 'heal':
      if (rest === '' || rest === 'all') return { type: name };
      throw new CommandError('`heal` takes no node: it ends the whole partition.');
    case 'at':
      return parseAt(rest, nodes, lab);
    default:
      throw unknownCommand(name, rest, lab);
  }
}

function parseAt(text: string, nodes: readonly NodeId[], lab: LabConsole): Command {
  const names = Object.keys(lab.words ?? {});
  if (names.length === 0) throw new CommandError('This lab has no commands that `at` could send.');
  const [target, request] = firstWord(text);
  const at = parseTargets('at', target, nodes, lab);
  const command = parseWord(request, nodes, lab);
  if (command === undefined || (at !== 'leader' && at.length > 1))
    throw new CommandError(`\`at\` requires one node, and then one of: ${names.join(', ')}`);
  return { ...command, at };
}

function parseWord(
  text: string,
  nodes: readonly NodeId[],
  lab: LabConsole,
): Extract<Command, { type: 'word' }> | undefined {
  const [name, rest] = firstWord(text);
  const word = wordOf(name, lab);
  return word && { type: 'word', word, args: parseArguments(name, word, rest, nodes) };
}

/** Reads the ids of some nodes, or a word that the command `name` takes in their place. */
function parseTargets(name: string, text: string, nodes: readonly NodeId[], lab: LabConsole): Targets {
  const words = targetsOf(name, lab);
  if (words.includes(text)) return text === 'leader' ? text : nodes;
  const typed = /^\d+([\s,]+\d+)*$/.test(text) ? text.split(/[\s,]+/) : [text];
  if (words.length > 0 && /\b(leader|all)\b/.test(text))
    throw new CommandError(`\`${name}\` takes either the ids of nodes, or only "${words.join('" or "')}".`);
  const ids = typed.map((one) => parseNode(one, nodes, words));
  return nodes.filter((id) => ids.includes(id));
}

function firstWord(text: string): [word: string, rest: string] {
  const [, word = '', rest = ''] = /^(\S+)\s*(.*)$/.exec(text) ?? [];
  return [word, rest];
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
  const isAfterAt = typed[0] === 'at' && typed.length > 1;
  const [name, ...args] = typed.slice(isAfterAt ? 2 : 0);
  const kindsOf = (command = '') => Object.values(wordOf(command, lab)?.parameters ?? {});
  const choices = (): readonly (string | NodeId)[] => {
    if (name === undefined) return isAfterAt ? Object.keys(lab.words ?? {}) : namesOf(lab);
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
  const takesLeader = leaderOf !== undefined && ['kill', 'partition', 'pause', 'at'].includes(name);
  const takesAll = ['kill', 'start', 'pause', 'resume', 'request'].includes(name);
  return [...(takesLeader ? ['leader'] : []), ...(takesAll ? ['all'] : [])];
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
