import type { NodeId } from '../node/node.ts';
import type { JsonValue } from '../sim/traces/trace.ts';

/** A request or an indication. */
export type TypedJson = { readonly type: string; readonly [field: string]: JsonValue };

/** A command that a user types for a running cluster. */
export type Command =
  | { readonly type: 'kill' | 'start'; readonly nodes: readonly NodeId[] }
  | { readonly type: 'request'; readonly nodes: readonly NodeId[]; readonly request: TypedJson }
  /** Waits until the last indication of this type has these fields at each of the nodes, or at one of them. */
  | {
      readonly type: 'until';
      readonly nodes: readonly NodeId[];
      readonly each: boolean;
      readonly indication: TypedJson;
    }
  | { readonly type: 'wait'; readonly ms: number }
  | { readonly type: 'help' | 'stop' };

/** Help for all commands. */
export const COMMANDS = `kill 2             kill -9 the process of node 2; also "kill all"
start 2            restart it with its synced storage; also "start all"
request 0 {…}      send a client's request to node 0: JSON with a "type"; also "request all {…}"
until 0 {…}        wait until the last indication of this "type" at node 0 has these fields; also "until all {…}" and
                   "until any {…}". Meanwhile, the last request is repeated, as clients do.
wait 500           wait 500 ms
stop               kill all nodes and exit`;

/** Thrown for an invalid command. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
}

/** Reads one line. Throws `CommandError`. */
export function parseCommand(line: string, nodes: readonly NodeId[]): Command | undefined {
  const text = line.trim();
  if (text === '' || text.startsWith('#')) return undefined;
  const [, word = '', rest = ''] = /^(\S+)\s*(.*)$/.exec(text) ?? [];
  switch (word) {
    case 'kill':
    case 'start':
      return { type: word, nodes: nodesOf(rest, nodes) };
    case 'request':
    case 'until': {
      const [, target = '', json = ''] = /^(\S+)\s*(.*)$/.exec(rest) ?? [];
      if (word === 'request') return { type: word, nodes: nodesOf(target, nodes), request: parseTyped(json) };
      const isAny = target === 'any';
      return {
        type: word,
        nodes: isAny ? nodes : nodesOf(target, nodes),
        each: !isAny,
        indication: parseTyped(json),
      };
    }
    case 'wait':
      if (!/^\d{1,6}$/.test(rest)) throw new CommandError(`\`wait\` requires a number of ms: "${rest}"`);
      return { type: 'wait', ms: Number(rest) };
    case 'stop':
    case 'help':
      return { type: word };
    default:
      throw new CommandError(
        `Unknown command "${word}". Use one of: kill, start, request, until, wait, stop, help`,
      );
  }
}

function nodesOf(text: string, nodes: readonly NodeId[]): readonly NodeId[] {
  return text === 'all' ? nodes : [nodeOf(text, nodes)];
}

function nodeOf(text: string, nodes: readonly NodeId[]): NodeId {
  const id = /^\d{1,6}$/.test(text) ? Number(text) : -1;
  if (nodes.includes(id)) return id;
  throw new CommandError(`Unknown node "${text}". The nodes are ${nodes.join(', ')}`);
}

function parseTyped(text: string): TypedJson {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new CommandError(`Invalid JSON: "${text}". Write for example {"type": "propose", "value": "a"}`);
  }
  if (typeof Reflect.get(Object(value), 'type') === 'string') return value as TypedJson;
  throw new CommandError('Requests and indications need a "type", such as {"type": "propose", "value": "a"}');
}
