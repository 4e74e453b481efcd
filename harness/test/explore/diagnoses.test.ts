import { describe, expect, it } from 'vitest';
import { canReach, explore } from '../../src/explore/explore.ts';
import type { Exploration } from '../../src/explore/stage.ts';
import { indications } from '../../src/explore/worlds/observer.ts';
import type { InspectableNode } from '../../src/explore/worlds/setup.ts';
import { counter, EndlessLoop } from '../../src/node/counter.ts';
import { EnvError } from '../../src/node/env-error.ts';
import { type Message, Node, type NodeId } from '../../src/node/node.ts';

const network = { kind: 'unordered', duplicates: false } as const;

/** Nodes 1, 2, … each send "go" to node 0. */
abstract class Receiver extends Node {
  override onStart() {
    if (this.env.id > 0) this.env.send(0, { type: 'go', letter: 'abcd'[this.env.id - 1]! });
  }
}

function exploreReceiver(make: Exploration['make'], more: Partial<Exploration> = {}) {
  return explore({ nodes: 3, make, network, ...more });
}

describe('a handler that fails', () => {
  it('is reported with the steps before it', () => {
    class Twice extends Receiver {
      received = 0;
      override onMessage() {
        if (++this.received === 2) this.env.send(9, { type: 'oops' });
      }
    }
    const { failure } = exploreReceiver((env) => new Twice(env));
    expect(failure).toMatchObject({ type: 'error', node: 0, event: { type: 'deliver', from: 2 } });
    expect(failure?.type === 'error' && failure.error).toBeInstanceOf(EnvError);
    expect(failure?.steps.map(({ event }) => event.type)).toEqual(['start', 'start', 'start', 'deliver']);
  });

  it('is reported without steps if it is the first one', () => {
    class Broken extends Node {
      override onStart() {
        throw new TypeError('broken');
      }
    }
    const result = exploreReceiver((env) => new Broken(env));
    expect(result).toMatchObject({
      verdict: 'fail',
      ended: 'failure',
      failure: { type: 'error', node: 0, event: { type: 'start' }, steps: [] },
    });
  });

  it('can be `inspect()`', () => {
    class FailsToInspect extends Receiver {
      received = 0;
      override onMessage() {
        this.received++;
      }
      inspect() {
        if (this.received === 2) throw new Error('no');
        return this.received;
      }
    }
    const invariants = [
      { name: 'calls inspect()', holds: (world: { view(node: NodeId): unknown }) => world.view(0) !== 9 },
    ];
    const { failure } = exploreReceiver((env) => new FailsToInspect(env), { invariants });
    expect(failure).toMatchObject({ type: 'error', node: 0, event: 'inspect' });
    expect(failure?.steps).toHaveLength(3 + 2);
  });
});

describe('the insertion order of a Map', () => {
  abstract class Voting extends Receiver {
    readonly votes = new Map<NodeId, string>();
    override onMessage(from: NodeId, { letter }: Message) {
      this.votes.set(from, String(letter));
      if (this.votes.size === 3) this.count();
    }
    abstract count(): void;
  }
  class Sum extends Voting {
    count() {
      let letters = '';
      for (const letter of [...this.votes.values()].sort()) letters += letter;
      this.env.emit({ type: 'votes', letters });
    }
  }
  class First extends Voting {
    count() {
      this.env.emit({ type: 'first', letter: [...this.votes.values()][0]! });
    }
  }
  class FirstStored extends Voting {
    first: string | undefined;
    count() {
      this.first = [...this.votes.values()][0]!;
      this.votes.clear();
    }
  }

  it('is ignored if no handler depends on it', () => {
    const result = exploreReceiver((env) => new Sum(env), { nodes: 4 });
    expect(result).toMatchObject({ order: 'sorted', worlds: 8 });
  });

  it.each([
    ['an effect', (env: Node['env']) => new First(env)],
    ['the next state', (env: Node['env']) => new FirstStored(env)],
  ])('distinguishes worlds if it matters for %s', (_, make) => {
    const result = exploreReceiver(make, { nodes: 4 });
    expect(result.order).toBe('kept');
    expect(result.notes).toEqual([
      'node 0: onMessage(3, go) depends on the insertion order of a Map, a Set or fields, ' +
        'so worlds that differ only in such an order count separately.',
    ]);
  });

  it('keeps all outcomes if it matters', () => {
    const firsts = new Set<unknown>();
    exploreReceiver((env) => new First(env), {
      nodes: 4,
      observers: [indications()],
      invariants: [
        {
          name: 'collects',
          holds: (world) => {
            for (const { indication } of world.observed('indications') as { indication: Message }[])
              firsts.add(indication.letter);
            return true;
          },
        },
      ],
    });
    expect([...firsts].sort()).toEqual(['a', 'b', 'c']);
  });

  it('is checked against earlier events when a new order appears', () => {
    class Poll {
      readonly votes = new Set<string>();
      result = '';
      vote(name: string) {
        this.votes.add(name);
      }
      withdraw(name: string) {
        this.votes.delete(name);
      }
      close() {
        this.result = [...this.votes].join();
        this.votes.clear();
      }
      inspect() {
        return this.result;
      }
    }
    const found = new Set<unknown>();
    const result = explore({
      nodes: 1,
      make: () => new Poll(),
      network,
      // The order b, a needs four events. By then, a poll with the order a, b has been closed.
      events: [
        { name: 'a', node: 0, times: 2, run: (node) => node.vote('a') },
        { name: 'b', node: 0, run: (node) => node.votes.has('a') && node.vote('b') },
        { name: 'withdraw a', node: 0, run: (node) => node.votes.has('b') && node.withdraw('a') },
        { name: 'close', node: 0, run: (node) => node.votes.size === 2 && node.close() },
      ],
      invariants: [{ name: 'collects', holds: (world) => found.add(world.view(0)) !== undefined }],
    });
    expect(result.order).toBe('kept');
    expect([...found]).toEqual(['', 'a,b', 'b,a']);
  });

  it('doesn’t hide a goal that needs a rare order', () => {
    class Poll {
      readonly votes = new Set<string>();
      result = '';
      close() {
        this.result = [...this.votes].join('') === 'dcba' ? 'rare' : 'usual';
      }
      inspect() {
        return this.result;
      }
    }
    const result = canReach(
      { name: 'rare', holds: (world) => world.view(0) === 'rare' },
      {
        nodes: 1,
        make: () => new Poll(),
        network,
        events: [
          ...['a', 'b', 'c', 'd'].map((name) => ({
            name,
            node: 0,
            run: (node: Poll) => node.votes.add(name),
          })),
          { name: 'close', node: 0, run: (node) => node.votes.size === 4 && node.close() },
        ],
      },
    );
    expect(result).toMatchObject({ verdict: 'pass', ended: 'goal' });
  });
});

describe('a handler that doesn’t return', () => {
  /** Nodes 1 to 4 tick 8 times and then send "done" to node 0, which loops at the last one. */
  class Ticking extends Node {
    ticks = 0;
    override onStart() {
      if (this.env.id > 0) this.env.setTimer('tick', 1);
    }
    override onTimer() {
      if (++this.ticks < 8) this.env.setTimer('tick', 1);
      else this.env.send(0, { type: 'done' });
    }
    override onMessage() {
      this.ticks++;
      if (this.ticks === 4) loop();
    }
  }

  it('is reported with the steps before it, even after thousands of worlds', () => {
    const result = explore({ nodes: 5, make: (env) => new Ticking(env), network });
    expect(result).toMatchObject({ verdict: 'fail', ended: 'failure' });
    expect(result.worlds).toBeGreaterThan(5_000);
    expect(result.failure).toMatchObject({
      type: 'error',
      error: expect.any(EndlessLoop),
      node: 0,
      event: { type: 'deliver', from: 4, message: { type: 'done' } },
    });
    expect(result.failure?.steps).toHaveLength(5 + 4 * 8 + 3);
  });

  it.each([
    ['onStart()', { type: 'start' }, { onStart: loop }],
    ['inspect()', 'inspect', { inspect: loop }],
  ])('can be %s', (_, event, handlers) => {
    class Stuck {}
    Object.assign(Stuck.prototype, handlers);
    const result = explore({
      nodes: 1,
      make: () => new Stuck() as InspectableNode,
      network,
      invariants: [{ name: 'calls inspect()', holds: (world) => world.view(0) !== 9 }],
    });
    expect(result).toMatchObject({
      verdict: 'fail',
      ended: 'failure',
      failure: { type: 'error', error: expect.any(EndlessLoop), node: 0, event },
    });
  });

  function loop(): boolean {
    for (;;) counter.call(0);
  }
});
