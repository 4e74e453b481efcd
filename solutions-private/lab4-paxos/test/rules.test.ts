import type { Effect, Message, NodeEvent, NodeId, Violation } from 'harness/author';
import { describe, expect, it } from 'vitest';
import { paxosRules, safetyRules } from '../../../labs/lab4-paxos/checks/rules.ts';
import { increaseCrnd } from '../../../labs/lab4-paxos/checks/support/role-answers.ts';

const MS = 100;

/** Passes steps of three nodes, which trust node 2, to the rules. */
class Run {
  readonly violations: Violation[] = [];
  private readonly rules = paxosRules({ nodeCount: 3, ms: MS, leaderOf: () => 2, hasHeartbeats: false });

  step(time: number, node: NodeId, event: NodeEvent, ...effects: Effect[]): void {
    const violation = this.rules.step({ time, node, event, effects, done: effects.length });
    if (violation !== undefined) this.violations.push(violation);
  }

  /** The node crashes before the first effect. */
  crashIn(time: number, node: NodeId, event: NodeEvent, ...effects: Effect[]): void {
    const violation = this.rules.step({ time, node, event, effects, done: 0 });
    if (violation !== undefined) this.violations.push(violation);
  }

  start(time: number, node: NodeId, ...effects: Effect[]): void {
    this.step(time, node, { type: 'start', again: time > 0 }, ...effects);
  }

  learn(time: number, node: NodeId, from: NodeId, ...effects: Effect[]): void {
    const message = { type: 'learn', from, rnd: 2, val: 'a' };
    this.step(time, node, { type: 'deliver', from, message }, ...effects);
  }

  get broken(): readonly string[] {
    return this.violations.map(({ rule }) => rule);
  }
}

const decide: Effect = { type: 'emit', indication: { type: 'decide', value: 'a' } };
const send = (to: NodeId, message: Message) => ({ type: 'send', to, message }) as const;
const timer = (name: string): NodeEvent => ({ type: 'timer', name });
const nextTimeout: Effect = { type: 'setTimer', name: 'timeout', ms: MS };

describe('a node that decides twice', () => {
  it('breaks a rule', () => {
    const run = new Run();
    run.start(0, 0);
    run.learn(1, 0, 0);
    run.learn(2, 0, 1, decide);
    run.learn(3, 0, 2, decide);
    expect(run.violations).toMatchObject([{ rule: 'decide-once', requirement: '4.21', effect: 0 }]);
  });

  it('breaks no rule if it has restarted in between', () => {
    const run = new Run();
    run.start(0, 0);
    run.learn(1, 0, 0);
    run.learn(2, 0, 1, decide);
    run.step(3, 0, { type: 'crash' });
    run.start(4, 0, decide);
    expect(run.broken).toEqual([]);
  });
});

it('an acceptor can delete old entries, and repeat its last promise', () => {
  const run = new Run();
  const prepare: NodeEvent = { type: 'deliver', from: 2, message: { type: 'prepare', from: 2, crnd: 2 } };
  const promise = send(2, { type: 'promise', to: 2, from: 0, rnd: 2, vrnd: -1, vval: '' });
  const put = (value?: number) => ({ type: 'put', key: `entry ${value}`, value }) as Effect;
  run.start(0, 0);
  run.step(1, 0, prepare, put(2), { type: 'sync' }, put(), promise, put());
  run.step(2, 0, timer('again'), promise);
  expect(run.broken).toEqual([]);
  run.start(3, 1);
  run.step(4, 1, timer('again'), send(2, { ...promise.message, from: 1 }));
  expect(run.broken).toEqual(['promise-higher-rounds']);
});

it('a node that crashes while it starts its first round has not ignored the request', () => {
  const run = new Run();
  run.start(0, 2);
  const request = { type: 'request', client: 9, request: { type: 'propose', value: 'a' } } as const;
  run.crashIn(1, 2, request, ...prepares(2));
  run.step(1, 2, { type: 'crash' });
  expect(run.broken).toEqual([]);
});

describe('a decision that does not reach node 0', () => {
  /** Node 1 decides, and sends `news` to node 0 every `interval` ms, `count` times. */
  function spread(interval: number, count: number): Run {
    const run = new Run();
    run.start(0, 0);
    run.start(0, 1);
    run.learn(1, 0, 1);
    run.learn(1, 1, 0);
    run.learn(2, 1, 1, decide);
    for (let time = MS; time <= 60 * MS; time += MS) {
      const isDue = time % interval === 0 && time / interval <= count;
      run.step(time, 1, timer('spread'), ...(isDue ? [send(0, { type: 'news', value: 'a' })] : []));
      run.step(time, 0, timer('timeout'), nextTimeout);
    }
    return run;
  }

  it('breaks no rule while node 1 sends it every 20 times ms', () => {
    expect(spread(20 * MS, 9).broken).toEqual([]);
  });

  it('breaks a rule when node 1 stops, and node 0 does not ask', () => {
    expect(spread(2 * MS, 1).violations[0]).toMatchObject({ rule: 'spread-decision', liveness: true });
  });
});

it.each([
  ['are always ms', Array(17).fill(MS), ['back-off']],
  ['are always twice ms', Array(40).fill(2 * MS), []],
  ['are often short', [...Array(16).fill(1), 2 * MS, ...Array(15).fill(1)], []],
])('delays between retries that %s', (_name, delays, broken) => {
  const run = new Run();
  run.start(0, 2);
  run.step(50, 2, { type: 'request', client: 9, request: { type: 'propose', value: 'a' } }, ...prepares(2));
  let time = 50;
  for (const [i, delay] of delays.entries()) {
    time += delay;
    run.step(time, 2, timer('retry'), ...prepares(3 * i + 5));
  }
  expect(run.broken).toEqual(broken);
});

it('a leader that has counted its own promise must keep it after a crash', () => {
  const run = new Run();
  const toOthers = (message: Message) => [0, 1].map((to) => send(to, message));
  const request = { type: 'request', client: 9, request: { type: 'propose', value: 'a' } } as const;
  const promise = { type: 'promise', to: 2, from: 0, rnd: 5, vrnd: -1, vval: '' };
  run.start(0, 2);
  run.step(1, 2, request, ...toOthers({ type: 'prepare', from: 2, crnd: 5 }));
  run.step(
    2,
    2,
    { type: 'deliver', from: 0, message: promise },
    ...toOthers({ type: 'accept', from: 2, rnd: 5, val: 'a' }),
  );
  run.step(3, 2, { type: 'crash' });
  run.start(4, 2);
  const older = { type: 'accept', from: 1, rnd: 4, val: 'b' };
  const store: Effect[] = [{ type: 'put', key: 'state', value: 1 }, { type: 'sync' }];
  run.step(
    5,
    2,
    { type: 'deliver', from: 1, message: older },
    ...store,
    ...toOthers({ ...older, type: 'learn', from: 2 }),
  );
  expect(run.violations).toMatchObject([{ rule: 'remember-answers', named: [{ time: 2 }, { time: 3 }] }]);
});

it('a huge value is shortened in the report', () => {
  const run = new Run();
  run.start(0, 0, send(1, { type: 'prepare', from: 0, crnd: 'x'.repeat(1_000_000) }));
  expect(run.broken).toEqual(['send-complete-messages']);
  expect(run.violations[0]?.text.length).toBeLessThan(1000);
});

function prepares(crnd: number): readonly Effect[] {
  return [0, 1, 2].map((to) => send(to, { type: 'prepare', from: 2, crnd }));
}

describe('an acceptor that answers in a later step', () => {
  const deliver = (message: Message): NodeEvent => ({ type: 'deliver', from: Number(message.from), message });
  const accept = deliver({ type: 'accept', from: 1, rnd: 1, val: 'a' });
  const prepare = deliver({ type: 'prepare', from: 2, crnd: 2 });
  const learns = [0, 1, 2].map((to) => send(to, { type: 'learn', from: 0, rnd: 1, val: 'a' }));
  const promise = (vrnd: number, vval: string) =>
    send(2, { type: 'promise', to: 2, from: 0, rnd: 2, vrnd, vval });
  const put = { type: 'put', key: 'state', value: 1 } as Effect;
  const sync: Effect = { type: 'sync' };

  it.each([
    ['may announce its vote after a higher promise that reports it', [sync, promise(1, 'a')], []],
    ['must not announce a vote that its promise denied', [sync, promise(-1, '')], ['accept-current-rounds']],
    ['must sync first', [promise(1, 'a'), sync], ['store-before-answer']],
  ])('%s', (_name, flushed, broken) => {
    const run = new Run();
    run.start(0, 0);
    run.step(1, 0, accept, put);
    run.step(2, 0, prepare, put);
    run.step(5, 0, timer('flush'), ...flushed);
    run.step(6, 0, timer('flush'), ...learns);
    run.step(4 * MS, 0, timer('timeout'), nextTimeout);
    expect(run.broken).toEqual(broken);
  });

  it('must answer within ms', () => {
    const run = new Run();
    run.start(0, 0);
    run.step(1, 0, prepare, put);
    run.step(MS + 2, 0, timer('flush'), sync, promise(-1, ''));
    expect(run.violations).toMatchObject([{ rule: 'answer-prepares', cause: { time: 1 } }]);
  });
});

describe('a violation', () => {
  const deliver = (message: Message): NodeEvent => ({ type: 'deliver', from: Number(message.from), message });
  const store: Effect[] = [{ type: 'put', key: 'state', value: 1 }, { type: 'sync' }];
  const prepare = deliver({ type: 'prepare', from: 2, crnd: 2 });
  const promise = (vrnd: number, vval: string) =>
    send(2, { type: 'promise', to: 2, from: 0, rnd: 2, vrnd, vval });

  function afterVote(): Run {
    const run = new Run();
    run.start(0, 0);
    const learns = [0, 1, 2].map((to) => send(to, { type: 'learn', from: 0, rnd: 1, val: 'a' }));
    run.step(1, 0, deliver({ type: 'accept', from: 1, rnd: 1, val: 'a' }), ...store, ...learns);
    return run;
  }

  it.each([
    ['vrnd', promise(0, 'a')],
    ['vval', promise(1, 'b')],
  ])('names the wrong %s of a promise, and the vote that it contradicts', (field, wrong) => {
    const run = afterVote();
    run.step(2, 0, prepare, ...store, wrong);
    expect(run.violations).toMatchObject([{ effect: 2, field, named: [{ time: 1 }] }]);
  });

  it('names the promise that lacks a forgotten vote, the vote and the crash', () => {
    const run = afterVote();
    run.step(2, 0, { type: 'crash' });
    run.start(3, 0);
    run.step(4, 0, prepare, ...store, promise(-1, ''));
    expect(run.violations).toMatchObject([{ effect: 2, field: 'vrnd', named: [{ time: 1 }, { time: 2 }] }]);
    expect(run.violations[0]?.cause).toBeUndefined();
  });

  it('says that a decision is due, and names the learns', () => {
    const run = new Run();
    run.start(0, 0);
    run.learn(1, 0, 1);
    run.learn(2, 0, 2);
    run.step(2 * MS, 0, timer('timeout'), nextTimeout);
    expect(run.violations).toMatchObject([
      { due: 'decide', cause: { time: 2 }, named: [{ time: 2 }, { time: 1 }] },
    ]);
  });
});

it('shows a vote in its lane, and after a crash only what the node still reports', () => {
  const entries = new Map();
  const log = {
    entries,
    set: (slot, entry) => entries.set(slot, entry),
    delete: (slot) => entries.delete(slot),
  };
  const after = (type, ...effects) => {
    safetyRules([0, 1, 2]).view.updateLog({ node: 0, event: { type }, effects }, log);
    return entries.get(1);
  };
  const vote = { text: '"a"', note: 'accepted in round 2', state: 'open' };
  const promise = (vrnd, vval) => send(1, { type: 'promise', from: 0, rnd: 4, vrnd, vval });
  expect(after('deliver', send(1, { type: 'learn', from: 0, rnd: 2, val: 'a' }))).toEqual(vote);
  expect(after('crash').state).toBe('stale');
  expect(after('deliver', promise(2, 'a'))).toEqual(vote);
  expect(after('deliver', decide).state).toBe('final');
  expect(after('deliver', send(1, { type: 'learn', from: 0, rnd: 5, val: 'z' })).text).toBe('"z"');
  after('crash');
  expect(after('deliver', promise(-1, ''))).toBeUndefined();
});

it('counts a single node in the singular', () => {
  const stuck = { crnd: 0, increaseCrnd: () => {} };
  expect(() => increaseCrnd(stuck, 1)).toThrow(/with 1 node\b/);
  expect(() => increaseCrnd(stuck, 3)).toThrow('with 3 nodes');
});

it('requires the timer of an election without heartbeats to be passed on', () => {
  const run = new Run();
  run.start(0, 0);
  run.step(MS, 0, timer('timeout'), nextTimeout);
  expect(run.broken).toEqual([]);
  run.step(2 * MS, 0, timer('timeout'));
  expect(run.broken).toEqual(['run-election']);
});

describe('a sentence about what a node received', () => {
  const deliver = (from: NodeId, message: Message): NodeEvent => ({ type: 'deliver', from, message });

  it('has the quorum of learns for another value', () => {
    const run = new Run();
    run.start(0, 0);
    run.step(1, 0, deliver(1, { type: 'learn', from: 1, rnd: 1, val: 'b' }));
    run.learn(2, 0, 0);
    run.learn(3, 0, 2, { type: 'emit', indication: { type: 'decide', value: 'b' } });
    expect(run.violations[0]).toMatchObject({
      text: 'decided "b" after a quorum of learns for "a" in round 2',
      named: [{ time: 3 }, { time: 2 }],
      requirement: '4.8',
      quotes: '4.20',
      field: 'value',
    });
  });

  it('has all learns if none is in a quorum, and their value once', () => {
    const run = new Run();
    run.start(0, 0);
    run.step(1, 0, deliver(1, { type: 'learn', from: 1, rnd: 1, val: 'a' }));
    run.learn(2, 0, 2, decide);
    expect(run.violations[0]?.text).toBe(
      'decided "a" after learns for "a" from node 1 in round 1, and from node 2 in round 2; expected 2 for its value in one round',
    );
  });

  it('has the promises for other rounds', () => {
    const run = new Run();
    const promise = (from: NodeId) =>
      deliver(from, { type: 'promise', to: 2, from, rnd: 2, vrnd: -1, vval: '' });
    run.start(0, 2);
    run.step(1, 2, promise(0));
    run.step(
      2,
      2,
      promise(1),
      ...[0, 1, 2].map((to) => send(to, { type: 'accept', from: 2, rnd: 5, val: 'a' })),
    );
    expect(run.violations[0]?.text).toContain('round 5 after promises from nodes 0 and 1 for round 2;');
  });
});

describe('a second value in a round', () => {
  const accept = (val: string) => send(1, { type: 'accept', from: 0, rnd: 0, val });
  const prepare = send(1, { type: 'prepare', from: 0, crnd: 0 });

  function violationAfter(...events: NodeEvent[]): Violation | undefined {
    const rules = safetyRules([0, 1, 2]);
    const step = (event: NodeEvent, ...effects: Effect[]) =>
      rules.step({ time: 0, node: 0, event, effects, done: effects.length });
    step(timer('first'), prepare, accept('a'));
    for (const event of events) step(event);
    return step(timer('second'), accept('b'));
  }

  it('contradicts the first accept', () => {
    expect(violationAfter()).toMatchObject({
      rule: 'one-value-per-round',
      contradicts: { effect: accept('a') },
    });
  });

  it('is the only mistake after a crash', () => {
    const violation = violationAfter({ type: 'crash' });
    expect(violation).toMatchObject({ rule: 'leave-old-rounds', named: [{}, { effect: accept('a') }, {}] });
    expect(violation?.contradicts).toBeUndefined();
  });
});
