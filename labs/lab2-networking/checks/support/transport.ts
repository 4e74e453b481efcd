import type { TcpPeer, TcpProxy } from 'harness/author';
import type { Lab2Check, Lab2Process, ProcessState, TransportOptions } from '../interface.ts';
import { attemptsEnded, recordAttempts } from './attempts.ts';
import { frame, IN_PIECES, nextFrame } from './frames.ts';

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

/** Connects to `node` as the member `from`, and waits for the welcome. */
export async function connectAs(student: Lab2Check, from: number, node: RunningNode): Promise<TcpPeer> {
  const peer = await student.connect(node.port);
  await peer.write(frame({ type: 'hello', from }));
  student.tell(`node ${from} connects to ${node.process.name}`);
  await nextFrame(peer, `${node.process.name} sent no welcome`);
  return peer;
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
  const started: RunningNode[] = [];
  // One by one, so that a transport that can't start always fails at node 0, and costs only one process.
  for (const [id, own] of proxies.entries()) {
    const ports = own.map(({ port }) => port);
    started.push(await startNode(student, id, ports, options));
  }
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
    `send() to node ${to} did not resolve`,
  );
  student.tell(`${from.name} sends ${format(messages)} to node ${to}`);
}

/** Calls `send` for each message without waiting. */
export async function startSending(
  student: Pick<Lab2Check, 'tell'>,
  from: Lab2Process,
  to: number,
  messages: readonly unknown[],
): Promise<void> {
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
  student.tell(`${from.name} sends ${format(messages)} to node ${to}, without waiting`);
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
  student: Pick<Lab2Check, 'tell'>,
  from: Lab2Process,
  to: number,
  { link, name, failures }: { readonly link: TcpProxy; readonly name: string; readonly failures: number },
): Promise<string[]> {
  const messages = numbered(6, name);
  await recordAttempts(from);
  await link.refuseDuring(async () => {
    student.tell(`the connection to node ${to} breaks, and node ${to} refuses new ones`);
    link.reset();
    await from.drainInput();
    await startSending(student, from, to, messages.slice(0, 3));
    await attemptsEnded(from, failures, `attempt ${failures} to connect to node ${to} was not made`);
    await startSending(student, from, to, messages.slice(3));
    await from.drainInput();
  });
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
