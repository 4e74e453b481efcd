import { checksOf, exploration, explore } from 'harness/author';
import { SAFETY } from '../guarantees.ts';
import { type Lab7, MS } from './interface.ts';
import { bankRules } from './rules.ts';
import { Bank } from './runs.ts';
import { atBothCoordinators, READ, REFUSALS, TRANSFERS } from './support/plots.ts';
import { drawn, randomRuns } from './support/random-runs.ts';
import { read, transfer } from './support/requests.ts';

const check = checksOf<Lab7>('bank');
const stage = 'transactions';

check(
  'tx-transfer',
  {
    title: 'Money moves between two shards',
    points: 3,
    requires: ['7.1', '7.2', '7.3', '7.5'],
    stage,
    isBasic: true,
  },
  () => {
    const bank = new Bank();
    bank.ask(2, transfer('ann', 'bob', 30));
    bank.expectProgress();
  },
);

check(
  'tx-one-client',
  {
    title: 'Any number of servers answer a client',
    points: 3,
    requires: ['7.1', '7.3', '7.5'],
    stage,
    isBasic: true,
  },
  () => {
    for (const serverCount of [3, 2, 1, 4]) {
      const bank = new Bank(serverCount);
      bank.serve(transfer('ann', 'cat', 100), transfer('ann', 'bob', 1), transfer('bob', 'ben', 5));
      bank.expectProgress();
    }
  },
);

check(
  'tx-conflict',
  {
    title: 'Two transfers that need the same accounts both finish',
    points: 3,
    requires: ['7.2', '7.4', '7.6'],
    stage,
    isBasic: true,
  },
  () => {
    // Each coordinator locks its own account first. Its other vote comes before or after the no.
    for (const [first, second] of [
      [0, 1],
      [2, 1],
    ] as const) {
      const bank = new Bank();
      bank.run.route('messages to node 1 are the quickest', (from, to) =>
        from === to ? undefined : [to === 1 ? 5 : MS / 5],
      );
      bank.ask(first, transfer('ann', 'bob', 30), 0);
      bank.ask(second, transfer('bob', first === 0 ? 'ann' : 'cat', 5));
      bank.expectProgress();
    }
  },
);

/** A server that is down, an account on it, and two accounts elsewhere. `neighbor` shares a shard with `from`. */
const OUTAGES = [
  { down: 0, lost: 'ann', from: 'bob', to: 'cat', neighbor: 'ben' },
  { down: 1, lost: 'bob', from: 'cat', to: 'ann', neighbor: 'cid' },
  { down: 2, lost: 'cat', from: 'ann', to: 'bob', neighbor: 'amy' },
];

check(
  'tx-owners',
  {
    title: 'A request needs only the owners of its shards',
    points: 3,
    requires: ['7.1'],
    stage,
    isBasic: true,
  },
  () => {
    for (const { down, from, to } of OUTAGES) {
      const bank = new Bank();
      bank.run.crash(down);
      bank.serve(transfer(from, to, 30), read(from, to));
    }
  },
);

check(
  'tx-blocked',
  {
    title: 'A blocked transaction holds up only its own accounts',
    points: 3,
    requires: ['7.1', '7.2'],
    stage,
    isBasic: true,
  },
  () => {
    for (const { down, lost, from, to, neighbor } of OUTAGES) {
      const bank = new Bank();
      bank.run.crash(down);
      for (const server of bank.run.up) bank.ask(server, read(lost));
      for (const server of bank.run.up) bank.ask(server, transfer(neighbor, lost, 5));
      bank.serve(transfer(from, to, 30), read(from, to));
    }
  },
);

check(
  'tx-each-kind',
  { title: 'Each kind of request is answered', points: 1, requires: ['7.2', '7.3', '7.5'], stage },
  () => {
    for (const plot of atBothCoordinators([...TRANSFERS, READ, ...REFUSALS])) {
      // Receipts, which a repeated request needs, belong to the next stage.
      if (plot.isRepeated) continue;
      const bank = new Bank(plot.serverCount);
      bank.ask(plot.coordinator, plot.input);
      bank.expectProgress();
    }
  },
);

check(
  'tx-random',
  { title: 'Several clients see one bank', points: 3, requires: ['7.2', '7.3', '7.4', '7.5', '7.6'], stage },
  randomRuns(drawn(), 60),
);

check(
  'tx-explored',
  {
    title: 'In no order of messages does a read see half a transfer',
    points: 3,
    requires: ['7.2', '7.5'],
    stage,
  },
  exploration(
    (student, depth) =>
      explore({
        nodes: 2,
        make: (env) => new student.Server(env, MS),
        network: { kind: 'unordered', duplicates: false, loses: false },
        events: [transfer('ann', 'bob', 30), read('ann', 'bob')].map((input, node) => ({
          node,
          client: 100 + node,
          request: { clientId: 100 + node, clientSeq: 1, ...input },
        })),
        guarantees: SAFETY,
        timers: 0,
        limit: { worlds: 5000 },
        ...depth.within(16),
      }),
    () => [bankRules(2)],
  ),
);
