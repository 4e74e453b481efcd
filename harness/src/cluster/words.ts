import type { NodeId } from '../node/node.ts';
import type { ConsoleWord } from './lab-console.ts';
import { CommandError, parseNode, similarNumber } from './mistakes.ts';

const MAX_ARGUMENT_LENGTH = 100;

/** Reads what follows one of the lab's words. Throws `CommandError`. */
export function parseArguments(
  name: string,
  word: ConsoleWord,
  text: string,
  nodes: readonly NodeId[],
): string[] {
  const args = splitArguments(word, text);
  const kinds = Object.values(word.parameters);
  const problem = problemOf(word, args);
  if (problem === undefined) {
    if (kinds.at(-1) === 'nodes') for (const arg of args.slice(kinds.length - 1)) parseNode(arg, nodes);
    return args;
  }
  const repaired = args.map((arg, i) => (kinds[i] === 'number' ? (similarNumber(arg) ?? arg) : arg));
  const numbersLast = args.toSorted((a, b) => Number(isNumber(a)) - Number(isNumber(b)));
  const meant = [numbersLast, repaired].find((guess) => problemOf(word, guess) === undefined);
  const advice = meant ? `Did you mean: ${name} ${meant.join(' ')}` : `For example: ${name} ${word.example}`;
  throw new CommandError(`${problem}\n${advice}`);
}

export function splitArguments({ parameters }: ConsoleWord, text: string): string[] {
  const kinds = Object.values(parameters);
  const matches = [...text.matchAll(kinds.at(-1) === 'nodes' ? /[^\s,]+/g : /\S+/g)];
  const args = matches.map(([arg]) => arg);
  const last = matches[kinds.length - 1];
  if (kinds.at(-1) !== 'text' || last === undefined) return args;
  return [...args.slice(0, kinds.length - 1), text.slice(last.index)];
}

function problemOf({ parameters }: ConsoleWord, args: readonly string[]): string | undefined {
  const entries = Object.entries(parameters);
  const hasTooMany = args.length > entries.length && entries.at(-1)?.[1] !== 'nodes';
  if (hasTooMany || args.length < entries.length)
    return `This command takes ${Object.keys(parameters).join(' ').toUpperCase() || 'no arguments'}.`;
  for (const [i, [name, kind]] of entries.entries()) {
    const arg = args[i] ?? '';
    if (arg.length > MAX_ARGUMENT_LENGTH)
      return `The ${name} can have at most ${MAX_ARGUMENT_LENGTH} characters.`;
    if (kind !== 'number') continue;
    if (!isNumber(arg)) return `The ${name} must be a whole number above 0, not "${arg}".`;
    if (!Number.isSafeInteger(Number(arg))) return `The ${name} ${arg} is too large.`;
  }
  return undefined;
}

function isNumber(text: string): boolean {
  return /^\d+$/.test(text) && Number(text) > 0;
}
