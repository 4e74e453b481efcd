import type { Effect, Message, NodeEvent } from 'harness/author';
import { checkLinearizability, fc } from 'harness/author';
import { expect, it } from 'vitest';
import { replicatedBank } from '../../../labs/bank-common/bank-model.ts';
import { balance, change, deposit, withdrawal } from '../../../labs/bank-common/transactions.ts';
import { NO_OP, request, type Value } from '../../../labs/lab5-multipaxos/checks/interface.ts';
import { DecidedLog } from '../../../labs/lab5-multipaxos/checks/support/decided-log.ts';
import { Outcomes } from '../../../labs/lab5-multipaxos/checks/support/outcomes.ts';
import { AGREEMENT, DURABILITY, EXACTLY_ONCE, VALIDITY } from '../../../labs/lab5-multipaxos/guarantees.ts';

const NODES = [0, 1, 2];
const a = request(100, 1, 'a', deposit(1));
const b = request(101, 1, 'a', deposit(2));
const read = request(102, 1, 'a', balance);
const ok = (balance: number) => ({ ok: true, balance, reason: '' });
const emit = (indication: Message): Effect => ({ type: 'emit', indication });
const apply = (slot: number, val: Value, left: number) =>
  emit({ type: 'apply', slot, val, result: ok(left) });
const reply = ({ clientId, clientSeq }: Value, left: number) =>
  emit({ type: 'reply', clientId, clientSeq, result: ok(left) });

class Run {
  readonly outcomes = new Outcomes(NODES);
  private time = 0;

  step(
    node: number,
    effects: Effect[],
    done = effects.length,
    event: NodeEvent = { type: 'timer', name: 'tick' },
  ) {
    this.outcomes.step({ node, time: this.time++, event, effects, done });
    return this;
  }

  ask(...values: Value[]) {
    for (const val of values)
      this.step(0, [], 0, { type: 'request', client: val.clientId, request: { type: 'request', ...val } });
    return this;
  }

  /** The nodes send their learns for slot 1 to node 0. */
  vote(rnd: number, val: Value, ...nodes: number[]) {
    for (const from of nodes)
      this.step(from, [{ type: 'send', to: 0, message: { type: 'learn', from, slot: 1, rnd, val } }]);
    return this;
  }

  get broken() {
    return [AGREEMENT, DURABILITY, EXACTLY_ONCE, VALIDITY].find((one) => this.outcomes.holds(one) !== true);
  }
}
const start = () => new Run().ask(a, b);

it('two chosen values break agreement before any replica executes one', () => {
  const run = start().vote(0, a, 0, 1).vote(1, b, 2, 2).vote(2, b, 1);
  expect(run.broken).toBeUndefined();
  expect(run.vote(2, b, 2).broken).toBe(AGREEMENT);
});

it('a leader’s own vote chooses nothing while it is unsynced', () => {
  const run = start().step(0, [{ type: 'put', key: 'vote', value: 1 }]);
  expect(run.vote(0, a, 0, 1).vote(2, b, 1, 2).broken).toBeUndefined();
});

it('votes of the first replicas prove nothing after a reconfiguration', () => {
  expect(start().ask(change(2)).vote(0, a, 0, 1).vote(2, b, 1, 2).broken).toBeUndefined();
});

it.each([
  ['value', apply(1, b, 2)],
  ['result', apply(1, a, 7)],
])('another %s in a slot breaks agreement, unless a crash prevents it', (_, other) => {
  const run = start()
    .step(0, [apply(1, a, 1)])
    .step(1, [other], 0);
  expect(run.broken).toBeUndefined();
  expect(run.step(1, [other]).broken).toBe(AGREEMENT);
});

it('a slot may hold several requests', () => {
  const batch = [apply(1, a, 1), apply(1, b, 3)];
  expect(start().step(0, batch).step(1, batch).broken).toBeUndefined();
});

it('an answered request that loses its slot in a crash breaks durability', () => {
  const run = start()
    .step(0, [apply(1, a, 1), reply(a, 1)])
    .step(0, [], 0, { type: 'crash' });
  expect(run.step(0, [apply(1, b, 2)]).broken).toBe(DURABILITY);
});

it('a changed request breaks validity', () => {
  expect(start().step(0, [apply(1, { ...a, account: 'b' }, 1)]).broken).toBe(VALIDITY);
});

it('a second result of a deposit breaks exactly once', () => {
  expect(start().step(0, [apply(1, a, 1), apply(2, a, 2)]).broken).toBe(EXACTLY_ONCE);
  expect(start().step(0, [reply(a, 1), reply(a, 2)]).broken).toBe(EXACTLY_ONCE);
});

it('a read needs no slot and may be repeated, but each answer must be fresh', () => {
  const run = start()
    .step(0, [reply(a, 1)])
    .ask(read)
    .step(0, [reply(read, 1), reply(read, 3)]);
  const verdict = () => checkLinearizability(replicatedBank, run.outcomes.history).verdict;
  expect([run.broken, verdict()]).toEqual([undefined, 'ok']);
  run.step(1, [reply(read, 0)]);
  expect(verdict()).toBe('illegal');
});

it('replicas that execute prefixes of one log break nothing, however often they restart', () => {
  const values = [a, b, read, request(100, 2, 'a', withdrawal(2))];
  const lives = fc.array(fc.tuple(fc.nat(2), fc.nat(10)));
  fc.assert(
    fc.property(fc.array(fc.constantFrom(NO_OP, ...values)), lives, (decided, all) => {
      const log = new DecidedLog(NODES, NODES);
      for (const val of decided) log.append(val);
      const applies = decided.map((val, i) =>
        emit({ type: 'apply', slot: i + 1, val, result: log.at(i + 1)?.result }),
      );
      const run = new Run().ask(...values);
      for (const [node, count] of all)
        run.step(node, applies.slice(0, count)).step(node, [], 0, { type: 'crash' });
      expect(run.broken).toBeUndefined();
    }),
    { seed: 5 },
  );
});

it('tells a log that fills up with one unanswered request from retries', () => {
  const fill = (run: Run, count: number) => {
    for (let slot = 1; slot <= count; slot++) for (const node of NODES) run.step(node, [apply(slot, a, 1)]);
    return run.outcomes.hasNoLivelock();
  };
  expect(fill(start(), 105)).toBe(true);
  expect(fill(start(), 200)).toBe(
    'request a + 1 (100/1) is in 106 slots of the log, and still has no answer',
  );
  expect(fill(start().ask(...Array(20).fill(a)), 200)).toBe(true);
  expect(fill(start().step(0, [reply(a, 1)]), 200)).toBe(true);
});
