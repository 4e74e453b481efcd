import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canReach, explore, reach } from '../../src/explore/explore.ts';
import { indications } from '../../src/explore/worlds/observer.ts';
import { InteractiveRun } from '../../src/interactive/interactive-run.ts';

const emitted = (world) => world.observed('indications').map(({ indication }) => indication.type);
const emits = (type) => ({ name: type, holds: (world) => emitted(world).includes(type) });
const neverBoth = (a, b) => ({
  name: `never ${a} and ${b}`,
  holds: (world) => !emits(a).holds(world) || !emits(b).holds(world),
});
const requestsIn = (steps) => steps.slice(1).map(({ event }) => event.request.type);

/** One node that gets each of these requests once, in any order. */
const oneNode = (types, make) => ({
  nodes: 1,
  make,
  network: { kind: 'unordered', duplicates: false },
  observers: [indications()],
  events: types.map((type) => ({ node: 0, client: 100, request: { type } })),
});

it('keeps the identity of a constant', () => {
  const NONE = { round: 0 };
  const make = (env) => ({
    vote: NONE,
    onRequest() {
      env.emit({ type: this.vote === NONE ? 'none' : 'copy' });
    },
  });
  const result = explore({ ...oneNode(['a', 'b'], make), invariants: [neverBoth('copy', 'copy')] });
  expect(result).toMatchObject({ verdict: 'pass', ended: 'exhausted', worlds: 4 });
});

describe('a node that hides its first request in a closure', () => {
  /** It looks the same after either request. So the tables let it say "b" first, and later remember "a". */
  const setup = (onLater) =>
    oneNode(['a', 'b', 'c', 'd'], (env) => {
      let first = '';
      return {
        count: 0,
        onRequest(_client, { type }) {
          if (++this.count > 1) return onLater({ env, first, type, count: this.count });
          first = type;
          env.emit({ type });
        },
      };
    });
  const remember = ({ env, first }) => env.emit({ type: first });
  const invariants = [neverBoth('a', 'b'), neverBoth('late', 'late')];

  it('is not blamed for a run that it can’t make', () => {
    const result = explore({ ...setup(remember), invariants });
    expect(result.verdict).toBe('pass');
    expect(result.notes).toEqual([expect.stringContaining('state outside their fields')]);
  });

  it('is not blamed for an exception that it can’t throw', () => {
    const rejectRepeated = ({ first, type }) => {
      if (first === type) throw new Error('a request came twice');
    };
    expect(explore(setup(rejectRepeated))).toMatchObject({ verdict: 'pass', ended: 'exhausted' });
  });

  it('does not reach a goal by a run that it can’t make', () => {
    const goal = { name: 'both', holds: (world) => !neverBoth('a', 'b').holds(world) };
    expect(canReach(goal, setup(remember)).failure?.type).toBe('unreached');
  });

  it('fails for an exception that the tables miss', () => {
    const throwLast = ({ first, count }) => {
      if (first === 'c' && count === 4) throw new Error('real');
    };
    expect(explore(setup(throwLast)).failure).toMatchObject({ type: 'error', error: { message: 'real' } });
  });

  it('is noticed if only its storage depends on that request', () => {
    const storeLast = ({ env, first, count }) => {
      if (count < 4) return;
      env.storage.put('first', first);
      env.storage.sync();
    };
    expect(explore(setup(storeLast)).notes).toEqual([expect.stringContaining('state outside their fields')]);
  });

  const failsLate = setup((call) => (call.count === 4 ? call.env.emit({ type: 'late' }) : remember(call)));

  it('is searched further after such a run', () => {
    const result = explore({ ...failsLate, invariants });
    expect(result).toMatchObject({ depth: 4, failure: { invariant: 'never late and late' } });
  });

  it('shows a person only what it really does', () => {
    const run = new InteractiveRun(failsLate, [{ invariants }]);
    const request = (type) => ({ type: 'request', node: 0, client: 100, request: { type } });
    const start = run.start();
    for (const type of ['a', 'b']) {
      const { steps } = run.after(run.after(start, request(type)), request('c'));
      expect(steps.at(-1).effects).toEqual([{ type: 'emit', indication: { type } }]);
    }
    expect(run.search(start, () => false).search.continue()).toMatchObject({ ended: 'found', steps: 4 });
  });
});

describe('a node whose whole state is in a closure', () => {
  const setup = oneNode(['a', 'b', 'c', 'noise'], (env) => {
    let word = '';
    return {
      onRequest(_client, { type }) {
        if (type !== 'noise') word += type;
        if (word.length > 1) env.emit({ type: word });
      },
    };
  });

  it('has enough worlds if random walks find them', () => {
    expect(explore({ ...setup, minWorlds: 13 })).toMatchObject({ verdict: 'pass', worlds: 1 });
    expect(explore({ ...setup, minWorlds: 100 }).failure?.type).toBe('too-few');
  });

  it('fails with a run without needless steps', () => {
    const { failure } = explore({ ...setup, invariants: [neverBoth('cab', 'cab')] });
    expect(requestsIn(failure.steps)).toEqual(['c', 'a', 'b']);
  });

  it('begins the next stage with the state that it really has', () => {
    expect(requestsIn(reach(emits('ba'), setup).canReach(emits('bac'), {}).path)).toEqual(['b', 'a', 'c']);
    expect(reach(emits('ba'), setup).canReach(emits('abc'), {}).verdict).toBe('fail');
  });
});

it('fails a random state machine only for a real run, and misses none if its state is visible', () => {
  const transition = fc.record({ next: fc.nat(3), output: fc.constantFrom('', '', '', 'x', 'y') });
  const row = fc.record({ a: transition, b: transition, c: transition });
  const verdicts = new Set();
  fc.assert(
    fc.property(fc.tuple(row, row, row, row), fc.constantFrom(1, 2, 4), (machine, visibleStates) => {
      const make = (env) => {
        let state = 0;
        return {
          visible: 0,
          onRequest(_client, { type }) {
            const { next, output } = machine[state][type];
            state = next;
            this.visible = next % visibleStates;
            if (output !== '') env.emit({ type: output });
          },
        };
      };
      const isHarmful = (types) => {
        const outputs = new Set();
        const node = make({ emit: ({ type }) => outputs.add(type) });
        for (const type of types) node.onRequest(100, { type });
        return outputs.size === 2;
      };
      const { verdict, failure } = explore({
        ...oneNode([...'abc'], make),
        invariants: [neverBoth('x', 'y')],
      });
      verdicts.add(verdict);
      if (visibleStates === machine.length)
        expect(verdict).toBe(['abc', 'acb', 'bac', 'bca', 'cab', 'cba'].some(isHarmful) ? 'fail' : 'pass');
      if (failure !== undefined) expect(isHarmful(requestsIn(failure.steps))).toBe(true);
    }),
    { numRuns: 60 },
  );
  expect(verdicts.size).toBe(2);
});

it('ends the search of a node that grows without bound', () => {
  const make = (env) => ({
    log: '',
    onStart: () => env.setTimer('tick', 1),
    onTimer() {
      this.log += 'x'.repeat(1000);
      env.setTimer('tick', 1);
    },
  });
  const result = explore(oneNode([], make));
  expect(result).toMatchObject({ verdict: 'pass', ended: 'limit' });
  expect(result.notes).toEqual([expect.stringContaining('node.log.length')]);
});
