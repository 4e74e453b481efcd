import type { Effect, Env, Message, NodeEvent, NodeId, Violation } from 'harness/author';
import { describe, expect, it } from 'vitest';
import { deposit } from '../../../labs/bank-common/transactions.ts';
import { request } from '../../../labs/lab5-multipaxos/checks/interface.ts';
import { multiPaxosRules } from '../../../labs/lab5-multipaxos/checks/rules.ts';
import { Leaders } from '../../../labs/lab5-multipaxos/checks/support/leaders.ts';
import { ScriptedElection } from '../../../labs/paxos-common/scripted-elections.ts';

const START = { type: 'start', again: false } as const;
const TICK = { type: 'timer', name: 'tick' } as const;
const SYNC: Effect = { type: 'sync' };
const put = (key: string): Effect => ({ type: 'put', key, value: 1 });
const send = (to: NodeId, message: Message): Effect => ({ type: 'send', to, message });
const emit = (indication: Message): Effect => ({ type: 'emit', indication });
const deliver = (from: NodeId, message: Message): NodeEvent => ({ type: 'deliver', from, message });
const apply = (slot: number, val: Message[string], balance?: number): Effect =>
  emit({
    type: 'apply',
    slot,
    val,
    ...(balance === undefined ? {} : { result: { ok: true, balance, reason: '' } }),
  });
const first = request(100, 1, 'a', deposit(1));
const second = request(100, 2, 'a', deposit(1));
const other = request(101, 1, 'a', deposit(1));

/** Three replicas, of which node 2 leads. `step` returns the broken rule. */
class Run {
  time = 0;
  readonly violations: Violation[] = [];
  private leader = 2;
  private readonly election = new ScriptedElection({ setTimer() {} } as unknown as Env, () => this.leader, 1);
  private readonly leaders = new Leaders(this.election, { lastRequested: 0 });
  private readonly rules = multiPaxosRules({
    nodes: [0, 1, 2],
    replicas: [0, 1, 2],
    leadersOf: () => this.leaders,
    ms: 100,
  });

  step(node: NodeId, event: NodeEvent, effects: readonly Effect[] = [], done = effects.length) {
    const violation = this.rules.step({ node, time: this.time, event, effects, done });
    if (violation !== undefined) this.violations.push(violation);
    return violation?.rule;
  }

  /** Lets the time for a step pass, and returns the broken rules. */
  wait(node: NodeId) {
    return [1, 2, 3, 4].flatMap(() => {
      this.time += 100;
      return this.step(node, TICK) ?? [];
    });
  }

  lead(): void {
    this.step(2, START, [send(0, { type: 'prepare', from: 2, slot: 1, crnd: 2 })]);
  }

  trust(leader: NodeId): void {
    this.leader = leader;
    this.election.onTimer('timeout');
  }

  ask(clientSeq: number) {
    const { clientId, account, transaction } = first;
    const message = { type: 'request', clientId, clientSeq, account, transaction };
    return this.step(2, { type: 'request', client: clientId, request: message });
  }

  /** Nodes 0 and 1 accept a value. */
  decide(slot: number, val: typeof first): void {
    const accept = { from: 2, slot, rnd: 2, val };
    for (const from of [0, 1]) {
      const learn = send(2, { type: 'learn', ...accept, from });
      const broken = this.step(from, deliver(2, { type: 'accept', ...accept }), [put('slot'), SYNC, learn]);
      expect(broken).toBeUndefined();
    }
  }
}

it('a scripted election trusts only eligible nodes', () => {
  const election = new ScriptedElection({ setTimer() {} } as unknown as Env, () => 0, 1);
  const seen: NodeId[] = [];
  election.subscribe({ onTrust: (leader) => seen.push(leader) });
  election.among([1, 2]);
  election.onTimer('timeout');
  election.among([0, 1]);
  expect(seen).toEqual([2, 0]);
});

describe('rules of Lab 5', () => {
  it('shorten a huge value in the report', () => {
    const nodes = [0, 1, 2];
    const rules = multiPaxosRules({ nodes, replicas: nodes, leadersOf: () => undefined });
    const effects = [send(1, { type: 'prepare', from: 0, slot: 'x'.repeat(1_000_000), crnd: 0 })];
    const violation = rules.step({ node: 0, time: 0, event: START, effects, done: 1 });
    expect(violation?.rule).toBe('message-form');
    expect(violation?.text.length).toBeLessThan(1000);
  });

  it('require a redirect for the latest request of a client only', () => {
    const redirect = (clientSeq: number) => emit({ type: 'redirect', clientId: 100, clientSeq, leader: 1 });
    for (const [redirected, broken] of [
      [2, undefined],
      [1, 'redirects-waiting'],
    ] as const) {
      const run = new Run();
      run.lead();
      run.ask(1);
      run.ask(2);
      run.trust(1);
      expect(run.step(2, { type: 'timer', name: 'timeout' })).toBeUndefined();
      run.step(2, TICK, [redirect(redirected)]);
      expect(run.wait(2)[0]).toBe(broken);
    }
  });

  it('require an attempt every 20 times ms while a client waits', () => {
    const rulesBrokenWith = (interval: number) => {
      const run = new Run();
      run.lead();
      run.ask(1);
      const broken = new Set<string | undefined>();
      for (let tick = 1; tick <= 60; tick++) {
        run.time = 100 * tick;
        const prepare = { type: 'prepare', from: 2, slot: 1, crnd: 2 + 3 * tick };
        const effects = tick % interval === 0 ? [0, 1, 2].map((to) => send(to, prepare)) : [];
        broken.add(run.step(2, { type: 'timer', name: 'tick' }, effects));
      }
      return [...broken];
    };
    expect(rulesBrokenWith(20)).toEqual([undefined]);
    expect(rulesBrokenWith(30)).toEqual([undefined, 'keeps-trying']);
  });

  it('accept a state with slots that the node executed in the crashed handler', () => {
    const run = new Run();
    run.decide(1, first);
    const state = (slot: number) => emit({ type: 'state', slot, accounts: [['a', slot]] });
    expect(run.step(0, { type: 'start', again: true }, [state(1)])).toBeUndefined();
    expect(run.step(0, { type: 'start', again: true }, [state(2)])).toBe('state');
  });

  it('require that a request decided after a later one has no effect', () => {
    const run = new Run();
    run.decide(1, second);
    run.decide(2, first);
    run.decide(3, other);
    expect(run.step(0, START, [apply(1, second, 1), apply(2, first), apply(3, other, 2)])).toBeUndefined();
  });

  it('accept a state as the answer to an old message, but not instead of the log', () => {
    for (const [executedBefore, broken] of [
      [0, undefined],
      [1, 'keeps-log'],
    ] as const) {
      const run = new Run();
      const ask = { type: 'ask' };
      const state = { type: 'state' };
      for (const slot of [1, 2]) run.decide(slot, request(100, slot, 'a', deposit(1)));
      const [one, two] = [apply(1, first, 1), apply(2, second, 2)];
      if (executedBefore === 1) run.step(0, START, [one]);
      run.step(0, { type: 'timer', name: 'tick' }, [send(1, ask)]);
      if (executedBefore === 0) run.step(0, { type: 'timer', name: 'tick' }, [one]);
      run.step(1, START, [one, two]);
      run.step(1, deliver(0, ask), [send(0, state)]);
      const adopted = emit({ type: 'state', slot: 2, accounts: [['a', 2]] });
      expect(run.step(0, deliver(1, state), [adopted])).toBe(broken);
    }
  });

  it('accept a repeated learn without another sync if the vote is stored', () => {
    const accept = deliver(2, { type: 'accept', from: 2, slot: 1, rnd: 2, val: first });
    const learn = send(2, { type: 'learn', from: 0, slot: 1, rnd: 2, val: first });
    for (const [done, broken] of [
      [2, undefined],
      [1, 'sync-before-send'],
    ] as const) {
      const run = new Run();
      run.step(0, accept, [put('slot'), SYNC, learn], done);
      run.step(0, { type: 'start', again: true });
      expect(run.step(0, accept, [learn])).toBe(broken);
    }
  });

  it('accept the answers of a replica that first had to learn the replicas of the slot', () => {
    const late = { from: 2, slot: 5, rnd: 2, val: first };
    const effects = [put('slot'), SYNC, send(2, { type: 'learn', ...late, from: 0 })];
    const tick = { type: 'timer', name: 'tick' } as const;
    const run = new Run();
    expect(run.step(0, deliver(2, { type: 'accept', ...late }))).toBeUndefined();
    expect(run.step(0, tick, effects)).toBeUndefined();
    // Without an accept, there is nothing to vote for.
    expect(new Run().step(0, tick, effects)).toBe('learn-answers');
    const promise = [put('rnd'), SYNC, send(2, { type: 'promise', from: 0, to: 2, rnd: 5, slots: [] })];
    expect(new Run().step(0, tick, promise)).toBe('promise-answers');
    run.step(0, deliver(2, { type: 'prepare', from: 2, slot: 6, crnd: 5 }));
    expect(run.step(0, tick, promise)).toBeUndefined();
  });

  it('accept a proposal before the indication of the slot that moved the window', () => {
    const run = new Run();
    const prepare = { type: 'prepare', from: 2, slot: 1, crnd: 2 };
    run.step(2, START, [send(0, prepare), send(1, prepare)]);
    for (const from of [0, 1])
      run.step(2, deliver(from, { type: 'promise', to: 2, from, rnd: 2, slots: [] }));
    const val = (slot: number) => ({ ...first, noop: true, clientSeq: slot });
    const accept = (slot: number) => send(0, { type: 'accept', from: 2, slot, rnd: 2, val: val(slot) });
    const tick = { type: 'timer', name: 'tick' } as const;
    expect(run.step(2, tick, [1, 2, 3, 4].map(accept))).toBeUndefined();
    run.decide(1, val(1));
    expect(run.step(2, tick, [accept(5), apply(1, val(1))])).toBeUndefined();
    expect(run.step(2, tick, [accept(6)])).toBe('window');
  });

  it('accept the prepare of a node that was trusted for a moment within its handler', () => {
    const run = new Run();
    const prepare = send(0, { type: 'prepare', from: 1, slot: 1, crnd: 1 });
    const tick = { type: 'timer', name: 'tick' } as const;
    run.step(1, START);
    run.trust(1);
    run.trust(2);
    expect(run.step(1, tick, [prepare])).toBeUndefined();
    expect(run.step(1, tick, [prepare])).toBe('leader-trusts-itself');
  });

  it('accept a learn that is sent after a higher promise only if the vote came before it', () => {
    const vote = { slot: 1, rnd: 2, val: first };
    const accept = deliver(2, { type: 'accept', from: 2, ...vote });
    const learn = send(2, { type: 'learn', from: 0, ...vote });
    for (const isEarly of [true, false]) {
      const run = new Run();
      if (isEarly) run.step(0, accept, [put('vote')]);
      const slots = isEarly ? [{ slot: 1, vrnd: 2, vval: first }] : [];
      const promise = send(1, { type: 'promise', from: 0, to: 1, rnd: 4, slots });
      run.step(0, deliver(1, { type: 'prepare', from: 1, slot: 1, crnd: 4 }), [put('rnd'), SYNC, promise]);
      if (!isEarly) run.step(0, accept, [put('vote'), SYNC]);
      expect(run.step(0, TICK, [learn])).toBe(isEarly ? undefined : 'vote-in-round');
    }
  });

  it('accept a late promise for any prepare of its round', () => {
    const vote = { slot: 2, rnd: 1, val: first };
    const rulesBrokenAfter = (...slots) => {
      const run = new Run();
      const learn = send(1, { type: 'learn', from: 0, ...vote });
      run.step(0, deliver(1, { type: 'accept', from: 1, ...vote }), [put('vote'), SYNC, learn]);
      for (const slot of slots) run.step(0, deliver(2, { type: 'prepare', from: 2, slot, crnd: 8 }));
      return run.step(0, TICK, [
        put('rnd'),
        SYNC,
        send(2, { type: 'promise', from: 0, to: 2, rnd: 8, slots: [] }),
      ]);
    };
    expect(rulesBrokenAfter(3, 1)).toBeUndefined();
    expect(rulesBrokenAfter(2, 1)).toBe('promise-reports');
  });

  it('count the promise of a leader that sends no messages to itself', () => {
    const rulesBrokenIfReportedBy = (reporter) => {
      const run = new Run();
      run.lead();
      for (const from of [0, 1]) {
        const slots = from === reporter ? [{ slot: 1, vrnd: 0, vval: first }] : [];
        run.step(2, deliver(from, { type: 'promise', from, to: 2, rnd: 2, slots }));
      }
      return run.wait(2);
    };
    expect(rulesBrokenIfReportedBy(1)).toEqual([]);
    expect(rulesBrokenIfReportedBy(0)).toEqual(['proposes-reported']);
  });

  it('count the vote of a leader that sends no messages to itself', () => {
    const run = new Run();
    run.lead();
    expect(
      run.step(2, deliver(0, { type: 'learn', from: 0, slot: 1, rnd: 2, val: first }), [apply(1, first, 1)]),
    ).toBeUndefined();
    expect(run.step(2, TICK, [apply(2, second, 2)])).toBe('decided-first');
  });

  it('explain a stall by a result of the wrong shape', () => {
    const run = new Run();
    const asked = { type: 'request', client: 100, request: { ...first, type: 'request' } } as const;
    run.step(2, asked, [emit({ type: 'reply', clientId: 100, clientSeq: 1, result: { seq: 1 } })]);
    expect(run.violations[0].text).toContain('with the result {"seq": 1}');
    expect(run.violations[0].explains).toContain('progress');
  });

  it('require a node or -1 in a redirect', () => {
    const redirect = (leader: number) => emit({ type: 'redirect', clientId: 100, clientSeq: 1, leader });
    const run = new Run();
    expect(run.step(0, START, [redirect(-1), redirect(2)])).toBeUndefined();
    expect(run.step(0, START, [redirect(Number.NEGATIVE_INFINITY)])).toBe('redirect-form');
  });
});

describe('a restart', () => {
  const RESTART = { type: 'start', again: true } as const;
  const vote = { slot: 1, rnd: 2, val: first };
  const accept = deliver(2, { type: 'accept', from: 2, ...vote });
  const learn = send(2, { type: 'learn', from: 0, ...vote });

  it.each([
    [TICK, ['answers-accept']],
    [RESTART, []],
  ])('ends the duty to answer: after %j, the broken rules are %j', (event, broken) => {
    const run = new Run();
    run.step(0, accept);
    run.step(0, event);
    expect(run.wait(0)).toEqual(broken);
  });

  it.each([
    [[put('vote'), SYNC], undefined],
    [[put('vote')], 'sync-before-send'],
  ])('keeps only a synced vote: after %j, a learn breaks %s', (effects, broken) => {
    const run = new Run();
    run.step(0, accept, effects);
    run.step(0, RESTART, [put('other'), SYNC]);
    expect(run.step(0, TICK, [learn])).toBe(broken);
  });
});

it.each([
  [[2], []],
  [[1, 2], []],
  [[2, 0], ['proposes-request']],
])('after a reconfiguration to 0 and 2, promises of %j give a leader the duties %j', (promisers, broken) => {
  const run = new Run();
  run.lead();
  run.decide(1, request(101, 1, '', { type: 'reconfigure', replicas: [0, 2] }));
  for (const slot of [2, 3, 4]) run.decide(slot, request(100 + slot, 1, 'a', deposit(1)));
  run.step(2, TICK, [emit({ type: 'state', slot: 4, accounts: [['a', 3]] })]);
  run.step(2, TICK, [send(0, { type: 'prepare', from: 2, slot: 5, crnd: 5 })]);
  for (const from of promisers)
    run.step(2, deliver(from, { type: 'promise', from, to: 2, rnd: 5, slots: [] }));
  run.ask(1);
  expect(run.wait(2)).toEqual(broken);
});

describe('a violation', () => {
  it('says that an apply is due, and names the learns of the slot', () => {
    const run = new Run();
    run.lead();
    run.decide(1, first);
    for (const from of [0, 1])
      run.step(2, deliver(from, { type: 'learn', from, slot: 1, rnd: 2, val: first }));
    run.wait(2);
    const named = [{ event: { from: 0 } }, { event: { from: 1 } }];
    expect(run.violations).toMatchObject([{ rule: 'executes-next', due: 'apply', cause: named[1], named }]);
  });

  it('names the slots of a promise, the vote that they lack and the crash', () => {
    const run = new Run();
    run.decide(1, first);
    run.step(0, { type: 'crash' });
    run.step(0, { type: 'start', again: true });
    const promise = send(2, { type: 'promise', from: 0, to: 2, rnd: 5, slots: [] });
    run.step(0, deliver(2, { type: 'prepare', from: 2, slot: 1, crnd: 5 }), [put('rnd'), SYNC, promise]);
    const named = [{ event: { message: { type: 'accept' } } }, { event: { type: 'crash' } }];
    expect(run.violations).toMatchObject([{ rule: 'remembers', effect: 2, field: 'slots', named }]);
  });

  it('names the wrong result of an execution', () => {
    const run = new Run();
    run.decide(1, first);
    run.step(0, TICK, [apply(1, first, 7)]);
    expect(run.violations).toMatchObject([{ rule: 'result', effect: 0, field: 'result' }]);
  });
});

it.each([
  ['proposes it again', [first], []],
  ['has a full window', [other, other, other, other], []],
  ['proposes only another one', [other], ['answers-again']],
])('judges a leader that leaves a repeated request unanswered, and %s', (_, values, broken) => {
  const run = new Run();
  const accept = (slot: number, val: typeof first) => send(0, { type: 'accept', from: 2, slot, rnd: 2, val });
  const result = { ok: true, balance: 1, reason: '' };
  run.lead();
  for (const from of [0, 1]) run.step(2, deliver(from, { type: 'promise', to: 2, from, rnd: 2, slots: [] }));
  run.ask(1);
  run.step(2, TICK, [accept(1, first)]);
  run.decide(1, first);
  run.step(2, TICK, [apply(1, first, 1), emit({ type: 'reply', clientId: 100, clientSeq: 1, result })]);
  run.ask(1);
  for (const [i, val] of values.entries()) run.step(2, TICK, [accept(i + 2, val)]);
  expect(run.wait(2)).toEqual(broken);
});

it.each([
  [2, ['answers-accept']],
  [5, []],
])('judges a replica that refuses round 2 with a message, when the highest round is %i', (crnd, broken) => {
  const run = new Run();
  run.step(2, START, [send(1, { type: 'prepare', from: 2, slot: 1, crnd })]);
  const accept = deliver(2, { type: 'accept', from: 2, slot: 1, rnd: 2, val: first });
  run.step(0, accept, [send(2, { type: 'nack', rnd: crnd })]);
  expect(run.wait(0)).toEqual(broken);
});

describe('a warning of Lab 5', () => {
  const accept = (slot: number, rnd: number, val: typeof first) =>
    send(0, { type: 'accept', from: 2, slot, rnd, val });
  const promise = (run: Run, rnd: number): void => {
    for (const from of [0, 1]) run.step(2, deliver(from, { type: 'promise', from, to: 2, rnd, slots: [] }));
  };
  const leading = (): Run => {
    const run = new Run();
    run.lead();
    promise(run, 2);
    return run;
  };

  it('names a request that the leader never proposes', () => {
    const run = leading();
    run.ask(1);
    expect(run.wait(2)).toEqual(['proposes-request']);
  });

  it('spares a leader that proposes a request later, for a slot that it used in an earlier round', () => {
    const run = leading();
    run.ask(1);
    run.step(2, TICK, [accept(1, 2, first)]);
    run.step(2, TICK, [send(0, { type: 'prepare', from: 2, slot: 1, crnd: 5 })]);
    promise(run, 5);
    run.ask(1);
    run.step(2, TICK, [accept(1, 5, first)]);
    for (const from of [0, 1])
      run.step(2, deliver(from, { type: 'learn', from, slot: 1, rnd: 5, val: first }));
    expect(run.wait(2)).not.toContain('proposes-request');
  });

  it('spares a leader that may have given up its round before the promises arrived', () => {
    const run = new Run();
    run.lead();
    run.step(2, TICK);
    promise(run, 2);
    run.ask(1);
    expect(run.wait(2)).toEqual([]);
  });

  it('hides no dangerous rule that the same step breaks', () => {
    const run = new Run();
    run.step(0, START, [send(1, { type: 'prepare', from: 0, slot: 1, crnd: 1 })]);
    expect(run.violations).toMatchObject([
      { rule: 'leader-trusts-itself', alsoBroken: { rule: 'own-round' } },
    ]);
  });
});

it('claims no earlier execution when the first apply has a wrong slot', () => {
  const run = new Run();
  run.step(2, START);
  expect(run.step(2, TICK, [apply(0, first, 1)])).toBe('in-order');
  expect(run.violations[0].text).toBe('emitted apply for slot 0, but slot 1 is next');
});

it.each([
  [[0], 'keeps-own-promise'],
  [[0, 1], undefined],
])('after the promises of %j and a restart, a vote below the own round breaks: %s', (promisers, rule) => {
  const run = new Run();
  run.lead();
  for (const from of promisers)
    run.step(2, deliver(from, { type: 'promise', from, to: 2, rnd: 2, slots: [] }));
  run.step(2, TICK, [send(0, { type: 'accept', from: 2, slot: 1, rnd: 2, val: first })]);
  run.trust(1);
  run.step(2, { ...START, again: true });
  const vote = { slot: 1, rnd: 1, val: other };
  const effects = [put('vote'), SYNC, send(1, { type: 'learn', from: 2, ...vote })];
  expect(run.step(2, deliver(1, { type: 'accept', from: 1, ...vote }), effects)).toBe(rule);
});

describe('a verdict', () => {
  const accept = (val: Message[string], rnd = 2): Message => ({ type: 'accept', from: 2, slot: 1, rnd, val });
  const learn = (from: NodeId, rnd = 2): Message => ({ type: 'learn', from, slot: 1, rnd, val: first });

  function leading(): Run {
    const run = new Run();
    run.lead();
    for (const from of [0, 1])
      run.step(2, deliver(from, { type: 'promise', from, to: 2, rnd: 2, slots: [] }));
    const event = { type: 'request', client: 100, request: { type: 'request', ...first } } as const;
    run.step(2, event, [put('vote'), send(0, accept(first))]);
    return run;
  }

  it('has the accept that a second value contradicts', () => {
    const run = leading();
    run.step(2, TICK, [send(0, accept(other))]);
    expect(run.violations).toMatchObject([
      { rule: 'one-value', effect: 0, contradicts: { effect: send(0, accept(first)) } },
    ]);
  });

  it('does not blame the apply for a missing reply', () => {
    const run = leading();
    for (const id of [0, 1]) run.step(id, deliver(2, accept(first)), [put('vote'), SYNC, send(2, learn(id))]);
    run.step(2, deliver(0, learn(0)));
    run.step(2, deliver(1, learn(1)), [apply(1, first, 1)]);
    expect(run.wait(2)).toEqual(['answers-executed']);
    expect(run.violations[0]?.due).toBe('reply');
    expect(run.violations[0]?.effect).toBeUndefined();
  });

  it('names no value if only the round of a report is wrong', () => {
    const run = new Run();
    for (const rnd of [2, 5])
      run.step(0, deliver(2, accept(first, rnd)), [put('vote'), SYNC, send(2, learn(0, rnd))]);
    const promise = { type: 'promise', from: 0, to: 2, rnd: 8, slots: [{ slot: 1, vrnd: 2, vval: first }] };
    run.step(0, deliver(2, { type: 'prepare', from: 2, slot: 1, crnd: 8 }), [
      put('rnd'),
      SYNC,
      send(2, promise),
    ]);
    expect(run.violations).toMatchObject([
      { text: 'reported round 2 for slot 1, but had voted there in round 5' },
    ]);
  });
});
