import {
  adversaries,
  checksOf,
  fc,
  type Message,
  optionalFeature,
  property,
  requirement,
  schedules,
} from 'harness/author';
import { deposit, deposits, orders, reconfigurations } from '../../../labs/bank-common/transactions.ts';
import { type Lab5, type PromiseSlot, request } from '../../../labs/lab5-multipaxos/checks/interface.ts';
import {
  ask,
  type Bank,
  fixed,
  heartbeats,
  MS,
  restless,
  runBank,
  runLeader,
  serve,
  settingFor,
  trusting,
} from '../../../labs/lab5-multipaxos/checks/runs.ts';
import { expectCalm } from '../../../labs/lab5-multipaxos/checks/support/calm.ts';
import {
  expectCaughtUp,
  expectNextLeader,
  expectOneBank,
  expectReads,
  expectServed,
  mustServe,
} from '../../../labs/lab5-multipaxos/checks/support/expectations.ts';

const check = checksOf<Lab5>('bank');
const reconfiguration = checksOf<Lab5>('reconfiguration');
const efficiency = checksOf<Lab5>('efficiency');

const allFaults = (nodes: readonly [number, number]) =>
  schedules({
    nodes,
    faults: [
      'loss',
      'duplication',
      'delay',
      'crash',
      'restart',
      'pause',
      'partition',
      'one-way',
      'isolate',
      'bridge',
      'ring',
      'slow',
      'drift',
    ],
    stableWithin: 30 * MS,
    correct: 'majority',
  });

/** An acceptor that the check plays. It follows the algorithm, but only answers node 2 when the check says so. */
class PlayedAcceptor {
  private readonly bank: Bank;
  private readonly id: number;
  private rnd = -1;
  private readonly votes = new Map<number, PromiseSlot>();

  /** `rounds` are those of its votes in the first slots, 0 or 1; -1 where it did not vote. */
  constructor(bank: Bank, id: number, rounds: readonly number[]) {
    this.bank = bank;
    this.id = id;
    for (const [i, vrnd] of rounds.entries()) {
      const slot = i + 1;
      // Two slots may have the same request.
      const seq = Math.ceil(slot / 2);
      if (vrnd >= 0) this.votes.set(slot, { slot, vrnd, vval: request(90 + vrnd, seq, 'a', deposit(seq)) });
    }
  }

  promise(): void {
    const { run, facts } = this.bank;
    const rnd = facts.round(2);
    if (rnd < Math.max(0, this.rnd)) return;
    this.rnd = rnd;
    const slots = [...this.votes.values()].filter(
      ({ slot, vrnd }) => slot > this.bank.outcomes.executed(2) && vrnd < rnd,
    );
    slots.sort((a, b) => a.slot - b.slot);
    run.deliver(this.id, 2, { type: 'promise', to: 2, from: this.id, rnd, slots });
  }

  /** Accepts the last proposal of a slot, and sends a learn. */
  accept(slot: number): void {
    const { run, facts } = this.bank;
    const proposal = facts.proposals(2).findLast((one) => one.slot === slot);
    if (proposal === undefined || proposal.rnd < this.rnd) return;
    const { rnd, val } = proposal;
    this.rnd = rnd;
    this.votes.set(slot, { slot, vrnd: rnd, vval: val });
    run.deliver(this.id, 2, { type: 'learn', from: this.id, slot, rnd, val });
  }
}

const leaderEvent = fc.oneof(
  { weight: 4, arbitrary: fc.nat(1).map((from) => ({ type: 'promise' as const, from })) },
  {
    weight: 12,
    arbitrary: fc
      .tuple(fc.nat(1), fc.integer({ min: 1, max: 8 }))
      .map(([from, slot]) => ({ type: 'learn' as const, from, slot })),
  },
  {
    weight: 6,
    arbitrary: fc
      .tuple(fc.nat(3), fc.nat(2))
      .map(([client, back]) => ({ type: 'request' as const, client, back })),
  },
  { weight: 2, arbitrary: fc.constantFrom(MS, 3 * MS).map((ms) => ({ type: 'wait' as const, ms })) },
  { weight: 1, arbitrary: fc.constant({ type: 'change' as const }) },
);

const votedRounds = fc.array(fc.integer({ min: -1, max: 1 }), { maxLength: 5 });

check(
  'rp-any-order',
  {
    title: 'A leader follows Multi-Paxos for promises, learns and requests in any order',
    points: 2,
    stage: 'repeated-requests',
    requires: ['5.18', '5.21', '5.24', '5.28', '5.30'],
    hint: 'Messages may come late or twice, and the leader may change in between.',
  },
  property(
    [votedRounds, votedRounds, fc.array(leaderEvent, { maxLength: 40, size: 'max' })],
    (_student, first, second, events) => {
      mustServe();
      let leader = 2;
      const alone = runLeader(trusting(() => leader));
      alone.run.expectRules(
        'The leader executes the decided log',
        'one-value',
        'highest-vrnd',
        'decided-first',
        'once',
        'outdated',
        'result',
      );
      const others = [new PlayedAcceptor(alone, 0, first), new PlayedAcceptor(alone, 1, second)];
      const next = [1, 1, 1, 1];
      for (const event of events) {
        if (event.type === 'promise') others[event.from]?.promise();
        else if (event.type === 'learn') others[event.from]?.accept(event.slot);
        else if (event.type === 'wait') alone.run.runFor(event.ms);
        else if (event.type === 'change') {
          leader = leader === 2 ? 1 : 2;
          alone.run.runFor(2 * MS);
        } else {
          const last = next[event.client] ?? 1;
          const seq = Math.max(1, last - event.back);
          ask(alone, 2, 100 + event.client, seq, deposit(event.client + seq));
          if (event.back === 0) next[event.client] = last + 1;
        }
      }
    },
    { runs: 60 },
  ),
);

/** Rounds of node 0 are left out, because it would know its own proposals. */
const otherRound = fc.nat(11).map((rnd) => (rnd % 3 === 0 ? rnd + 1 : rnd));
const acceptorEvent = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.record({
      type: fc.constant('prepare' as const),
      rnd: otherRound,
      slot: fc.integer({ min: 1, max: 3 }),
    }),
  },
  {
    weight: 4,
    arbitrary: fc.record({
      type: fc.constant('accept' as const),
      rnd: otherRound,
      slot: fc.integer({ min: 1, max: 4 }),
    }),
  },
  { weight: 2, arbitrary: fc.record({ type: fc.constant('crash' as const), afterEffects: fc.nat(6) }) },
);

check(
  'rp-every-crash',
  {
    title: 'A replica keeps its promises, wherever it crashes',
    points: 3,
    stage: 'disk',
    requires: ['5.32', '5.33'],
    hint: 'The trace has prepares, accepts, crashes within handlers, and restarts.',
  },
  property(
    [fc.array(acceptorEvent, { maxLength: 18, size: 'max' })],
    (_student, events) => {
      mustServe();
      const bank = runBank({ nodes: 3, isForged: true, hasDisk: true }, fixed(2));
      const { run } = bank;
      run.expectRules('Promises and votes are durable', 'sync-before-send', 'remembers');
      run.start(0);
      for (const event of events) {
        if (event.type === 'crash') {
          run.crash(0, { afterEffects: event.afterEffects });
          continue;
        }
        const { type, slot, rnd } = event;
        const from = rnd % 3;
        const val = request(90 + rnd, slot, 'a', deposit(rnd + 1));
        const message: Message =
          type === 'prepare' ? { type, from, slot, crnd: rnd } : { type, from, slot, rnd, val };
        run.deliver(from, 0, message);
        run.runFor(MS / 10);
        run.restart(0);
      }
    },
    { runs: 60 },
  ),
);

check(
  'rp-everything',
  {
    title: 'Under all kinds of faults clients see one bank, even with several leaders at once',
    points: 4,
    stage: 'catching-up',
    requires: ['5.18', '5.22', '5.23', '5.27', '5.29', '5.35'],
    hint: 'Safety must not depend on the election: several replicas may trust themselves at the same time.',
  },
  property(
    [
      fc.oneof(allFaults([3, 5]), adversaries({ nodes: [3, 5], duration: 15 * MS, timeout: MS })),
      orders(4, 6),
      fc.boolean(),
    ],
    (_student, schedule, wanted, isRestless) => {
      mustServe();
      const bank = runBank(
        { schedule, hasDisk: true, excusesTransfer: true },
        isRestless ? restless : heartbeats,
      );
      const { run } = bank;
      run.start();
      serve(run, wanted, { giveUpAfter: 10 * MS, retryAfter: isRestless ? MS : 3 * MS });
      run.play();
      // A restless election never settles, so it promises no progress.
      if (isRestless) run.runFor(20 * MS);
      else expectCalm(bank);
      expectOneBank(bank);
      if (isRestless) return;
      expectReads(bank, 'When faults have stopped', 200 * MS);
      expectCaughtUp(bank, 'When faults have stopped', () => run.up, 40 * MS);
    },
    { runs: 8 },
  ),
);

check(
  'rp-all-restart',
  {
    title: 'No answer is lost when all replicas crash and restart',
    points: 5,
    stage: 'disk',
    requires: ['5.34'],
    hint: 'The storages of a quorum hold every decided slot. The next leader must find it there.',
  },
  property(
    [
      fc.integer({ min: 2, max: 4 }),
      fc.array(fc.record({ node: fc.nat(3), wait: fc.nat(4 * MS), afterEffects: fc.option(fc.nat(8)) }), {
        minLength: 1,
        maxLength: 6,
      }),
    ],
    (_student, nodes, crashes) => {
      const bank = runBank({ nodes, hasDisk: true, excusesTransfer: true });
      const { run } = bank;
      run.start();
      const clients = serve(run, [deposits(6), deposits(6)], { pause: MS });
      for (const { node, wait, afterEffects } of crashes) {
        run.runFor(wait);
        run.crash(node % nodes, afterEffects === null ? {} : { afterEffects });
        if (run.up.length <= nodes / 2) run.start();
      }
      run.runFor(MS);
      for (const id of run.ids) run.crash(id);
      run.start();
      expectCalm(bank, { catchesUp: false });
      expectServed(bank, 'When all replicas are back', clients, 150 * MS);
      expectNextLeader(bank, 150 * MS);
    },
    { runs: 8 },
  ),
);

reconfiguration(
  'rc-everything',
  {
    title: 'Reconfiguration works under all kinds of faults, even if all replicas are new',
    points: 2,
    stage: 'reconfiguration',
    requires: ['5.39', '5.42', '5.44', '5.45'],
    hint: 'A removed replica must pass on its state first. A new one may have to lead at once.',
  },
  property(
    [
      allFaults([4, 6]),
      orders(2, 5),
      optionalFeature(
        fc.array(fc.subarray([0, 1, 2, 3, 4, 5], { minLength: 1, maxLength: 4 }), {
          minLength: 1,
          maxLength: 4,
        }),
        [],
      ),
    ],
    (_student, schedule, wanted, sets) => {
      // Crashed nodes come back: they may be a whole configuration.
      const faults = schedule.faults.map((fault) =>
        fault.type === 'crash' ? { ...fault, for: fault.for ?? MS } : fault,
      );
      const bank = runBank({ schedule: { ...schedule, faults }, ...settingFor(sets) });
      const { run } = bank;
      run.start();
      const clients = serve(run, [reconfigurations(sets, schedule.nodes), ...wanted]);
      run.play();
      expectCalm(bank);
      expectServed(bank, 'When faults have stopped', clients, 250 * MS);
      expectCalm(bank, { stays: 0 });
      expectNextLeader(bank, 250 * MS);
    },
    { runs: 5 },
  ),
);

efficiency(
  'ef-seven',
  {
    title: 'Two dead replicas of seven cause no extra messages',
    points: 1,
    stage: 'one-leader',
    requires: ['5.47', '5.48'],
    hint: 'Missing answers of a minority are no reason to start another round.',
  },
  () => {
    const nodes = 7;
    const bank = runBank({ nodes }, fixed(6));
    const { run } = bank;
    run.start(2, 3, 4, 5, 6);
    run.runFor(5 * MS);
    const before = run.sent();
    const start = run.time;
    const clients = serve(run, [deposits(20), deposits(20), deposits(20)]);
    expectServed(bank, 'With five of seven replicas', clients, 60 * MS);
    const ticks = Math.ceil((run.time - start) / MS) + 1;
    requirement('5.47', () =>
      run.expectSent(
        `the number of messages of 7 replicas, two of them dead, for 60 requests in ${run.time - start} ms`,
        { since: before, atMost: 3 * nodes * 60 + 4 * nodes * ticks },
      ),
    );
    run.runFor(20 * MS);
    requirement('5.48', () => run.expectSent('the number of prepares', { type: 'prepare', atMost: nodes }));
  },
);
