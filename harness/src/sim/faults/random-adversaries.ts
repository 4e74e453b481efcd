import fc, { type Arbitrary } from 'fast-check';
import { type AdversaryFault, DEFAULT_FAULTS } from './adversary-plan.ts';
import { type Schedule, STABLE } from './schedule.ts';

export interface AdversaryOptions {
  /** The minimum and maximum number of nodes. Three find most bugs soonest. */
  readonly nodes: readonly [number, number];
  /** For how long the adversary acts after the call of `play`, in virtual ms. */
  readonly duration: number;
  /** About how long nodes wait before they retry, in ms. Faults last up to a few times as long. */
  readonly timeout: number;
  /** The possible faults. By default: all but `late-requests`. */
  readonly faults?: readonly AdversaryFault[];
}

/** Random schedules whose faults an adversary chooses during the run. The judge shrinks them by removing moves. */
export function adversaries(options: AdversaryOptions): Arbitrary<Schedule> {
  const { duration, timeout, faults = DEFAULT_FAULTS } = options;
  const [min, max] = options.nodes;
  // The conditions of the network also apply to clients, whose requests and answers the adversary can't lose or delay.
  const sometimes = (fault: AdversaryFault, usual: number, faulty: number): Arbitrary<number> =>
    faults.includes(fault) ? fc.constantFrom(usual, usual, usual, faulty) : fc.constant(usual);
  const drawn = fc.record({
    nodes: fc.integer({ min, max }),
    seed: fc.maxSafeNat(),
    loss: sometimes('loss', 0, 100),
    duplication: sometimes('duplication', 0, 200),
    maxDelay: sometimes('delay', STABLE.delay.max, Math.ceil(timeout / 3)),
  });
  return fc.noBias(fc.noShrink(drawn)).map(({ nodes, seed, loss, duplication, maxDelay }) => ({
    kind: 'schedule',
    nodes,
    seed,
    conditions: { delay: { ...STABLE.delay, max: maxDelay }, loss, duplication },
    faults: [],
    clockRates: [],
    stableAt: duration,
    adversary: { faults: [...faults], timeout, seeds: [{ step: 0, seed }] },
  }));
}
