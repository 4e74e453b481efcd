import { distance } from 'fastest-levenshtein';
import type { NodeId } from '../node/node.ts';

/** Thrown for a command that is invalid or gives up. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
}

/** The name that `typed` probably is a misspelling or the beginning of. */
export function similarName(typed: string, names: readonly string[]): string | undefined {
  const word = typed.toLowerCase();
  const distanceTo = (name: string): number => distance(word, name.toLowerCase());
  return names
    .toSorted((a, b) => distanceTo(a) - distanceTo(b))
    .find(
      (name) => distanceTo(name) <= (word.length > 3 ? 2 : 1) || (word.length > 2 && name.startsWith(word)),
    );
}

/** The digits that were probably meant by `5o`, `$50` or `node2`. */
export function similarNumber(typed: string): string | undefined {
  if (/^\d[\do]*$/i.test(typed)) return typed.replace(/o/gi, '0');
  return /^\D*(\d+)\D*$/.exec(typed.replace(/[,_](?=\d{3})/g, ''))?.[1];
}

/** Reads the id of a node. `words` are what else may stand in its place. Throws `CommandError`. */
export function parseNode(text: string, nodes: readonly NodeId[], words: readonly string[] = []): NodeId {
  if (/^\d+$/.test(text) && nodes.includes(Number(text))) return Number(text);
  if (text === '')
    throw new CommandError(`The node is missing. Use one of: ${[...nodes, ...words].join(', ')}`);
  const meant = similarName(text, words) ?? nodes.find((id) => String(id) === similarNumber(text));
  const advice = meant === undefined ? `The nodes are ${nodes.join(', ')}` : `Did you mean ${meant}?`;
  throw new CommandError(`Unknown node "${text}". ${advice}`);
}
