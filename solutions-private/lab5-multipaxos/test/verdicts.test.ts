/** What a broken rule of Lab 5 says, and which steps it names. */
import type { Message, NodeId } from 'harness/author';
import { describe, expect, it } from 'vitest';
import { apply, deliver, first, other, put, Run, START, SYNC, send, TICK } from './steps.ts';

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

it('claims no earlier execution when the first apply has a wrong slot', () => {
  const run = new Run();
  run.step(2, START);
  expect(run.step(2, TICK, [apply(0, first, 1)])).toBe('in-order');
  expect(run.violations[0].text).toBe('emitted apply for slot 0, but slot 1 is next');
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
