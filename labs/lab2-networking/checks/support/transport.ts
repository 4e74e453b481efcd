import type { TcpProxy } from 'harness/author';
import type { Lab2Check, Lab2Process, ProcessState, TransportOptions } from '../interface.ts';
import { IN_PIECES } from './frames.ts';

interface RunningNode {
  readonly process: Lab2Process;
  readonly port: number;
}

/** Starts the transport of node `id` in its own process. `ports` are the ports of the other nodes, by id. */
export async function startNode(
  student: Lab2Check,
  id: number,
  ports: readonly number[],
  options: TransportOptions = {},
): Promise<RunningNode> {
  const process = await student.start<ProcessState>(`node ${id}`);
  const port = await process.run(
    async ({ lab, state, emit }, given) => {
      const members = new Map(
        given.ports.map((port, node) => [node, { host: '127.0.0.1', port: node === given.id ? 0 : port }]),
      );
      const transport = new lab.Transport(given.id, members, given.options);
      transport.onMessage((from, message) => emit({ from, message }));
      state.transport = transport;
      state.server = transport;
      state.pending = [];
      state.resolvedCount = 0;
      return transport.start();
    },
    { id, ports, options },
    'Transport.start did not resolve',
  );
  student.about('Transport.send');
  return { process, port };
}

export interface Group {
  readonly nodes: readonly Lab2Process[];
  /** The proxy for connections from one node to another. */
  link(from: number, to: number): TcpProxy;
}

/** Starts a transport for each of the nodes 0, 1, …, with a proxy for each direction between two of them. */
export async function startGroup(
  student: Lab2Check,
  size: number,
  options: TransportOptions = {},
): Promise<Group> {
  const ids = Array.from({ length: size }, (_, id) => id);
  const nodes: Lab2Process[] = [];
  const proxies = await Promise.all(
    ids.map((_from) =>
      Promise.all(ids.map((to) => student.tcpProxy(0, IN_PIECES, async () => nodes[to]?.drainInput()))),
    ),
  );
  const started = await Promise.all(
    proxies.map((own, id) =>
      startNode(
        student,
        id,
        own.map(({ port }) => port),
        options,
      ),
    ),
  );
  for (const [id, { process, port }] of started.entries()) {
    nodes.push(process);
    for (const own of proxies) {
      const proxy = own[id];
      if (proxy !== undefined) proxy.target = port;
    }
  }
  return {
    nodes,
    link: (from, to) => {
      const proxy = proxies[from]?.[to];
      if (proxy === undefined) throw new Error(`no link from ${from} to ${to}`);
      return proxy;
    },
  };
}

/** Sends messages one by one, and waits until all are accepted. */
export async function send(
  student: Lab2Check,
  from: Lab2Process,
  to: number,
  messages: readonly unknown[],
): Promise<void> {
  await from.run(
    async ({ state, copyForLab }, given) => {
      for (const message of given.messages) await state.transport.send(given.to, copyForLab(message));
    },
    { to, messages },
    `send to node ${to} did not resolve`,
  );
  student.tell(`${from.name} sends ${format(messages)} to node ${to}`);
}

/** Calls `send` for each message without waiting. */
export async function startSending(
  student: Lab2Check,
  from: Lab2Process,
  to: number,
  messages: readonly unknown[],
): Promise<void> {
  await callSend(from, to, messages);
  student.tell(`${from.name} sends ${format(messages)} to node ${to}, without waiting`);
}

async function callSend(from: Lab2Process, to: number, messages: readonly unknown[]): Promise<void> {
  await from.run(
    ({ state }, given) => {
      for (const message of given.messages) {
        const sent = state.transport.send(given.to, message).then(
          () => {
            state.resolvedCount++;
            return 'accepted';
          },
          (error) => String(error?.code),
        );
        state.pending.push(sent);
      }
    },
    { to, messages },
  );
}

/** Returns the outcomes of all sends from `startSending`: `accepted`, or the error code. */
export function outcomes(node: Lab2Process): Promise<unknown[]> {
  return node.run(({ state }) => Promise.all(state.pending), undefined, 'some sends did not settle');
}

/** Returns the next messages that a node receives, with their senders. */
export async function receive(node: Lab2Process, count: number): Promise<unknown[]> {
  const received: unknown[] = [];
  for (let i = 1; i <= count; i++) received.push(await node.next(`message ${i} of ${count} did not arrive`));
  return received;
}

/** Returns the next messages that a node receives, up to `last`. */
export async function receiveUntil(node: Lab2Process, last: string): Promise<unknown[]> {
  const received: unknown[] = [];
  while (received.at(-1) !== last) {
    received.push(Reflect.get(Object(await node.next(`the message ${last} did not arrive`)), 'message'));
  }
  return received;
}

/**
 * Breaks the connection from a node to node `to`, and refuses new ones until the node has tried to connect `failures` times. Returns
 * the messages that the node sends in the meantime. The first ones may be lost.
 */
export async function interrupt(
  student: Lab2Check,
  from: Lab2Process,
  to: number,
  { link, name, failures }: { readonly link: TcpProxy; readonly name: string; readonly failures: number },
): Promise<string[]> {
  link.isRefusing = true;
  link.reset();
  const messages = numbered(6, name);
  const attempts = link.connections + failures;
  // One by one: the node may notice the reset only after the first.
  for (const message of messages) await callSend(from, to, [message]);
  student.tell(`the connection to node ${to} breaks, and ${from.name} sends ${format(messages)}`);
  await link.connected(attempts, `${from.name} did not try to connect to node ${to} ${failures} times`);
  link.isRefusing = false;
  student.tell(`node ${to} accepts connections again`);
  return messages;
}

export function numbered(count: number, name = 'm'): string[] {
  return Array.from({ length: count }, (_, i) => `${name}${i}`);
}

function format(messages: readonly unknown[]): string {
  const [first] = messages;
  return messages.length === 1 ? JSON.stringify(first).slice(0, 60) : `${messages.length} messages`;
}
