import { describe, expect, it } from 'vitest';
import { type Message, Node, type NodeId } from '../../src/node/node.ts';
import { PropertyViolation } from '../../src/sim/engine/errors.ts';
import type { SimulationOptions } from '../../src/sim/engine/simulation-options.ts';
import { Findings } from '../../src/sim/findings.ts';
import type { Monitor } from '../../src/sim/monitors/monitor.ts';
import { Scenario } from '../../src/sim/scenario.ts';
import type { Holds } from '../../src/sim/waiting.ts';
import { type Script, simulate } from './scripted-node.ts';

/** Node 0 sends a numbered ping to node 1 every 20 ms. Each ping takes 10 ms. */
class Pinger extends Node {
  count = 0;
  override onStart() {
    if (this.env.id === 0) this.env.setTimer('ping', 20);
  }
  override onTimer(name: string) {
    this.count++;
    this.env.send(1, { type: 'ping', number: this.count });
    this.env.setTimer(name, 20);
  }
  override onMessage(_from: NodeId, { number }: Message) {
    this.env.emit({ type: 'received', number });
  }
}

function start(nodes: number, script: Script, options: Partial<SimulationOptions> = {}): Scenario {
  const simulation = simulate(nodes, script, options);
  const run = new Scenario(
    simulation,
    undefined,
    { stopAtViolation: false },
    0,
    new Findings(simulation),
    () => true,
  );
  run.start();
  return run;
}
const startPings = (options: Partial<SimulationOptions> = {}) => start(3, (env) => new Pinger(env), options);

const received = (run: Scenario) => run.emitted(1, 'received').length;
const atLeast =
  (min: number, run: Scenario): Holds =>
  () =>
    received(run) >= min || `received ${received(run)}`;
const atMost =
  (max: number, run: Scenario): Holds =>
  () =>
    received(run) <= max || `received ${received(run)}`;

function violationOf(check: () => void): PropertyViolation {
  try {
    check();
  } catch (error) {
    if (error instanceof PropertyViolation) return error;
    throw error;
  }
  throw new Error('no property was violated');
}

describe('expectNow()', () => {
  it('fails if the property does not hold now', () => {
    const run = startPings();
    run.runFor(100);
    run.expectNow('Four pings', atLeast(4, run));
    expect(violationOf(() => run.expectNow('Two pings', atMost(2, run)))).toMatchObject({
      property: 'Two pings',
      mistake: 'received 4',
      liveness: false,
    });
  });
});

describe('expectAlways()', () => {
  it('fails at the first step that violates the property', () => {
    const run = startPings();
    run.expectAlways('Two pings', atMost(2, run));
    expect(violationOf(() => run.runFor(1000)).mistake).toBe('received 3');
    expect(run.time).toBe(70);
  });

  it('fails immediately if the property does not hold', () => {
    const run = startPings();
    expect(violationOf(() => run.expectAlways('One ping', atLeast(1, run))).mistake).toBe('received 0');
  });
});

describe('expectEventually()', () => {
  it('runs until the property holds', () => {
    const run = startPings();
    run.expectEventually('Three pings', atLeast(3, run), { within: 75 });
    expect(run.time).toBe(70);
  });

  it('fails if the property does not hold in time', () => {
    const run = startPings();
    const check = () => run.expectEventually('Three pings', atLeast(3, run), { within: 69 });
    expect(violationOf(check)).toMatchObject({ mistake: '69 ms later: received 2', liveness: true });
  });

  it('with `stays` runs until the property has held that long', () => {
    const run = startPings();
    run.expectEventually('Two pings', atLeast(2, run), { within: 55, stays: 500 });
    expect(run.time).toBe(550);
  });

  it('with `stays` fails if the property is violated again too late', () => {
    const run = startPings();
    const check = () => run.expectEventually('Three pings', atMost(3, run), { within: 50, stays: 500 });
    expect(violationOf(check).mistake).toBe('90 ms later: received 4');
  });

  it('with `stays` allows violations within the time limit', () => {
    const run = startPings();
    const holds = () => received(run) < 1 || received(run) > 3 || `received ${received(run)}`;
    run.expectEventually('Not 1 to 3 pings', holds, { within: 100, stays: 300 });
    expect(run.time).toBe(390);
  });
});

describe('expectRules()', () => {
  const thirdPing: Monitor = {
    step: ({ effects }) =>
      effects.some((effect) => effect.type === 'send' && effect.message.number === 3)
        ? { rule: 'at-most-two', text: 'sent a third ping', handlers: [] }
        : undefined,
  };

  it('fails at the first step that breaks a rule', () => {
    const run = startPings({ monitors: [thirdPing] });
    run.expectRules('Two pings', 'at-most-two');
    expect(violationOf(() => run.runFor(1000)).property).toBe('Two pings');
    expect(run.time).toBe(60);
  });

  it('fails immediately if a rule was broken before', () => {
    const run = startPings({ monitors: [thirdPing] });
    run.runFor(1000);
    expect(violationOf(() => run.expectRules('Two pings')).property).toBe('Two pings');
  });

  it('ignores other rules', () => {
    const run = startPings({ monitors: [thirdPing] });
    run.runFor(1000);
    run.expectRules('Ordered pings', 'ordered');
  });
});

describe('a scenario', () => {
  type Action = (run: Scenario) => void;
  const heal: Action = (run) => run.heal();
  const dropEven: Action = (run) =>
    run.drop('even pings', (_from, _to, { number }) => Number(number) % 2 === 0);

  /** The numbers are the pings received in 100 ms, during the fault and after it. Delayed pings arrive after it. */
  it.each<[string, Action, number, Action, number]>([
    ['drops matching messages', dropEven, 3, (run) => run.dropNothing(), 5],
    ['partitions nodes', (run) => run.partition([0, 2], [1]), 0, heal, 5],
    ['keeps the links within a group of a partition', (run) => run.partition([2], [0, 1]), 5, heal, 5],
    ['isolates a node', (run) => run.isolate(0), 0, heal, 5],
    ['cuts a link', (run) => run.cut(0, 1), 0, heal, 5],
    ['keeps the other direction of a cut link', (run) => run.cut(1, 0), 5, heal, 5],
    ['slows a link', (run) => run.slow(0, 1, 100), 0, heal, 10],
    ['pauses a node', (run) => run.pause(1), 0, (run) => run.resume(1), 10],
    ['crashes a node', (run) => run.crash(1), 0, (run) => run.restart(1), 5],
  ])('%s', (_, begin, during, end, after) => {
    const run = startPings();
    run.runFor(15);
    begin(run);
    run.runFor(100);
    expect(received(run)).toBe(during);
    end(run);
    run.runFor(100);
    expect(received(run) - during).toBe(after);
  });

  it('rejects link faults of unknown nodes', () => {
    const run = startPings();
    for (const fault of [
      () => run.cut(1, 7),
      () => run.partition([0], [7]),
      () => run.slow(1, 7, 5),
      () => run.isolate(7),
    ]) {
      expect(fault).toThrow('there is no node 7');
    }
  });

  it('reads the fields, indications and messages of nodes', () => {
    const run = startPings();
    run.runFor(100);
    expect([run.read(0, 'count'), run.read(1, 'count'), run.read(0, 'unknown')]).toEqual([5, 0, undefined]);
    expect(run.last(1, 'received')).toEqual({ type: 'received', number: 4 });
    expect([run.last(1, 'unknown'), run.emitted(1, 'unknown')]).toEqual([undefined, []]);
    expect([run.sent('ping'), run.sent(), run.delivered]).toEqual([5, 5, 4]);
  });

  it('detects a promise that a node forgets because it syncs too late', () => {
    const run = start(1, (env) => ({
      onRequest() {
        env.emit({ type: 'promised' });
        env.storage.put('round', 4);
        env.storage.sync();
      },
    }));
    run.expectAlways(
      'Promises are durable',
      () => run.emitted(0).length === 0 || run.up.includes(0) || run.stored(0, 'round') === 4 || 'forgotten',
    );
    run.crash(0, { afterEffects: 2 });
    expect(violationOf(() => run.request(9, 0, { type: 'prepare' })).mistake).toBe('forgotten');
  });

  it('measures the state and the storage of a node', () => {
    class Log extends Node {
      lines: string[] = [];
      override onRequest(_client: NodeId, { type }: Message) {
        if (type === 'clear') {
          for (const i of this.lines.keys()) this.env.storage.put(`line ${i}`, undefined);
          this.lines = [];
        } else {
          this.env.storage.put(`line ${this.lines.length}`, 'x'.repeat(50));
          this.lines.push('x'.repeat(50));
        }
        this.env.storage.sync();
      }
    }
    const run = start(1, (env) => new Log(env));
    const emptySize = run.stateSize(0);
    expect(run.storedSize(0)).toEqual({ keys: 0, characters: 0 });
    for (let i = 0; i < 10; i++) run.request(9, 0, { type: 'append' });
    expect(run.stateSize(0) - emptySize).toBeGreaterThanOrEqual(500);
    expect(run.stateSize(0) - emptySize).toBeLessThan(700);
    // Each value has quotes in JSON.
    expect(run.storedSize(0)).toEqual({ keys: 10, characters: 520 });
    run.request(9, 0, { type: 'clear' });
    expect(run.stateSize(0)).toBe(emptySize);
    expect(run.storedSize(0)).toEqual({ keys: 0, characters: 0 });
  });
});

it('checks a liveness property as often as asked', () => {
  const run = startPings();
  run.expectEventually('A ping arrives', atLeast(1, run), { within: 10_000, every: 1 });
  expect(run.time).toBe(30);
});

it('extends a time limit when it is up, and reports the whole wait', () => {
  const run = startPings();
  run.expectEventually('Pings arrive', atLeast(2, run), { within: 10, every: 1, extendedTo: () => 60 });
  expect(run.time).toBe(50);
  const wait = () => run.expectEventually('Never', () => 'no', { within: 10, extendedTo: () => 80 });
  expect(violationOf(wait).mistake).toBe('30 ms later: no');
});

it('splits memory by field and storage by key', () => {
  class Log {
    readonly entries = new Map([[1, { text: 'x'.repeat(50) }]]);
    constructor(readonly owner: object) {}
  }
  class Keeper extends Node {
    readonly log = new Log(this);
    readonly debug = { lines: ['x'.repeat(200)], byClient: { c1: 1, c2: 2 } };
    override onStart() {
      for (const key of ['vote/1', 'vote/20', 'term']) this.env.storage.put(key, 'abc');
      this.env.storage.put('gone', undefined);
    }
  }
  const run = start(1, (env) => new Keeper(env));
  const memory = [...run.sizeByPart(0, 'memory')].sort(([, a], [, b]) => b - a);
  expect(memory.map(([name]) => name)).toEqual(['debug.lines', 'log.entries', 'debug.byClient']);
  expect(Object.fromEntries(run.sizeByPart(0, 'storage'))).toEqual({ 'vote/*': 10, term: 5 });
});

it('advances the clock of one node, but not its timers', () => {
  class Watch extends Node {
    override onStart() {
      this.env.setTimer('look', 20);
    }
    override onTimer() {
      this.env.emit({ type: 'time', now: this.env.now() });
    }
  }
  const run = start(2, (env) => new Watch(env));
  run.advanceClock(1, 500);
  run.runFor(20);
  expect(run.ids.map((id) => run.last(id, 'time')?.now)).toEqual([20, 520]);
  expect(() => run.advanceClock(1, -1)).toThrow('from 0');
});

describe('the calm ending', () => {
  const ending = { goals: [], within: 1000, stays: 100, every: 10 };

  /** A client has sent the first of two requests. The node answers those that `isServed`. */
  function ask(isServed: (seq: number, time: number) => boolean) {
    const run = start(1, (env) => ({
      onRequest(_client, { seq }) {
        if (isServed(Number(seq), env.now())) env.emit({ type: 'reply', seq });
      },
    }));
    const clients = run.clients({
      operations: [['a', 'b']],
      request: (_input, _id, seq) => ({ type: 'request', seq }),
      answer: ({ seq }) => ({ kind: 'done', clientId: 100, clientSeq: Number(seq), output: 0 }),
      retryAfter: 50,
      giveUpAfter: 120,
      pause: 0,
    });
    run.runFor(1);
    return { run, clients };
  }

  it('repeats the open request, and starts the next one only afterwards', () => {
    const { run, clients } = ask((_seq, time) => time > 300);
    run.expectCalm('Progress', ending);
    expect(clients.history).toMatchObject([{ input: 'a', return: 320 }]);
    expect(run.time).toBe(421);
    run.runFor(50);
    expect(clients.answered).toBe(2);
  });

  it('names a client that only its next request would rescue', () => {
    const { run } = ask((seq) => seq === 2);
    expect(() => run.expectCalm('Progress', ending)).toThrow('client 100 sent request 1 at 0 ms');
  });

  it('names a goal that never holds for long enough', () => {
    const { run } = ask(() => true);
    const goals: Holds[] = [() => true, () => run.time % 100 < 50 || 'another election'];
    expect(() => run.expectCalm('Progress', { ...ending, goals })).toThrow('another election');
  });

  it('looks for a worse failure only when the time is up', () => {
    const { run } = ask(() => false);
    const onStuck = () => run.expectNow('Safety', () => `broken at ${run.time}`);
    expect(() => run.expectCalm('Progress', { ...ending, onStuck })).toThrow('Safety: broken at 1001');
  });
});
