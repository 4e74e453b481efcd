import {
  adversaries,
  checksOf,
  expect,
  fc,
  formatCount,
  type NodeId,
  optionalFeature,
  property,
  requirement,
  schedules,
} from 'harness/author';
import {
  balance,
  change,
  deposit,
  deposits,
  orders,
  reconfigurations,
  reconfigure,
  refused,
} from '../../bank-common/transactions.ts';
import { FixedElection } from '../../paxos-common/scripted-elections.ts';
import { ALPHA, type Lab5, request } from './interface.ts';
import {
  fixed,
  MAX_REACTION,
  MAX_TIME_TO_STORE,
  MS,
  runBank,
  SOON,
  send,
  serve,
  settingFor,
  waitFor,
} from './runs.ts';
import { expectCalm } from './support/calm.ts';
import {
  expectAnswer,
  expectCaughtUp,
  expectNextLeader,
  expectReads,
  expectRecovery,
  expectServed,
} from './support/expectations.ts';
import { isOfRoles } from './support/history.ts';
import { outages, type Scope } from './support/outages/outage.ts';
import { playOutages } from './support/outages/play.ts';
import { Script } from './support/script.ts';

const check = checksOf<Lab5>('reconfiguration');

check(
  'rc-from-alpha',
  {
    title: `A configuration starts ${ALPHA} slots after its request, with its own phase 1`,
    points: 1,
    stage: 'reconfiguration',
    requires: ['5.26', '5.29', '5.39'],
  },
  () => {
    // The rules watch the prepares and rounds of a leader that is the only replica of two nodes.
    const alone = new Script({ nodes: 2, replicas: [0], hasDisk: true });
    alone.elect(0, []);
    alone.finish(0);

    // The slot after the request is decided first. Node 2, the only new replica, hears only of the request.
    const early = new Script({ hasDisk: true });
    early.elect(0, [1]);
    early.propose(0, change(2), []);
    const late = early.messages('accept', 0, 1);
    early.propose(0, request(100, 1, 'a', deposit(5)), [1]);
    const count = early.sent.length;
    early.deliver(late);
    early.deliver(
      early.sent
        .slice(count)
        .filter(({ to }) => to === 2)
        .slice(0, 1),
    );
    early.elect(2, []);
    early.propose(2, refused(101), []);
    early.finish(2);

    // The leader stays, and reaches only an old replica that lags. The new ones are a quorum without it.
    const split = new Script({ nodes: 4, replicas: [0, 1], hasDisk: true });
    split.bank.run.drop(
      'every message to node 1, except those of the roles',
      (_from, to, message) => to === 1 && !isOfRoles(message),
    );
    split.trust(0);
    send(split.bank, 0, change(0, 2, 3));
    waitFor(split.bank, () => [2, 3].every((id) => split.bank.outcomes.executed(id) >= ALPHA), 5 * MS);
    split.propose(0, refused(100), [1]);
    split.elect(3, [2]);
    split.propose(3, refused(101), [2]);
    split.finish(0);

    // Two old replicas store their state and restart before the change takes effect. They must not go on without the new one.
    const pending = new Script({ hasDisk: true });
    pending.bank.run.drop(
      'every accept once the change is answered',
      (_from, _to, { type }) => type === 'accept' && pending.bank.outcomes.answerTo(change(2)) !== undefined,
    );
    pending.trust(2);
    send(pending.bank, 2, change(2));
    pending.bank.run.runFor(10 * MS);
    pending.restart(0, 1);
    pending.elect(2, [0, 1]);
    pending.propose(2, refused(100), []);
    pending.elect(0, [1]);
    pending.propose(0, refused(101), [1]);
    pending.finish(2);

    const bank = runBank({ nodes: 4, replicas: [0, 1, 2], hasDisk: true }, fixed(2));
    const { run } = bank;
    run.start();
    expectAnswer(bank, 'In a reliable network', 2, change(2, 3));
    expectServed(bank, 'While the replicas change', serve(run, [deposits(ALPHA), deposits(ALPHA)]));
    expectCaughtUp(bank, 'When the replicas are 2 and 3', () => [2, 3]);
    run.crash(0);
    run.crash(1);
    expectReads(bank, 'With only the new replicas');
  },
);

/** Always trusts node 2, and records the last call of `among`. */
class RecordingElection extends FixedElection {
  private readonly last: { nodes: readonly NodeId[] };

  constructor(eligible: { nodes: readonly NodeId[] }) {
    super(2);
    this.last = eligible;
  }

  override among(nodes: readonly NodeId[] = []): void {
    this.last.nodes = [...nodes].sort((a, b) => a - b);
  }
}

check(
  'rc-election',
  {
    title: 'Only replicas of the next slot can be elected',
    points: 1,
    stage: 'reconfiguration',
    requires: ['5.45'],
  },
  () => {
    const eligible = { nodes: [] as readonly NodeId[] };
    const bank = runBank({ nodes: 4, replicas: [0, 1, 2], hasDisk: true }, (env) =>
      env.id === 2 ? new RecordingElection(eligible) : new FixedElection(2),
    );
    const expectEligible = (): void => {
      // Only the call that adds node 3 can be outstanding.
      const isDue = (): boolean => bank.facts.replicasOf(bank.outcomes.executed(2) + 1).includes(3);
      waitFor(bank, () => !isDue() || eligible.nodes.includes(3), MAX_REACTION);
      const slot = bank.outcomes.executed(2);
      requirement('5.45', () =>
        expect(
          eligible.nodes,
          `the last argument of election.among after ${formatCount(slot, 'slot')}`,
        ).toEqual(bank.facts.replicasOf(slot + 1)),
      );
    };
    bank.run.start();
    expectEligible();
    expectAnswer(bank, 'In a reliable network', 2, change(1, 2, 3));
    expectEligible();
    expectServed(bank, 'While the replicas change', serve(bank.run, [deposits(ALPHA)]));
    expectEligible();
  },
);

check(
  'rc-no-ops',
  {
    title: 'A new configuration starts even if no client needs the slots before it',
    points: 1,
    stage: 'reconfiguration',
    requires: ['5.41'],
  },
  () => {
    const bank = runBank({ nodes: 3, hasDisk: true }, fixed(2));
    bank.run.start();
    const clients = serve(bank.run, [[{ account: '', transaction: reconfigure(1, 2) }]]);
    expectServed(bank, 'In a reliable network', clients);
    const { run, facts, outcomes } = bank;
    const hasStarted = (): true | string =>
      !facts.replicasOf(outcomes.last + 1).includes(0) || `the last executed slot is ${outcomes.last}`;
    run.expectEventually('The leader fills the slots of the old replicas', hasStarted, { within: SOON });
  },
);

check(
  'rc-refused',
  {
    title: 'A configuration without replicas or with unknown nodes is refused',
    points: 1,
    stage: 'reconfiguration',
    requires: ['5.40'],
  },
  () => {
    const bank = runBank({ nodes: 3, hasDisk: true }, fixed(2));
    bank.run.start();
    for (const [i, replicas] of [[], [1, 2, 7]].entries()) {
      const val = request(100, i + 1, '', reconfigure(...replicas));
      expectAnswer(bank, 'In a reliable network', 2, val);
      requirement('5.40', () =>
        expect(
          bank.outcomes.answerTo(val),
          `the answer to a reconfiguration to [${replicas.join(', ')}]`,
        ).toEqual({ ok: false, balance: 0, reason: 'replicas' }),
      );
    }
  },
);

check(
  'rc-changes',
  {
    title: 'The bank survives repeated changes of its replicas during outages',
    points: 1,
    stage: 'reconfiguration',
    requires: ['5.23', '5.39', '5.41', '5.42', '5.44', '5.45'],
    hint: 'A node can restart or be cut off at any point of a change, and messages of the old replicas can arrive after it.',
  },
  property(
    [outages('changes'), optionalFeature<Scope>(fc.constant('changes'), 'fixed-replicas')],
    (_student, all, scope) => playOutages(all, scope),
    { runs: 80 },
  ),
);

check(
  'rc-replaces',
  {
    title: 'A new replica replaces a dead one, even a dead leader',
    points: 1,
    stage: 'reconfiguration',
    requires: ['5.45'],
  },
  () => {
    for (const dead of [0, 2]) {
      const bank = runBank({ nodes: 4, replicas: [0, 1, 2], hasDisk: true });
      const { run } = bank;
      run.start();
      const before = serve(run, [deposits(4)]);
      expectServed(bank, 'In a reliable network', before);
      run.crash(dead);
      const left = [0, 1, 2].filter((id) => id !== dead);
      const order = { account: '', transaction: reconfigure(...left, 3) };
      const clients = serve(run, [[order, ...deposits(3)]], { firstId: 110 });
      expectServed(bank, `While node 3 replaces node ${dead}`, clients, 2 * SOON);
      expectCaughtUp(bank, `When node 3 has replaced node ${dead}`, () => [3]);
      run.crash(1);
      const others = serve(run, [deposits(3)], { firstId: 120 });
      expectServed(bank, 'After node 1 crashed too', others, 2 * SOON);
      expectRecovery(bank, dead, 2 * SOON);
    }
  },
);

check(
  'rc-hands-over',
  {
    title: 'Removed replicas wait until the new ones have all slots',
    points: 1,
    stage: 'reconfiguration',
    requires: ['5.44'],
  },
  () => {
    const bank = runBank({ nodes: 5, replicas: [0, 1, 2], hasDisk: true });
    const { run } = bank;
    run.start();
    run.partition([0, 1, 2], [3, 4]);
    const clients = serve(run, [[...deposits(3), { account: '', transaction: reconfigure(3, 4) }]]);
    expectServed(bank, 'With all old replicas', clients, 3 * SOON);
    run.runFor(10 * MS);
    run.heal();
    expectReads(bank, 'When the new replicas are connected', 2 * SOON);
    expectCaughtUp(bank, 'When the new replicas are connected', () => [3, 4]);
  },
);

check(
  'rc-removed',
  {
    title: 'After the handover, the bank runs without a removed replica',
    points: 1,
    stage: 'reconfiguration',
    requires: ['5.43', '5.44'],
  },
  () => {
    // Only node 3 runs, which is no replica.
    const idle = runBank({ isForged: true, nodes: 4, replicas: [0, 1, 2], hasDisk: true }, fixed(2));
    idle.run.start(3);
    idle.run.deliver(2, 3, { type: 'prepare', from: 2, slot: 1, crnd: 2 });
    const val = { clientId: 100, clientSeq: 1, noop: false, account: 'a', transaction: deposit(1) };
    idle.run.deliver(2, 3, { type: 'accept', from: 2, slot: 1, rnd: 2, val });
    for (const removed of [0, 2]) {
      const bank = runBank({ nodes: 3, hasDisk: true });
      const { run } = bank;
      run.start();
      const left = [0, 1, 2].filter((id) => id !== removed);
      const order = { account: '', transaction: reconfigure(...left) };
      const clients = serve(run, [[...deposits(2), order, ...deposits(2)]]);
      expectServed(bank, `While node ${removed} is removed`, clients);
      const hasHandedOver = (): boolean => !bank.facts.replicasOf(bank.outcomes.last + 1).includes(removed);
      waitFor(bank, hasHandedOver, SOON);
      run.runFor(MAX_TIME_TO_STORE + 20 * MS);
      // A removed replica may stop, or go on following the log: neither does harm.
      const more = serve(run, [deposits(3)], { firstId: 110 });
      expectServed(bank, `After node ${removed} was removed`, more);
      run.isolate(removed);
      const last = serve(run, [[{ account: 'a', transaction: balance }]], { firstId: 120 });
      expectServed(bank, `Without node ${removed}`, last);
    }
  },
);

check(
  'rc-random',
  {
    title: 'Under faults, no slot ever has two configurations',
    points: 1,
    stage: 'reconfiguration',
    requires: ['5.23', '5.39', '5.42'],
  },
  property(
    [
      fc.oneof(
        adversaries({ nodes: [4, 4], duration: 10 * MS, timeout: MS }),
        schedules({
          nodes: [4, 5],
          faults: ['loss', 'duplication', 'delay', 'restart', 'partition', 'isolate'],
          stableWithin: 25 * MS,
        }),
      ),
      orders(2, 5),
      optionalFeature(
        fc.array(fc.subarray([0, 1, 2, 3, 4], { minLength: 1, maxLength: 4 }), {
          minLength: 1,
          maxLength: 3,
        }),
        [],
      ),
    ],
    (_student, schedule, wanted, sets) => {
      const bank = runBank({ schedule, ...settingFor(sets) });
      const { run } = bank;
      run.start();
      const clients = serve(run, [reconfigurations(sets, schedule.nodes), ...wanted]);
      run.play();
      expectCalm(bank);
      expectServed(bank, 'When faults have stopped', clients, 200 * MS);
      expectCalm(bank, { stays: 0 });
      expectNextLeader(bank, 200 * MS);
    },
    { runs: 4 },
  ),
);
