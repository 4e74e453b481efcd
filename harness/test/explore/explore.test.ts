import { describe, expect, it } from 'vitest';
import { canReach, explore, reach } from '../../src/explore/explore.ts';
import { indications } from '../../src/explore/worlds/observer.ts';
import { type Message, Node, type NodeId } from '../../src/node/node.ts';
import { type ClientHistory, history, paxosWithClients } from './paxos-clients.ts';
import { PingPong } from './ping-pong.ts';

const pingPong = {
  nodes: 2,
  make: (env) => new PingPong(env),
  network: { kind: 'unordered', duplicates: false },
} as const satisfies Partial<Parameters<typeof explore>[0]>;

const atMost = (max: number) => ({
  name: `counters are at most ${max}`,
  holds: (world: { view(node: NodeId): unknown }) =>
    Number(world.view(0)) <= max && Number(world.view(1)) <= max,
});

describe('a counterexample', () => {
  it('is a shortest path from the start, as plain data', () => {
    const result = explore({ ...pingPong, invariants: [atMost(1)] });
    expect([result.verdict, result.ended]).toEqual(['fail', 'violation']);
    const { failure } = result;
    expect(failure).toEqual(JSON.parse(JSON.stringify(failure)));
    for (const step of failure?.steps ?? []) expect(Reflect.deleteProperty(step, 'details')).toBe(true);
    expect(failure).toEqual({
      type: 'invariant',
      invariant: 'counters are at most 1',
      message: 'counters are at most 1 does not hold',
      steps: [
        {
          node: 0,
          event: { type: 'start', again: false },
          effects: [{ type: 'send', to: 1, message: { type: 'ping', value: 0 } }],
        },
        { node: 1, event: { type: 'start', again: false }, effects: [] },
        {
          node: 1,
          event: { type: 'deliver', from: 0, message: { type: 'ping', value: 0 } },
          effects: [{ type: 'send', to: 0, message: { type: 'pong', value: 0 } }],
        },
        {
          node: 0,
          event: { type: 'deliver', from: 1, message: { type: 'pong', value: 0 } },
          effects: [{ type: 'send', to: 1, message: { type: 'ping', value: 1 } }],
        },
        {
          node: 1,
          event: { type: 'deliver', from: 0, message: { type: 'ping', value: 1 } },
          effects: [{ type: 'send', to: 0, message: { type: 'pong', value: 1 } }],
        },
      ],
      views: [1, 2],
    });
  });

  it('can be the start itself', () => {
    const result = explore({ ...pingPong, invariants: [atMost(-1)] });
    expect([result.verdict, result.worlds, result.depth]).toEqual(['fail', 1, 0]);
    expect(result.failure?.steps.map(({ event }) => event.type)).toEqual(['start', 'start']);
  });

  it('has the message of the invariant', () => {
    const holds = (world: { view(node: NodeId): unknown }) => world.view(0) !== 1 || 'node 0 counted';
    const { failure } = explore({ ...pingPong, invariants: [{ name: 'no counting', holds }] });
    expect(failure).toMatchObject({ invariant: 'no counting', message: 'node 0 counted' });
  });

  it('can depend on indications', () => {
    class Decider extends Node {
      override onStart() {
        this.env.send(1 - this.env.id, { type: 'value', value: this.env.id });
      }
      override onMessage(_: NodeId, { value }: Message) {
        this.env.emit({ type: 'decide', value });
      }
    }
    const result = explore({
      nodes: 2,
      make: (env) => new Decider(env),
      network: { kind: 'unordered', duplicates: false },
      observers: [indications()],
      invariants: [
        {
          name: 'agreement',
          holds: (world) => {
            const decided = world.observed('indications') as { indication: Message }[];
            return new Set(decided.map(({ indication }) => indication.value)).size <= 1;
          },
        },
      ],
    });
    expect(result.verdict).toBe('fail');
    expect(result.failure?.steps.slice(2).map(({ effects }) => effects)).toEqual([
      [{ type: 'emit', indication: { type: 'decide', value: 0 } }],
      [{ type: 'emit', indication: { type: 'decide', value: 1 } }],
    ]);
  });
});

class Idle {}

describe('a search', () => {
  it('visits all reachable worlds', () => {
    const result = explore({ ...pingPong, within: atMost(5).holds, invariants: [atMost(5)] });
    expect(result).toMatchObject({
      verdict: 'pass',
      ended: 'exhausted',
      worlds: 11,
      transitions: 10,
      depth: 10,
    });
    expect(result.summary).toBe('no violation in the 11 reachable worlds');
    expect(result.notes).toEqual([]);
  });

  it('passes if there is no violation within its bound', () => {
    const result = explore({ ...pingPong, invariants: [atMost(50)], bound: { depth: 14 } });
    expect(result).toMatchObject({ verdict: 'pass', ended: 'bound', worlds: 15, depth: 14 });
    expect(result.summary).toContain('no violation in the 15 worlds within 14 steps');
  });

  it('says how far it got at its limit, and names fields that grow', () => {
    const result = explore({ ...pingPong, limit: { worlds: 100 } });
    expect(result).toMatchObject({ verdict: 'pass', ended: 'limit', worlds: 100 });
    expect(result.summary).toContain(
      'no violation in the first 100 worlds (all within 98 steps, and some beyond), or in the 81 worlds of 300 random walks',
    );
    expect(result.notes).toEqual([
      'Node 0 may grow without bound: node.counter goes from 0 to 49 on a path of 99 steps.',
      'Node 1 may grow without bound: node.counter goes from 0 to 50 on a path of 99 steps.',
    ]);
  });

  it('warns about unused events and suspiciously few worlds', () => {
    const result = explore({
      nodes: 2,
      make: () => new Idle(),
      network: { kind: 'unordered', duplicates: true },
      events: [{ name: 'propose', node: 1, run: () => {} }],
    });
    expect([result.verdict, result.worlds]).toEqual(['pass', 1]);
    expect(result.notes).toEqual([
      'Event "propose" of node 1 never changed anything.',
      'Only 1 world can be reached. Check that everything that should happen can happen.',
    ]);
  });

  it('fails with fewer than `minWorlds` worlds', () => {
    const result = explore({ ...pingPong, within: atMost(5).holds, minWorlds: 12 });
    expect(result.verdict).toBe('fail');
    expect(result.failure).toMatchObject({ type: 'too-few', start: { views: [0, 0] } });
    expect(result.failure?.steps).toHaveLength(2 + 10);
    expect(explore({ ...pingPong, within: atMost(5).holds, minWorlds: 11 }).verdict).toBe('pass');
  });

  it('lets random walks decide if it stops before `minWorlds`', () => {
    const limited = { ...pingPong, within: atMost(5).holds, limit: { worlds: 5 } };
    expect(explore({ ...limited, minWorlds: 11 }).verdict).toBe('pass');
    expect(explore({ ...limited, minWorlds: 12 }).failure?.type).toBe('too-few');
  });

  it('finds a violation beyond its limit with random walks', () => {
    const result = explore({ ...pingPong, invariants: [atMost(10)], limit: { worlds: 5 } });
    expect([result.verdict, result.failure?.steps.length]).toEqual(['fail', 2 + 21]);
  });
});

describe('single-decree Paxos with two clients', () => {
  const paxos = {
    nodes: 5,
    make: paxosWithClients,
    network: { kind: 'unordered', duplicates: false },
    observers: [history(2)],
  } as const;

  it('returns the same value to all clients', () => {
    const values = (histories: readonly ClientHistory[]) =>
      histories.flatMap(({ completed }) => completed.flatMap(({ result }) => result ?? []));
    const result = explore({
      ...paxos,
      invariants: [
        {
          name: 'one value',
          holds: (world) => new Set(values(world.observed('history') as ClientHistory[])).size <= 1,
        },
      ],
    });
    expect(result).toMatchObject({ verdict: 'pass', worlds: 16_668, ended: 'exhausted', order: 'sorted' });
  });

  it('needs 8 deliveries until a getOk is in flight', () => {
    const goal = {
      name: 'a getOk is in flight',
      holds: (world: { inFlight(): readonly { message: Message }[] }) =>
        world.inFlight().some(({ message }) => message.type === 'getOk'),
    };
    const result = canReach(goal, paxos);
    expect([result.verdict, result.ended]).toEqual(['pass', 'goal']);
    expect(result.path?.filter(({ event }) => event.type === 'deliver')).toHaveLength(8);
    expect(canReach(goal, { ...paxos, bound: { depth: 7 } })).toMatchObject({
      verdict: 'inconclusive',
      ended: 'bound',
    });
  });
});

describe('a path to a goal', () => {
  const both = (value: number) => ({
    name: `both count ${value}`,
    holds: (world: { view(node: NodeId): unknown }) => world.view(0) === value && world.view(1) === value,
  });

  it('fails if there is none, with the start and the longest path', () => {
    const result = canReach(both(6), { ...pingPong, within: atMost(5).holds });
    expect([result.verdict, result.ended]).toEqual(['fail', 'exhausted']);
    expect(result.failure).toMatchObject({
      type: 'unreached',
      goal: 'both count 6',
      start: { views: [0, 0], inFlight: [{ from: 0, to: 1, message: { type: 'ping', value: 0 } }] },
    });
    expect(result.failure?.steps).toHaveLength(2 + 10);
  });

  it('passes the goals of all previous stages', () => {
    const result = reach(both(2), pingPong)
      .reach(both(3), {})
      .explore({ invariants: [atMost(3)] });
    expect(result.verdict).toBe('fail');
    expect(result.failure?.steps).toHaveLength(2 + 7);
    expect(result.worlds).toBe(5 + 3 + 2);
  });

  it('uses only the links of the stage', () => {
    const result = reach(both(1), pingPong).explore({ links: (from) => from !== 0 });
    expect([result.verdict, result.worlds]).toEqual(['pass', 3 + 1]);
  });

  it('fails if a previous stage doesn’t reach its goal', () => {
    const result = reach(both(9), { ...pingPong, within: atMost(5).holds }).explore({ invariants: [] });
    expect([result.verdict, result.failure?.type]).toEqual(['fail', 'unreached']);
  });
});

describe('other search orders', () => {
  it('find a violation depth-first', () => {
    const result = explore({ ...pingPong, search: 'depth-first', invariants: [atMost(40)] });
    expect([result.verdict, result.failure?.steps.length]).toEqual(['fail', 2 + 81]);
  });

  it('find the same violation with the same random walks', () => {
    const walk = () =>
      explore({ ...pingPong, search: { walks: 3, length: 200, seed: 7 }, invariants: [atMost(40)] });
    expect([walk().verdict, walk().failure?.steps.length]).toEqual(['fail', 2 + 81]);
    expect(walk().failure).toEqual(walk().failure);
  });

  it('depend on the seed of the walks', () => {
    const worlds = (seed: number) =>
      explore({
        nodes: 5,
        make: paxosWithClients,
        network: { kind: 'unordered', duplicates: false },
        search: { walks: 20, length: 40, seed },
      }).worlds;
    expect([worlds(1), worlds(1), worlds(2)]).toEqual([131, 131, 154]);
  });

  it('walk on toward `minWorlds` while they still find new worlds', () => {
    const search = { walks: 20, length: 40, seed: 1 };
    const result = explore({ ...pingPong, nodes: 5, make: paxosWithClients, search, minWorlds: 132 });
    expect(result).toMatchObject({ verdict: 'pass', summary: expect.stringContaining('40 random walks') });
  });

  it('count the worlds of random walks', () => {
    const result = explore({
      ...pingPong,
      search: { walks: 3, length: 20, seed: 7 },
      invariants: [atMost(40)],
    });
    expect(result).toMatchObject({ verdict: 'pass', ended: 'walked', worlds: 21, transitions: 60 });
    expect(result.summary).toContain(
      'no violation in the 21 worlds of 3 random walks with at most 20 steps (seed 7)',
    );
  });
});

it('says that the clock stood still only if a node read it', () => {
  class Watch extends Node {
    override onStart() {
      this.env.emit({ type: 'started', at: this.env.now() });
    }
  }
  const make = (env) => new Watch(env);
  const { summary } = explore({ nodes: 1, make, network: { kind: 'ordered', loses: false } });
  expect(summary).toMatch(/; now\(\) always returned 0$/);
});
