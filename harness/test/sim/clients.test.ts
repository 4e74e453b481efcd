import { describe, expect, it } from 'vitest';
import type { Message } from '../../src/node/node.ts';
import { type Answer, Clients, type ClientsOptions } from '../../src/sim/clients.ts';
import type { Conditions } from '../../src/sim/network/network.ts';
import { type Script, simulate, startAll, TEN_MS } from './scripted-node.ts';

/** Replies to each request with its own id, unless the request says otherwise. */
const server: Script = (env) => ({
  onRequest(_client, { id, seq, input }) {
    if (input === 'ignore') return;
    if (input === 'node 1 only' && env.id !== 1) env.emit({ type: 'redirect', id, seq, node: 1 });
    else if (input === 'no leader') env.emit({ type: 'redirect', id, seq, node: -1 });
    else if (input === 'reject') env.emit({ type: 'rejected', id, seq });
    else env.emit({ type: 'reply', id, seq, by: env.id });
  },
});

const protocol: Omit<ClientsOptions<string, number>, 'operations'> = {
  request: (input, id, seq) => ({ type: 'request', input, id, seq }),
  answer({ type, id, seq, by, node }: Message): Answer<number> | undefined {
    const request = { clientId: Number(id), clientSeq: Number(seq) };
    if (type === 'reply') return { ...request, kind: 'done', output: Number(by) };
    if (type === 'rejected') return { ...request, kind: 'failed' };
    return type === 'redirect' ? { ...request, kind: 'elsewhere', node: Number(node) } : undefined;
  },
  retryAfter: 100,
  pause: 0,
};

interface Setup extends Partial<ClientsOptions<string, number>> {
  readonly nodes?: number;
  readonly script?: Script;
  readonly conditions?: Conditions;
}

/** Runs one client for each list of operations, until `time`. */
function runClients(
  operations: readonly (readonly string[])[],
  time: number,
  setup: Setup = {},
): Clients<string, number> {
  const { nodes = 2, script = server, conditions = TEN_MS, ...options } = setup;
  const run = startAll(simulate(nodes, script, { conditions }));
  const clients = new Clients(run, 1, { ...protocol, ...options, operations });
  run.runUntil(time);
  return clients;
}

const pending = (client: number, seq: number, input: string, call: number) => ({
  id: `${client}/${seq}`,
  client,
  input,
  call,
});
const completed = (
  client: number,
  seq: number,
  input: string,
  call: number,
  end: number,
  output: number,
) => ({
  ...pending(client, seq, input, call),
  return: end,
  output,
});

describe('clients', () => {
  it('retry after each time of a range, and not in step', () => {
    const times: number[][] = [[], []];
    const script: Script = (env) => ({ onRequest: (client) => void times[client - 100]?.push(env.now()) });
    runClients([['x'], ['y']], 2000, { script, retryAfter: { min: 50, max: 52 } });
    for (const own of times)
      expect(new Set(own.slice(1).map((time, i) => time - (own[i] ?? 0)))).toEqual(new Set([50, 51, 52]));
    expect(times[0]).not.toEqual(times[1]);
  });

  it('record each request with its reply and both times', () => {
    const clients = runClients([['x', 'y'], ['z']], 200);
    expect(clients.history).toEqual([
      completed(100, 1, 'x', 0, 20, 0),
      completed(100, 2, 'y', 20, 40, 0),
      completed(101, 1, 'z', 0, 20, 1),
    ]);
    expect(clients.answered).toBe(3);
    expect(clients.finished).toBe(true);
  });

  it('follow redirects', () => {
    expect(runClients([['node 1 only', 'x']], 200).history).toEqual([
      completed(100, 1, 'node 1 only', 0, 50, 1),
      completed(100, 2, 'x', 50, 70, 1),
    ]);
  });

  it('retry at the next node after a timeout', () => {
    const onlyNode1Replies: Script = (env) => ({
      onRequest: (_client, { id, seq }) => env.id === 1 && env.emit({ type: 'reply', id, seq, by: 1 }),
    });
    expect(runClients([['x']], 300, { script: onlyNode1Replies }).history).toEqual([
      completed(100, 1, 'x', 0, 120, 1),
    ]);
  });

  it('are not finished while a request has no reply', () => {
    const clients = runClients([['no leader']], 250);
    expect(clients.history).toEqual([pending(100, 1, 'no leader', 0)]);
    expect(clients.finished).toContain('client 100 sent request 1');
  });

  it('try another node if two nodes redirect to each other', () => {
    const script: Script = (env) => ({
      onRequest(_client, { id, seq }) {
        if (env.id === 2) env.emit({ type: 'reply', id, seq, by: 2 });
        else env.emit({ type: 'redirect', id, seq, node: 1 - env.id });
      },
    });
    const { history } = runClients([['x']], 1000, { nodes: 3, script });
    expect(history.map(({ output }) => output)).toEqual([2]);
  });

  it('give up a request after `giveUpAfter`, and continue', () => {
    const clients = runClients([['ignore', 'x']], 500, { giveUpAfter: 250 });
    expect(clients.history).toEqual([pending(100, 1, 'ignore', 0), completed(100, 2, 'x', 250, 270, 0)]);
    expect(clients.finished).toBe(true);
  });

  it('do not record rejected requests', () => {
    expect(runClients([['reject', 'x']], 200).history).toEqual([completed(100, 2, 'x', 20, 40, 0)]);
  });

  it('ignore replies to other requests', () => {
    const confused: Script = (env) => ({
      onRequest(_client, { id, seq }) {
        env.emit({ type: 'reply', id, seq: Number(seq) - 1, by: 7 });
        env.emit({ type: 'reply', id: Number(id) + 1, seq, by: 8 });
        if (seq === 1) env.emit({ type: 'reply', id, seq, by: 9 });
      },
    });
    expect(runClients([['x', 'y']], 90, { script: confused }).history).toEqual([
      completed(100, 1, 'x', 0, 20, 9),
      pending(100, 2, 'y', 20),
    ]);
  });

  it('use the network, which can lose and duplicate their requests', () => {
    const received: number[] = [];
    const script: Script = (env) => ({
      onRequest(_client, { id, seq }) {
        received.push(Number(seq));
        env.emit({ type: 'reply', id, seq, by: env.id });
      },
    });
    const { history } = runClients([['x', 'y']], 500, {
      script,
      conditions: { ...TEN_MS, duplication: 1000 },
    });
    expect(received).toEqual([1, 1, 2, 2]);
    expect(history.map(({ return: end }) => end)).toEqual([20, 40]);

    received.length = 0;
    const lossy = runClients([['x']], 500, { script, conditions: { ...TEN_MS, loss: 1000 } });
    expect(received).toEqual([]);
    expect(lossy.history).toEqual([pending(100, 1, 'x', 0)]);
  });

  it('behave identically with the same seed', () => {
    const conditions = { ...TEN_MS, delay: { min: 1, max: 90, shape: 'even' }, loss: 300 } as const;
    const operations = [
      ['x', 'y', 'z'],
      ['x', 'y'],
    ];
    const history = () => runClients(operations, 2000, { pause: 50, conditions }).history;
    expect(history()).toEqual(history());
    expect(history()).toHaveLength(5);
  });
});
