import { describe, expect, it } from 'vitest';
import { bankRules } from '../../../labs/lab7-transactions/checks/rules.ts';

const TIMER = { type: 'timer', name: 'tick' };
const TICK = { type: 'setTimer', name: 'tick', ms: 100 };
const send = (to, message) => ({ type: 'send', to, message });
const deliver = (from, message) => ({ type: 'deliver', from, message });
const transfer = (clientId) => ({
  type: 'transfer',
  clientId,
  clientSeq: 1,
  from: 'ann',
  to: 'bob',
  amount: 1,
});
const ask = (clientId) => ({ type: 'request', client: clientId, request: transfer(clientId) });
const prepare = (shard, tx = 'T', clientId = 100) => ({
  type: 'prepare',
  tx,
  shard,
  request: transfer(clientId),
});
const yes = (shard, tx = 'T') => ({ type: 'yes', tx, shard, balances: shard ? { bob: 100 } : { ann: 100 } });
const commit = (shard, writes) => ({ type: 'commit', tx: 'T', shard, writes });
const open = [0, 2, ask(100), send(0, prepare(0)), send(1, prepare(1))];

/** Each step is `[time, node, event, ...effects]`. */
function violations(...steps) {
  const rules = bankRules(3);
  return steps.flatMap(
    ([time, node, event, ...effects]) =>
      rules.step({ node, time, event, effects, done: effects.length }) ?? [],
  );
}

const requirements = (...steps) => violations(...steps).map(({ requirement }) => requirement);

describe('a stuck run', () => {
  it('owes the decision only to the last voter of a shard', () => {
    const withAbort = (to) => [
      open,
      [10, 0, deliver(2, prepare(0)), send(2, yes(0))],
      [20, 2, deliver(0, yes(0))],
      [30, 2, deliver(1, yes(0))],
      [40, 2, deliver(1, { type: 'no', tx: 'T', shard: 1 }), send(to, { type: 'abort', tx: 'T', shard: 0 })],
      [500, 2, ask(101), send(0, prepare(0, 'U', 101))],
    ];
    expect(requirements(...withAbort(1))).toEqual([]);
    expect(requirements(...withAbort(0))).toEqual(['7.4']);
  });

  it.each([
    ['7.7', 2, [open], ask(100)],
    ['7.8', 0, [open, [10, 0, deliver(2, prepare(0)), send(2, yes(0))]], deliver(2, prepare(0))],
  ])('breaks %s only after a timer or a long time', (requirement, node, before, copy) => {
    const steps = [...before, [100, node, copy]];
    expect(requirements(...steps, [600, node, copy])).toEqual([]);
    expect(requirements(...steps, [550, node, TIMER, TICK], [600, node, copy])).toEqual([requirement]);
    expect(requirements(...steps, [2200, node, copy])).toEqual([requirement]);
  });

  it('gives a new owner time to vote on a prepare that it has ignored before', () => {
    const install = { type: 'install', shard: 0, epoch: 1 };
    const copyAt = (time) => [time, 1, deliver(2, prepare(0))];
    const steps = [
      open,
      copyAt(10),
      [20, 0, TIMER, send(1, install)],
      [30, 1, deliver(0, install), send(0, { ...install, type: 'installed' })],
      copyAt(500),
    ];
    expect(requirements(...steps)).toEqual([]);
    expect(requirements(...steps, copyAt(900))).toEqual(['7.16']);
  });

  it('has no deadlock if a shard tries to break the cycle with a message of its own', () => {
    const cycle = (...effects) => [
      open,
      [0, 2, ask(101), send(0, prepare(0, 'U', 101)), send(1, prepare(1, 'U', 101))],
      [10, 0, deliver(2, prepare(0)), send(2, yes(0))],
      [10, 1, deliver(2, prepare(1, 'U', 101)), send(2, yes(1, 'U'))],
      [20, 1, deliver(2, prepare(1)), ...effects],
      ...[20, 2500, 3000].map((time) => [time, 0, deliver(2, prepare(0, 'U', 101))]),
    ];
    expect(requirements(...cycle())).toEqual(['7.2']);
    expect(requirements(...cycle(send(2, { type: 'wound', tx: 'U', shard: 1 })))).toEqual([]);
  });

  it('counts a broadcast as a prepare to the owner', () => {
    const repeat = (time, ...nodes) => [time, 2, TIMER, ...nodes.map((to) => send(to, prepare(0)))];
    const steps = [open, repeat(100, 0, 1), repeat(2200, 1)];
    expect(requirements(...steps)).toEqual([]);
    expect(requirements(...steps, repeat(4300, 1))).toEqual(['7.1']);
  });
});

it('names a wrong value, but leads no adversary to it', () => {
  const found = violations(
    open,
    [20, 2, deliver(0, yes(0))],
    [20, 2, deliver(1, yes(1)), send(0, commit(0, { ann: 7 }))],
  );
  expect(found).toMatchObject([{ rule: 'executes-votes', isPassive: true }]);
});
