import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Conditions, type Delay, type Fate, Network } from '../../../src/sim/network/network.ts';

const EVEN: Delay = { min: 1, max: 10, shape: 'even' };
const RELIABLE: Conditions = { delay: EVEN, loss: 0, duplication: 0 };
const LOSSY: Conditions = { delay: EVEN, loss: 200, duplication: 200 };

interface Routed {
  readonly fate: Fate;
  /** The delays of the message and its duplicate, unless they are lost. */
  readonly delays: readonly number[];
}

/** Sends `count` messages over one link. */
function route(network: Network, count: number, from = 0, to = 1): Routed[] {
  return Array.from({ length: count }, () => {
    const fate = network.route(from, to);
    const { delay, secondDelay } = network;
    const delays = fate === 'sent' ? [delay] : fate === 'duplicated' ? [delay, secondDelay] : [];
    return { fate, delays };
  });
}

function countFates(messages: readonly Routed[]): Partial<Record<Fate, number>> {
  const counts: Partial<Record<Fate, number>> = {};
  for (const { fate } of messages) counts[fate] = (counts[fate] ?? 0) + 1;
  return counts;
}

const delaysOf = (messages: readonly Routed[]) => messages.flatMap(({ delays }) => delays);

const anyConditions = fc.record({
  delay: fc
    .record({ min: fc.nat(50), span: fc.nat(200), shape: fc.constantFrom('even' as const, 'tail' as const) })
    .map(({ min, span, shape }): Delay => ({ min, max: min + span, shape })),
  loss: fc.nat(1000),
  duplication: fc.nat(1000),
});

describe('fair-loss links', () => {
  it('lose and duplicate the configured share of messages', () => {
    fc.assert(
      fc.property(fc.nat(), fc.nat(1000), fc.nat(1000), (seed, loss, duplication) => {
        const network = new Network(2, seed, { delay: EVEN, loss, duplication });
        const { lost = 0, duplicated = 0 } = countFates(route(network, 10_000));
        expect(Math.abs(lost - 10 * loss)).toBeLessThan(350);
        expect(Math.abs(duplicated - ((10_000 - lost) * duplication) / 1000)).toBeLessThan(350);
      }),
      { numRuns: 20 },
    );
  });

  it('are independent of each other', () => {
    const alone = route(new Network(3, 5, LOSSY), 100, 1, 2);
    const busy = new Network(3, 5, LOSSY);
    const amongOthers = alone.map(() => {
      route(busy, 3, 0, 1);
      route(busy, 1, 2, 1);
      route(busy, 2, 1, 1);
      return route(busy, 1, 1, 2)[0];
    });
    expect(amongOthers).toEqual(alone);
    expect(route(new Network(3, 5, LOSSY), 100, 2, 1)).not.toEqual(alone);
  });

  it('delay a message equally, whatever the probabilities of loss and duplication', () => {
    fc.assert(
      fc.property(
        fc.nat(),
        anyConditions,
        fc.nat(1000),
        fc.nat(1000),
        (seed, conditions, loss, duplication) => {
          const a = route(new Network(2, seed, conditions), 50);
          const b = route(new Network(2, seed, { ...conditions, loss, duplication }), 50);
          for (const [i, { delays }] of a.entries()) {
            const otherDelays = b[i]?.delays ?? [];
            const count = Math.min(delays.length, otherDelays.length);
            expect(otherDelays.slice(0, count)).toEqual(delays.slice(0, count));
          }
        },
      ),
    );
  });

  it('lose a subset of the messages if the probability of loss decreases', () => {
    fc.assert(
      fc.property(fc.nat(), anyConditions, fc.nat(1000), (seed, conditions, loss) => {
        const less = route(
          new Network(2, seed, { ...conditions, loss: Math.min(loss, conditions.loss) }),
          50,
        );
        const more = route(
          new Network(2, seed, { ...conditions, loss: Math.max(loss, conditions.loss) }),
          50,
        );
        for (const [i, { fate }] of less.entries()) if (fate === 'lost') expect(more[i]?.fate).toBe('lost');
      }),
    );
  });

  it('follow new conditions immediately', () => {
    const network = new Network(2, 1, { ...RELIABLE, loss: 1000 });
    expect(countFates(route(network, 5))).toEqual({ lost: 5 });
    network.conditions = RELIABLE;
    expect(network.conditions).toBe(RELIABLE);
    expect(countFates(route(network, 5))).toEqual({ sent: 5 });
  });
});

describe('delays', () => {
  const tally = (delay: Delay) => {
    const counts = new Map<number, number>();
    for (const { delays } of route(new Network(2, 1, { ...RELIABLE, delay }), 10_000)) {
      for (const ms of delays) counts.set(ms, (counts.get(ms) ?? 0) + 1);
    }
    return Object.fromEntries(counts);
  };

  it('are uniform from `min` to `max`', () => {
    const counts = tally(EVEN);
    expect(Object.keys(counts).map(Number)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    for (const count of Object.values(counts)) expect(Math.abs(count - 1000)).toBeLessThan(200);
  });

  it('with a tail are mostly near `min`, but can reach `max`', () => {
    const counts = tally({ min: 1, max: 10, shape: 'tail' });
    expect(counts[1]).toBeGreaterThan(4500);
    expect(counts[10]).toBeGreaterThan(100);
    expect(counts[10]).toBeLessThan(250);
  });

  it('are always integers from `min` to `max`', () => {
    fc.assert(
      fc.property(fc.nat(), anyConditions, (seed, conditions) => {
        const { min, max } = conditions.delay;
        for (const ms of delaysOf(route(new Network(2, seed, conditions), 50))) {
          expect(Number.isInteger(ms) && ms >= min && ms <= max).toBe(true);
        }
      }),
    );
  });

  it('of a message and its duplicate are independent', () => {
    const messages = route(new Network(2, 1, { ...RELIABLE, duplication: 1000 }), 1000);
    // With 10 possible delays, one pair in ten is equal.
    const same = messages.filter(({ delays: [first, second] }) => first === second).length;
    expect(Math.abs(same - 100)).toBeLessThan(40);
  });

  it('increase on a slow link, in one direction', () => {
    const plain = route(new Network(3, 1, RELIABLE), 20);
    const back = route(new Network(3, 1, RELIABLE), 20, 1, 0);
    const network = new Network(3, 1, RELIABLE);
    network.slow(0, 1, 70);
    network.slow(0, 1, 30);
    expect(delaysOf(route(network, 10))).toEqual(delaysOf(plain.slice(0, 10)).map((ms) => ms + 100));
    expect(route(network, 20, 1, 0)).toEqual(back);
    network.slow(0, 1, -100);
    expect(delaysOf(route(network, 10))).toEqual(delaysOf(plain.slice(10)));
  });

  it('never fall below their normal values', () => {
    const network = new Network(2, 1, RELIABLE);
    network.slow(0, 1, 5);
    network.slow(0, 1, -50);
    network.slow(0, 1, 7);
    const plain = delaysOf(route(new Network(2, 1, RELIABLE), 20));
    expect(delaysOf(route(network, 20))).toEqual(plain.map((ms) => ms + 7));
  });
});

describe('a cut link', () => {
  it('loses all messages in one direction, and does not change later ones', () => {
    const uncut = route(new Network(2, 3, LOSSY), 30);
    const network = new Network(2, 3, LOSSY);
    const before = route(network, 10);
    network.cut(0, 1);
    expect(countFates(route(network, 10))).toEqual({ cut: 10 });
    expect(countFates(route(network, 10, 1, 0)).cut).toBeUndefined();
    network.restore(0, 1);
    const after = route(network, 10);
    expect([...before, ...after]).toEqual([...uncut.slice(0, 10), ...uncut.slice(20)]);
  });

  it('works again after as many `restore` calls as `cut` calls', () => {
    fc.assert(
      fc.property(fc.array(fc.boolean(), { maxLength: 60 }), (calls) => {
        const network = new Network(2, 1, RELIABLE);
        let cuts = 0;
        for (const shouldCut of calls) {
          if (shouldCut) network.cut(0, 1);
          else network.restore(0, 1);
          cuts = Math.max(0, cuts + (shouldCut ? 1 : -1));
          expect(network.route(0, 1)).toBe(cuts > 0 ? 'cut' : 'sent');
        }
      }),
    );
  });

  it('works normally after `heal`', () => {
    const network = new Network(2, 1, RELIABLE);
    network.cut(0, 1);
    network.cut(0, 1);
    network.slow(0, 1, 500);
    network.heal();
    expect(route(network, 20)).toEqual(route(new Network(2, 1, RELIABLE), 20));
  });
});

describe('a message from a node to itself', () => {
  it('always arrives after the minimum delay', () => {
    fc.assert(
      fc.property(fc.nat(), anyConditions, (seed, conditions) => {
        const network = new Network(2, seed, conditions);
        network.cut(1, 1);
        network.slow(1, 1, 9);
        const expected: Routed = { fate: 'sent', delays: [conditions.delay.min] };
        expect(route(network, 20, 1, 1)).toEqual(new Array(20).fill(expected));
      }),
    );
  });

  it('can be withheld', () => {
    const network = new Network(2, 1, RELIABLE);
    network.withhold({ from: 1, to: 1, count: 1 });
    expect(route(network, 3, 1, 1).map(({ fate }) => fate)).toEqual(['sent', 'withheld', 'sent']);
  });
});

describe('a withheld message', () => {
  it('is lost without any change to other messages', () => {
    const conditions: Conditions = { delay: EVEN, loss: 0, duplication: 300 };
    const network = new Network(3, 1, conditions);
    network.withhold({ from: 0, to: 1, count: 2 });
    network.withhold({ from: 2, to: 0, count: 0 });
    for (const [from, to, withheld] of [
      [0, 1, 2],
      [2, 0, 0],
      [1, 0, -1],
      [0, 2, -1],
    ] as const) {
      const normal = route(new Network(3, 1, conditions), 20, from, to);
      const fates = route(network, 20, from, to).map(({ fate }) => fate);
      expect(fates).toEqual(normal.map(({ fate }, i) => (i === withheld ? 'withheld' : fate)));
    }
  });

  it('is identified by the number of messages sent before, including lost ones', () => {
    const network = new Network(2, 1, RELIABLE);
    network.withhold({ from: 0, to: 1, count: 3 });
    network.cut(0, 1);
    route(network, 2);
    network.restore(0, 1);
    expect(route(network, 3).map(({ fate }) => fate)).toEqual(['sent', 'withheld', 'sent']);
  });
});
