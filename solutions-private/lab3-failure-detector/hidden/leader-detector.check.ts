import { checksOf, expect, fc, listener, note, type ObservedCall, property } from 'harness/author';
import type { Lab3, LeaderObserver } from '../../../labs/lab3-failure-detector/checks/interface.ts';
import {
  expectLeader,
  expectNotified,
} from '../../../labs/lab3-failure-detector/checks/support/leader-expectations.ts';

const check = checksOf<Lab3>('leader-detector');

type Call = { readonly type: 'suspect' | 'restore'; readonly index: number };
type Subscription = { readonly type: 'subscribe'; readonly throws: boolean };

/** Integers, mostly from 0 to `usualMax`. */
function mostlyUpTo(usualMax: number): fc.Arbitrary<number> {
  return fc.oneof(
    { weight: 8, arbitrary: fc.nat(usualMax) },
    { weight: 1, arbitrary: fc.integer({ min: -5, max: -1 }) },
    { weight: 1, arbitrary: fc.integer({ min: 90, max: 1_000_000 }) },
  );
}

const ids = fc.uniqueArray(mostlyUpTo(12), { maxLength: 8 });
const call: fc.Arbitrary<Call> = fc.record({
  type: fc.constantFrom('suspect', 'restore'),
  index: mostlyUpTo(7),
});
const subscription: fc.Arbitrary<Subscription> = fc.record({
  type: fc.constant('subscribe'),
  throws: fc.boolean(),
});
// Without `size`, arrays are much shorter than `maxLength`.
const calls = fc.array(call, { maxLength: 20, size: 'max' });
const steps = fc.array(fc.oneof({ weight: 4, arbitrary: call }, { weight: 1, arbitrary: subscription }), {
  maxLength: 25,
  size: 'max',
});

/** The specification: the nodes, and which of them are suspected. */
class Suspicions {
  readonly #nodes: readonly number[];
  readonly #suspected = new Set<number>();

  constructor(nodes: readonly number[]) {
    this.#nodes = nodes;
  }

  get leader(): number {
    return Math.max(-1, ...this.#nodes.filter((id) => !this.#suspected.has(id)));
  }

  /** Takes a call, and returns the id to call the detector with. An index without a node is used as an unknown id. */
  add({ type, index }: Call): number {
    const id = this.#nodes[index] ?? index;
    if (type === 'suspect') this.#suspected.add(id);
    else this.#suspected.delete(id);
    return id;
  }
}

check(
  'leader-always-right',
  {
    title: 'The leader is correct after any sequence of suspicions',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.10', '3.11', '3.12', '3.13'],
    hint: 'Try long sequences of `suspect` and `restore`, with negative, large and unknown ids.',
  },
  property(
    [ids, calls],
    (student, nodes, sequence) => {
      const detector = new student.MonLeaderDetector([...nodes]);
      const suspicions = new Suspicions(nodes);
      expectLeader(detector, suspicions.leader, 'the leader at the start');
      for (const next of sequence) {
        detector[next.type](suspicions.add(next));
        expectLeader(detector, suspicions.leader, 'the leader');
      }
    },
    { runs: 200 },
  ),
);

/**
 * A wrong leader gives a wrong notification too, so the leader is compared first. If only a notification is wrong, the steps are
 * repeated up to the call that caused it, because a report shows the code of the last call.
 */
function playSteps(
  student: Lab3,
  nodes: readonly number[],
  sequence: readonly (Call | Subscription)[],
  isRepeat = false,
): void {
  const detector = new student.MonLeaderDetector([...nodes]);
  const suspicions = new Suspicions(nodes);
  const observers: { name: string; heard: readonly ObservedCall[]; expected: number[] }[] = [];
  const expectAllNotified = (): void => {
    for (const { name, heard, expected } of observers) expectNotified(name, heard, expected);
  };
  for (const next of sequence) {
    if (next.type === 'subscribe') {
      const name = `S${observers.length + 1}`;
      const { observer, heard } = listener<LeaderObserver>(name, 'onTrust', { throws: next.throws });
      detector.subscribe(observer);
      observers.push({ name, heard, expected: [] });
      if (isRepeat) expectAllNotified();
      continue;
    }
    const before = suspicions.leader;
    detector[next.type](suspicions.add(next));
    const { leader } = suspicions;
    if (leader !== before) for (const { expected } of observers) expected.push(leader);
    if (isRepeat) expectAllNotified();
    expectLeader(detector, leader, 'the leader');
    try {
      expectAllNotified();
    } catch (error) {
      if (!isRepeat) {
        note('// Again, up to the first wrong notification:');
        playSteps(student, nodes, sequence, true);
      }
      throw error;
    }
  }
}

check(
  'every-change-notified',
  {
    title: 'Each observer is notified of exactly the changes since it subscribed',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.10', '3.13', '3.15', '3.16', '3.18'],
    hint: 'Try observers that subscribe late, and observers that throw.',
  },
  property([ids, steps], (student, nodes, sequence) => playSteps(student, nodes, sequence), { runs: 200 }),
);

check(
  'notified-after-change',
  {
    title: 'leader() returns the new leader while observers are notified',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.17'],
    hint: 'Update the state before you call `onTrust`.',
  },
  (student) => {
    const detector = new student.MonLeaderDetector([0, 1, 2]);
    const seen: number[] = [];
    const { observer } = listener<LeaderObserver>('A', 'onTrust', {
      andThen: () => seen.push(detector.leader()),
    });
    detector.subscribe(observer);
    // A call from `subscribe` breaks another requirement.
    seen.length = 0;
    detector.suspect(2);
    expect(seen, 'the results of leader() in onTrust').toEqual([1]);
    detector.suspect(1);
    expect(seen, 'the results of leader() in onTrust').toEqual([1, 0]);
    detector.restore(2);
    expect(seen, 'the results of leader() in onTrust').toEqual([1, 0, 2]);
  },
);
