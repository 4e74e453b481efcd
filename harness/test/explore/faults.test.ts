import { describe, expect, it } from 'vitest';
import { canReach, explore } from '../../src/explore/explore.ts';
import type { Exploration } from '../../src/explore/stage.ts';
import { nextTimers } from '../../src/explore/worlds/node-state.ts';
import { indications, observer } from '../../src/explore/worlds/observer.ts';
import type { Event } from '../../src/explore/worlds/step.ts';
import { type Message, Node, type NodeId } from '../../src/node/node.ts';
import { Letters, possibleLogs, unordered } from './possible-logs.ts';

const named = ({ event }: { event: Event }) =>
  event.type === 'timer' || event.type === 'scenario' ? [event.name] : [];

describe('timers', () => {
  class Timers extends Node {
    fired = '';
    override onStart() {
      this.env.setTimer('long', 200);
      this.env.setTimer('short', 100);
      this.env.setTimer('longer', 300);
    }
    override onTimer(name: string) {
      this.fired += ` ${name}`;
    }
  }

  it('fire in every order that their delays allow', () => {
    // `long` can fire first, because `short` may have been set much later.
    expect(possibleLogs({ nodes: 1, make: (env) => new Timers(env) }, named)).toEqual([
      '',
      'long',
      'long short',
      'long short longer',
      'short',
      'short long',
      'short long longer',
    ]);
  });

  it('wait for earlier ones with the same or a shorter delay', () => {
    const timers = [
      { name: 'a', ms: 5 },
      { name: 'b', ms: 5 },
      { name: 'c', ms: 3 },
      { name: 'd', ms: 4 },
    ];
    expect(nextTimers(timers).map(({ name }) => name)).toEqual(['a', 'c']);
  });

  it('fire at most `timers` times', () => {
    class Ticking extends Node {
      ticks = 0;
      override onStart() {
        this.env.setTimer('tick', 10);
      }
      override onTimer() {
        this.ticks++;
        this.env.setTimer('tick', 10);
      }
    }
    const result = explore({ nodes: 2, make: (env) => new Ticking(env), network: unordered, timers: 3 });
    expect([result.worlds, result.ended]).toEqual([1 + 2 + 3 + 4, 'exhausted']);
  });

  it('can be canceled and set again', () => {
    class Canceller extends Timers {
      override onTimer(name: string) {
        super.onTimer(name);
        if (name === 'short') {
          this.env.cancelTimer('long');
          this.env.setTimer('longer', 1);
        }
      }
    }
    const logs = possibleLogs({ nodes: 1, make: (env) => new Canceller(env) }, named);
    expect(logs).toEqual(['', 'long', 'long short', 'long short longer', 'short', 'short longer']);
  });
});

describe('the scenario', () => {
  class Counter extends Node {
    log = '';
    trust(leader: NodeId) {
      this.log += leader;
    }
    override onRequest(client: NodeId, { value }: Message) {
      this.env.emit({ type: 'reply', client, value });
    }
  }

  it('has events that happen at any time, up to `times` times', () => {
    const setup = {
      nodes: 1,
      make: (env) => new Counter(env),
      network: unordered,
      events: [
        { name: 'trust(1)', node: 0, times: 2, run: (node) => node.trust(1) },
        { name: 'trust(2)', node: 0, run: (node) => node.trust(2) },
      ],
    } satisfies Exploration<Counter>;
    expect(possibleLogs(setup as unknown as Exploration, named)).toEqual([
      '',
      'trust(1)',
      'trust(1) trust(1)',
      'trust(1) trust(1) trust(2)',
      'trust(1) trust(2)',
      'trust(1) trust(2) trust(1)',
      'trust(2)',
      'trust(2) trust(1)',
      'trust(2) trust(1) trust(1)',
    ]);
  });

  it('has client requests', () => {
    const result = explore({
      nodes: 1,
      make: (env) => new Counter(env),
      network: unordered,
      events: [{ node: 0, client: 7, request: { type: 'put', value: 3 } }],
      observers: [indications()],
      invariants: [
        { name: 'silence', holds: (world) => (world.observed('indications') as unknown[]).length === 0 },
      ],
    });
    expect(result.failure?.steps.at(-1)).toMatchObject({
      node: 0,
      event: { type: 'request', client: 7, request: { type: 'put', value: 3 } },
      effects: [{ type: 'emit', indication: { type: 'reply', client: 7, value: 3 } }],
    });
  });
});

describe('crashes', () => {
  /** Node 1 stores the value that node 0 sends, and replies. `syncs` says whether it syncs before or after the reply. */
  class Keeper extends Node {
    value: unknown;
    constructor(
      env: Node['env'],
      readonly syncs: 'before' | 'after' | 'never',
    ) {
      super(env);
    }
    override onStart() {
      this.value = this.env.storage.get('value');
      if (this.env.id === 0) this.env.send(1, { type: 'keep', value: 5 });
    }
    override onMessage(from: NodeId, { type, value }: Message) {
      if (type !== 'keep') {
        this.value = 'kept';
        return;
      }
      this.value = value;
      this.env.storage.put('value', value);
      if (this.syncs === 'before') this.env.storage.sync();
      this.env.send(from, { type: 'kept' });
      if (this.syncs === 'after') this.env.storage.sync();
    }
    inspect() {
      return this.value;
    }
  }

  const durability = {
    name: 'acknowledged values are durable',
    holds: (world: { view(node: NodeId): unknown; isUp(node: NodeId): boolean }) =>
      world.view(0) !== 'kept' || !world.isUp(1) || world.view(1) === 5,
  };
  const exploreCrashes = (syncs: 'before' | 'after' | 'never', max = 1) =>
    explore({
      nodes: 2,
      make: (env) => new Keeper(env, syncs),
      network: unordered,
      crashes: { max, nodes: [1] },
      invariants: [durability],
    });

  it('lose unsynced writes', () => {
    expect(exploreCrashes('never')).toMatchObject({ verdict: 'fail' });
    expect(exploreCrashes('before')).toMatchObject({ verdict: 'pass', ended: 'exhausted' });
  });

  it('can happen between two effects of a handler', () => {
    const { failure, verdict } = exploreCrashes('after');
    expect(verdict).toBe('fail');
    const steps = failure?.steps.slice(2) ?? [];
    expect(steps.map(({ node, event }) => [node, event.type])).toEqual([
      [1, 'deliver'],
      [0, 'deliver'],
      [1, 'start'],
    ]);
    expect(steps[0]).toMatchObject({
      node: 1,
      event: { type: 'deliver', from: 0, message: { type: 'keep', value: 5 } },
      effects: [
        { type: 'put', key: 'value', value: 5 },
        { type: 'send', to: 0, message: { type: 'kept' } },
      ],
      undone: [{ type: 'sync' }],
    });
  });

  it('happen at most `max` times', () => {
    expect(exploreCrashes('after', 0)).toMatchObject({ verdict: 'pass', worlds: 3 });
    const crashes = possibleLogs(
      {
        nodes: 2,
        make: (env) => new Keeper(env, 'before'),
        crashes: { max: 2, nodes: [1] },
        within: (world) => world.view(1) === undefined,
      },
      ({ event }) => (event.type === 'crash' || (event.type === 'start' && event.again) ? [event.type] : []),
    );
    expect(crashes).toEqual(['', 'crash', 'crash start', 'crash start crash', 'crash start crash start']);
  });

  it('stop a node for good if there are no restarts', () => {
    class Busy extends Keeper {
      override onStart() {
        super.onStart();
        this.env.setTimer('tick', 1);
      }
    }
    const result = explore({
      nodes: 2,
      make: (env) => new Busy(env, 'before'),
      network: { kind: 'unordered', duplicates: true },
      crashes: { max: 1, nodes: [1], restarts: false },
      observers: [
        observer('after the crash', 0, (steps, { node, event }) =>
          node === 1 && (event.type === 'crash' || steps > 0) ? steps + 1 : steps,
        ),
      ],
      invariants: [{ name: 'silent', holds: (world) => Number(world.observed('after the crash')) <= 1 }],
    });
    expect(result).toMatchObject({ verdict: 'pass', ended: 'exhausted' });
  });

  it('can lose the message that is being delivered on an ordered network', () => {
    class Emitting extends Letters {
      override onMessage(from: NodeId, message: Message) {
        super.onMessage(from, message);
        this.env.emit({ type: 'got', letter: message.letter });
      }
    }
    const ordered = {
      nodes: 2,
      make: (env: Node['env']) => new Emitting(env, 'ab'),
      network: { kind: 'ordered' },
      observers: [indications()],
    } as const;
    const lost = {
      name: 'only b arrives',
      holds: (world: { observed(name: string): unknown }) =>
        JSON.stringify(world.observed('indications')) ===
        '[{"node":1,"indication":{"type":"got","letter":"b"}}]',
    };
    expect(canReach(lost, ordered).verdict).toBe('fail');
    const result = canReach(lost, { ...ordered, crashes: { max: 1, nodes: [1] } });
    expect(result.path?.map(({ event }) => event.type)).toEqual([
      'start',
      'start',
      'deliver',
      'start',
      'deliver',
    ]);
    expect(result.path?.[2]).toMatchObject({ effects: [], undone: [{}] });
  });

  it('clear timers', () => {
    class Alarm extends Node {
      rang = 0;
      override onStart() {
        if (this.env.storage.get('quiet') === undefined) this.env.setTimer('alarm', 5);
        this.env.storage.put('quiet', true);
        this.env.storage.sync();
      }
      override onTimer() {
        this.rang++;
      }
    }
    const logs = possibleLogs(
      { nodes: 1, make: (env) => new Alarm(env), crashes: { max: 1 } },
      ({ event }) => [event.type],
    );
    expect(logs).toEqual([
      'start',
      'start crash',
      'start crash start',
      'start timer',
      'start timer crash',
      'start timer crash start',
    ]);
  });
});
