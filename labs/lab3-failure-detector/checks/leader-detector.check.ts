import { checksOf, expect, fc, listener, property } from 'harness/author';
import { type Lab3, type LeaderObserver, leaders } from './interface.ts';
import { expectLeader, expectNotified } from './support/leader-expectations.ts';

const check = checksOf<Lab3>('leader-detector');

check(
  'highest-leads',
  {
    title: 'At the start, the node with the highest id is the leader',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.10'],
  },
  (student) => {
    for (const ids of [[0, 1, 2], [2, 1, 0], [5, 9, 7], [4]]) {
      const detector = new student.MonLeaderDetector([...ids]);
      expect(detector.leader(), 'the leader at the start').toBe(Math.max(...ids));
    }
  },
);

check(
  'ids-are-numbers',
  {
    title: 'Ids are compared as numbers: 10 is higher than 9',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.10'],
    hint: 'Without a function, `sort()` compares strings.',
  },
  (student) => {
    const detector = new student.MonLeaderDetector([9, 10, 100, 20]);
    expect(detector.leader(), 'the leader of 9, 10, 100 and 20').toBe(100);
    detector.suspect(100);
    expect(detector.leader(), 'the leader after suspect(100)').toBe(20);
    detector.suspect(20);
    expect(detector.leader(), 'the leader after suspect(20)').toBe(10);
  },
);

check(
  'suspected-is-replaced',
  {
    title: 'A suspected leader is replaced by the next highest node',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.10'],
  },
  (student) => {
    const detector = new student.MonLeaderDetector([3, 0, 2, 1]);
    for (const id of [3, 2, 1]) {
      detector.suspect(id);
      expect(detector.leader(), `the leader after suspect(${id})`).toBe(id - 1);
    }
  },
);

check(
  'others-do-not-matter',
  {
    title: 'Suspicions of lower nodes keep the leader, but are remembered',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.10'],
  },
  (student) => {
    const detector = new student.MonLeaderDetector([0, 1, 2, 3]);
    detector.suspect(1);
    expect(detector.leader(), 'the leader after suspect(1)').toBe(3);
    detector.suspect(2);
    detector.restore(1);
    expect(detector.leader(), 'the leader while only node 2 is suspected').toBe(3);
    detector.suspect(3);
    expect(detector.leader(), 'the leader while nodes 2 and 3 are suspected').toBe(1);
  },
);

check(
  'restored-leads-again',
  {
    title: 'A restored node with a higher id is the leader again',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.10'],
  },
  (student) => {
    const detector = new student.MonLeaderDetector([0, 1, 2]);
    detector.suspect(2);
    detector.suspect(1);
    detector.restore(1);
    expect(detector.leader(), 'the leader after restore(1), while node 2 is suspected').toBe(1);
    detector.restore(2);
    expect(detector.leader(), 'the leader after restore(2)').toBe(2);
  },
);

check(
  'none-left',
  {
    title: 'If all nodes are suspected, the leader is UNKNOWN_ID',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.11'],
  },
  (student) => {
    expect(student.UNKNOWN_ID, 'UNKNOWN_ID').toBe(-1);
    const detector = new student.MonLeaderDetector([0, 1, 2]);
    for (const id of [1, 0, 2]) detector.suspect(id);
    expectLeader(detector, -1, 'the leader while all nodes are suspected');
    detector.restore(0);
    expect(detector.leader(), 'the leader after restore(0)').toBe(0);
    expectLeader(new student.MonLeaderDetector([]), -1, 'the leader of no nodes');
  },
);

check(
  'negative-ignored',
  { title: 'Negative ids must be ignored', points: 1, stage: 'leader-detector', requires: ['3.12'] },
  (student) => {
    const detector = new student.MonLeaderDetector([-3, 1, -7, 0]);
    expect(detector.leader(), 'the leader of -3, 1, -7 and 0').toBe(1);
    detector.suspect(1);
    detector.suspect(0);
    expectLeader(detector, -1, 'the leader while nodes 0 and 1 are suspected');
    expectLeader(new student.MonLeaderDetector([-5, -2]), -1, 'the leader of -5 and -2');
  },
);

check(
  'unknown-ids',
  {
    title: 'Repeated calls and unknown ids have no effect',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.13'],
  },
  (student) => {
    const detector = new student.MonLeaderDetector([0, 1, 2]);
    for (const id of [99, -4]) {
      detector.suspect(id);
      detector.restore(id);
    }
    detector.restore(55);
    expect(detector.leader(), 'the leader after calls with unknown ids').toBe(2);
    detector.suspect(2);
    detector.suspect(2);
    expect(detector.leader(), 'the leader after suspect(2), twice').toBe(1);
    detector.restore(2);
    expect(detector.leader(), 'the leader after restore(2), once').toBe(2);
  },
);

check(
  'own-copy-of-ids',
  {
    title: "The caller's array is neither changed nor kept",
    points: 1,
    stage: 'leader-detector',
    requires: ['3.14'],
  },
  (student) => {
    const ids = [1, 2, 0];
    const detector = new student.MonLeaderDetector(ids);
    expect(ids, 'the array after the constructor').toEqual([1, 2, 0]);
    expect(Object.isFrozen(ids), 'whether the array is frozen').toBe(false);
    ids.push(7);
    ids[0] = 6;
    detector.suspect(2);
    expect(detector.leader(), 'the leader after suspect(2), when the caller has changed its array').toBe(1);
  },
);

check(
  'changes-notified',
  {
    title: 'Each observer is notified once of each change of the leader',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.15'],
  },
  (student) => {
    const detector = new student.MonLeaderDetector([0, 1, 2]);
    const a = listener<LeaderObserver>('A', 'onTrust');
    const b = listener<LeaderObserver>('B', 'onTrust');
    detector.subscribe(a.observer);
    detector.subscribe(b.observer);
    const expectBoth = (expected: readonly number[]): void => {
      expectNotified('A', a.heard, expected);
      expectNotified('B', b.heard, expected);
    };
    detector.suspect(2);
    expectBoth([1]);
    detector.suspect(1);
    expectBoth([1, 0]);
    detector.restore(2);
    expectBoth([1, 0, 2]);
    detector.suspect(0);
    expectBoth([1, 0, 2]);
    // A wrong leader would give a wrong notification too, so another detector rules that out first.
    const other = new student.MonLeaderDetector([0, 1, 2]);
    for (const id of [1, 0, 2]) other.suspect(id);
    expectLeader(other, -1, 'the leader while all nodes are suspected');
    detector.suspect(2);
    expectBoth([1, 0, 2, -1]);
    expectLeader(detector, -1, 'the leader while all nodes are suspected');
  },
);

check(
  'no-change-no-call',
  {
    title: 'Observers are not notified while the leader stays the same',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.16'],
  },
  (student) => {
    const detector = new student.MonLeaderDetector([0, 1, 2, 3]);
    const a = listener<LeaderObserver>('A', 'onTrust');
    detector.subscribe(a.observer);
    expect(a.heard.length, 'notifications after subscribe').toBe(0);
    for (const [method, id] of [
      ['suspect', 1],
      ['restore', 1],
      ['restore', 3],
      ['suspect', 99],
    ] as const) {
      detector[method](id);
      expect(leaders(a.heard), 'notifications while the leader is 3').toEqual([]);
    }
    for (const id of [3, 3, 0]) {
      detector.suspect(id);
      expect(leaders(a.heard), 'notifications after one change').toEqual([2]);
    }
    detector.leader();
    expect(leaders(a.heard), 'notifications after one change').toEqual([2]);
  },
);

check(
  'observer-throws',
  {
    title: 'An observer that throws affects neither the caller nor the other observers',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.15', '3.18'],
  },
  (student) => {
    const detector = new student.MonLeaderDetector([0, 1, 2]);
    const bad = listener<LeaderObserver>('Bad', 'onTrust', { throws: true });
    const good = listener<LeaderObserver>('Good', 'onTrust');
    detector.subscribe(bad.observer);
    detector.subscribe(good.observer);
    detector.suspect(2);
    expectNotified('Good', good.heard, [1]);
    expectNotified('Bad', bad.heard, [1]);
    expect(detector.leader(), 'the leader after suspect(2)').toBe(1);
    detector.restore(2);
    expectNotified('Bad', bad.heard, [1, 2]);
    expectNotified('Good', good.heard, [1, 2]);
  },
);

const ids = fc.uniqueArray(fc.nat(12), { minLength: 1, maxLength: 6 });
/** The index of a node, so that the same nodes are suspected and restored often. Higher numbers are unknown ids. */
const index = fc.nat(7);

check(
  'agreement',
  {
    title: 'The same suspicions lead to the same leader, in any order',
    points: 1,
    stage: 'leader-detector',
    requires: ['3.10', '3.13'],
  },
  property(
    [ids, fc.array(index, { maxLength: 8 }), fc.array(index, { maxLength: 4 })],
    (student, nodes, suspectedAt, restoredAt) => {
      const suspected = suspectedAt.map((at) => nodes[at] ?? at);
      const restored = restoredAt.map((at) => nodes[at] ?? at);
      const one = new student.MonLeaderDetector([...nodes]);
      for (const id of suspected) one.suspect(id);
      for (const id of restored) one.restore(id);
      const left = suspected.filter((id) => !restored.includes(id)).sort((a, b) => b - a);
      const other = new student.MonLeaderDetector([...nodes].reverse());
      for (const id of left) other.suspect(id);
      const highest = Math.max(-1, ...nodes.filter((id) => !left.includes(id)));
      expectLeader(one, highest, 'the leader');
      expectLeader(other, highest, 'the leader of a detector with the same suspicions');
    },
    { runs: 300 },
  ),
);
