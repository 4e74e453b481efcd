/** `linearizability()` judges all replies, although its observer holds operations. */
import assert from 'node:assert';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  explore,
  formatValue,
  GuaranteeMonitor,
  linearizability,
  linearizabilityOfEvents,
  register,
} from '../../src/author.ts';

const options = {
  model: register,
  call: ({ type, value }) => (type === 'other' ? undefined : { clientSeq: 1, input: { type, value } }),
  answer: ({ type, clientId, output }) => ({ kind: type, clientId, clientSeq: 1, output }),
};
const OPERATIONS = linearizability(options);
const EVENTS = linearizabilityOfEvents(options);

const ask = (client: number, type: string, value?: number) => ({
  node: 0,
  event: { type: 'request', client, request: { type, value } },
  effects: [],
  done: 0,
});
const reply = (clientId: number, output?: number | null, type = 'done') => ({
  node: 0,
  event: { type: 'timer', name: 'any' },
  effects: [{ type: 'emit', indication: { type, clientId, output } }],
  done: 1,
});
const factsOf = (steps, { observer } = OPERATIONS) => steps.reduce(observer.next, observer.start);
const own = (holds, observer = OPERATIONS.observer, id = 'own') => ({
  id,
  title: 'Own',
  kind: 'safety',
  observer,
  holds,
});
function monitorAfter(steps, ...guarantees) {
  const monitor = new GuaranteeMonitor(guarantees);
  for (const step of steps) monitor.step(step);
  return monitor;
}
const verdictOf = (guarantee, steps) => monitorAfter(steps, guarantee).holds(guarantee);

const client = fc.nat(2);
const runs = fc.array(
  fc.oneof(
    fc.tuple(client, fc.constantFrom('read', 'write', 'other')).map(([id, type]) => ask(id, type, 1)),
    fc
      .tuple(client, fc.constantFrom(null, 1), fc.constantFrom('done', 'done', 'failed', 'elsewhere'))
      .map((drawn) => reply(...drawn)),
  ),
  { maxLength: 8 },
);
const REPEATED = [ask(1, 'read'), reply(1, null), reply(1, 7)];

describe('a lab that reads operations', () => {
  it('gets each with its first answer, and no failed one', () => {
    const steps = [
      ask(2, 'write', 1),
      ask(3, 'other'),
      ...REPEATED,
      reply(2, null, 'failed'),
      ask(4, 'read'),
    ];
    const input = { type: 'read', value: undefined };
    const expected = [
      { id: '1/1', client: 1, input, call: 2, return: 3, output: null },
      { id: '4/1', client: 4, input, call: 4 },
    ];
    assert.deepStrictEqual(factsOf(steps), expected);
    expect(JSON.stringify(factsOf(steps))).toBe(JSON.stringify(expected));
  });

  it.each(
    Object.entries({
      times: (history) => history.every((one) => one.return !== undefined) || 'open',
      length: (history) => `${history.length}`,
      'the last input': (history) => `${history.at(-1)?.input.type}`,
      JSON: (history) => JSON.stringify(history),
      'formatted facts': (history) => formatValue(history),
      copies: (history) => history.map((one) => ({ ...one })).every((one) => one.return > 0) || 'open',
      clones: (history) => `${structuredClone(history).length}`,
    }),
  )('can read %s', (_, holds) => {
    const law = fc.property(runs, (steps) => {
      expect(verdictOf(own(holds), steps)).toBe(holds(factsOf(steps).map((one) => ({ ...one }))));
    });
    fc.assert(law, { seed: 1 });
  });

  it('can judge a history of its own', () => {
    const write = { id: 1, client: 'a', input: { type: 'write', value: 1 }, call: 0, return: 5 };
    const read = (call: number) => ({
      id: 2,
      client: 'b',
      input: { type: 'read' },
      call,
      return: 9,
      output: null,
    });
    expect(OPERATIONS.holds([write, read(5)])).toBe(true);
    expect(OPERATIONS.holds([write, read(6)])).toContain('the answer to client b');
  });
});

describe('all replies are judged', () => {
  it('as with events, and shown by the same steps', () => {
    const law = fc.property(runs, (steps) => {
      const [actual, expected] = [OPERATIONS, EVENTS].map((one) => {
        const monitor = monitorAfter(steps, one);
        return [monitor.holds(one), monitor.explanation(one.id), monitor.witnesses(one.id)];
      });
      expect(actual).toEqual(expected);
      expect(OPERATIONS.holds(factsOf(steps))).toBe(expected[0]);
    });
    fc.assert(law, { seed: 1 });
  });

  it('in a selection of the operations', () => {
    const without = (id: number) => own((all) => OPERATIONS.holds(all.filter((one) => one.client !== id)));
    const steps = [...REPEATED, ask(2, 'read')];
    expect(verdictOf(without(1), steps)).toBe(true);
    expect(verdictOf(without(2), steps)).toContain('7');
  });
});

describe('the model checker', () => {
  // The node's state never changes, so only the observer can tell that the second copy got another answer.
  const setup = {
    nodes: 2,
    make: (env) => ({
      onRequest: (clientId) => env.emit({ type: 'done', clientId, output: env.id === 0 ? null : 7 }),
    }),
    network: { kind: 'unordered', duplicates: false },
    events: [0, 1].map((node) => ({ node, client: 100, request: { type: 'read' } })),
  };
  const { observer } = OPERATIONS;

  it('judges a repeated reply', () => {
    const within = (world) =>
      world.observed(observer.name).every((one) => one.return > 0 && one.output === null);
    expect(explore({ ...setup, within, guarantees: [OPERATIONS] }).failure?.message).toContain('7');
  });

  it('has as many worlds as with events, also if the history is part of another state', () => {
    const nested = {
      name: 'a',
      start: { all: [] },
      next: ({ all }, step) => ({ all: observer.next(all, step) }),
    };
    const worldsWith = (one) => explore({ ...setup, observers: [one] }).worlds;
    expect([observer, nested].map(worldsWith)).toEqual([EVENTS.observer, EVENTS.observer].map(worldsWith));
  });
});
