import {
  adversaries,
  checksOf,
  expect,
  fc,
  formatCount,
  nodeCountOf,
  property,
  requirement,
} from 'harness/author';
import { MS } from '../../bank-common/clients.ts';
import type { Lab6 } from './interface.ts';
import { Raft } from './runs.ts';
import { attack } from './support/attack.ts';
import { expectCalm } from './support/calm.ts';
import { campaign } from './support/campaigns.ts';
import {
  electSoon,
  expectAgreement,
  expectAnswer,
  expectCaughtUp,
  expectCommit,
  expectOneBank,
} from './support/expectations.ts';
import { play, playForSafety } from './support/play-reigns.ts';
import { MOSTLY_THREE, reigns } from './support/reigns.ts';

const check = checksOf<Lab6>('raft');
const stage = 'replication';

check(
  'rp-requests',
  {
    title: 'The leader answers, and all replicas apply the requests',
    points: 2,
    stage,
    isBasic: true,
    requires: ['6.9', '6.11', '6.17', '6.18'],
  },
  () => {
    const raft = new Raft();
    const leader = electSoon(raft, 'In a reliable network');
    expectAnswer(raft, 'In a reliable network', raft.submit(leader));
    for (const val of [1, 2, 3, 4].map(() => raft.submit(leader)))
      expectAnswer(raft, 'With several clients', val);
    expectOneBank(raft);
    expectCaughtUp(raft, 'In a reliable network');
  },
);

check('rp-redirect', { title: 'A follower redirects clients', points: 1, stage, requires: ['6.10'] }, () => {
  const raft = new Raft();
  const redirectOf = (id: number): unknown => {
    const { clientId } = raft.submit(id);
    raft.awaitReactions();
    return raft.run.emitted(id, 'redirect').find((one) => one.clientId === clientId && one.clientSeq === 1)
      ?.leader;
  };
  expect(redirectOf(1), 'the leader in the redirect of node 1 before any election').toBe(-1);
  const leader = electSoon(raft, 'In a reliable network');
  raft.awaitReactions();
  for (const id of raft.others(leader))
    expect(redirectOf(id), `the leader in the redirect of node ${id}`).toBe(leader);
  // The rules judge the redirects of a candidate, and of a leader that has stepped down.
  raft.run.drop('every vote', (_from, _to, { type }) => type === 'vote');
  raft.hurry(raft.others(leader)[0] ?? 0);
  raft.run.runFor(MS / 2);
  for (const id of raft.run.ids) raft.submit(id);
  raft.run.runFor(MS);
});

check(
  'rp-minority-down',
  {
    title: 'A majority is enough, and the others catch up',
    points: 1,
    stage,
    isBasic: true,
    requires: ['6.14', '6.15'],
  },
  () => {
    for (const nodes of [3, 5]) {
      const raft = new Raft({ nodes });
      const leader = electSoon(raft, 'In a reliable network');
      for (const id of raft.others(leader).slice(0, nodes >> 1)) raft.run.isolate(id);
      for (const _ of [1, 2]) expectAnswer(raft, 'While a minority is cut off', raft.submit(leader));
      raft.run.heal();
      expectAgreement(raft, 'When the network has healed');
    }
  },
);

check(
  'rp-crashed-leader',
  {
    title: 'A new leader continues the log',
    points: 2,
    stage,
    isBasic: true,
    requires: ['6.11', '6.14', '6.19', '6.20'],
  },
  () => {
    for (const hasFirstEntry of [false, true]) {
      const raft = new Raft();
      const leader = electSoon(raft, 'In a reliable network');
      const [behind = 0] = raft.others(leader);
      if (hasFirstEntry) expectAnswer(raft, 'In a reliable network', raft.submit(leader));
      raft.run.cut(leader, behind);
      expectAnswer(raft, 'While one follower is cut off', raft.submit(leader));
      raft.run.crash(leader);
      // The node without the last entry tries first.
      raft.hurry(behind);
      raft.run.runFor(MS / 2);
      expectAgreement(raft, 'After the leader crashed');
    }
  },
);

check(
  'rp-hopeless-candidate',
  { title: 'A candidate that can’t win holds up no election', points: 1, stage, requires: ['6.2', '6.19'] },
  () => {
    const raft = new Raft({ delay: 1 });
    const { run } = raft;
    const leader = electSoon(raft, 'In a reliable network');
    const [behind = 0] = raft.others(leader);
    run.cut(leader, behind);
    expectAnswer(raft, 'While one follower is cut off', raft.submit(leader));
    run.crash(leader);
    run.expectRules('A follower that hears from no leader starts an election in time', 'starts-election');
    for (let count = 0; count < 6 && raft.leaders.length === 0; count++) {
      raft.hurry(behind);
      run.runFor(2 * MS);
    }
    expectAgreement(raft, 'After the leader crashed');
  },
);

check(
  'rp-no-majority',
  {
    title: 'A leader without a majority commits nothing, and its entries are replaced',
    points: 2,
    stage,
    requires: ['6.9', '6.12', '6.13', '6.15'],
  },
  () => {
    for (const nodes of [3, 4, 5]) {
      const raft = new Raft({ nodes });
      const { run } = raft;
      const old = electSoon(raft, 'In a reliable network');
      const minority = [old, ...raft.others(old).slice(0, (nodes >> 1) - 1)];
      const rest = raft.others(...minority);
      run.partition(minority, rest);
      if (nodes === 5)
        run.route('messages to the old leader arrive twice', (_from, to) =>
          to === old ? [1, 2] : undefined,
        );
      for (const _ of [1, 2]) raft.submit(old);
      run.runFor(MS / 2);
      // Of four nodes, neither half is a majority.
      if (nodes === 4) raft.hurry(rest[0] ?? 0);
      else expectCommit(raft, 'Without the old leader', rest);
      run.heal();
      expectAgreement(raft, 'When the network has healed');
    }
  },
);

check(
  'rp-sizes',
  {
    title: 'One, two and seven replicas work too',
    points: 1,
    stage,
    requires: ['6.4', '6.15'],
    hint: 'A single replica gets no reply: it is a majority by itself.',
  },
  () => {
    for (const nodes of [1, 2, 7])
      expectAgreement(new Raft({ nodes }), `With ${nodes} of ${formatCount(nodes, 'replica')}`);
  },
);

check(
  'rp-late-messages',
  { title: 'A late message takes nothing back', points: 1, stage, requires: ['6.13', '6.18'] },
  () => {
    const raft = new Raft();
    const { run } = raft;
    const leader = electSoon(raft, 'In a reliable network');
    const [slow = 0, fast = 0] = raft.others(leader);
    run.cut(leader, slow);
    for (const _ of [1, 2]) expectAnswer(raft, 'While one follower is cut off', raft.submit(leader));
    run.isolate(leader);
    // The first one that had entries arrives last, and then the one before it.
    const late = raft.sent.filter(({ to, message }) => to === fast && message.type === 'append-entries');
    for (const { from, to, message } of late.slice(0, -1).reverse()) run.redeliver(from, to, message);
    run.crash(leader);
    expectAgreement(raft, 'After the leader crashed');
  },
);

check(
  'rp-rejection',
  { title: 'A follower that rejects entries keeps those that it has', points: 1, stage, requires: ['6.13'] },
  () => {
    const raft = new Raft({ delay: 1 });
    const { run } = raft;
    const leader = electSoon(raft, 'In a reliable network');
    const [empty = 0, follower = 0] = raft.others(leader);
    run.cut(leader, empty);
    expectAnswer(raft, 'While one follower is cut off', raft.submit(leader));
    run.isolate(leader);
    raft.submit(leader);
    // The leader gets a new term, in which it guesses that the follower has both entries.
    campaign(raft, empty, [follower]);
    run.heal();
    campaign(raft, leader, [follower]);
    const last = raft.sent.findLast(({ from, to }) => from === leader && to === follower);
    run.crash(leader);
    if (last !== undefined) run.redeliver(leader, follower, last.message);
    campaign(raft, empty, [follower]);
    run.dropNothing();
    expectAgreement(raft, 'After the leader crashed');
  },
);

check(
  'rp-late-replies',
  {
    title: 'A node that leads again ignores the replies of its earlier term',
    points: 1,
    stage,
    requires: ['6.8', '6.15'],
  },
  () => {
    const raft = new Raft({ nodes: 5, delay: 1 });
    const { run } = raft;
    const old = electSoon(raft, 'In a reliable network');
    const [first = 0, second = 0] = raft.others(old);
    run.partition([old, first], raft.others(old, first));
    for (const _ of [1, 2, 3]) raft.submit(old);
    run.runFor(MS - 10);
    const replies = raft.sent.filter(({ from, to }) => from === first && to === old);
    expectCommit(raft, 'Without the old leader', raft.others(old, first));
    run.heal();
    for (const id of raft.leaders) if (id !== old) raft.hurry(id);
    expectCaughtUp(raft, 'When the network has healed', [old]);
    campaign(raft, old, raft.others(old, first, second));
    const minority = [old, second];
    run.drop(
      `all messages between nodes ${old} and ${second} and the others`,
      (from, to) => minority.includes(from) !== minority.includes(to),
    );
    raft.submit(old);
    for (const { message } of replies.slice(-1)) run.redeliver(first, old, message);
    run.runFor(MS / 2 + 10);
    expectCommit(raft, 'Without the old leader', raft.others(...minority));
    expectOneBank(raft);
  },
);

check(
  'rp-fast-backup',
  {
    title: 'The leader repairs long logs with few rejections',
    points: 2,
    stage,
    requires: ['6.21'],
    hint: 'Let the follower say where its conflicting term begins, or where its log ends.',
  },
  () => {
    for (const isConflict of [false, true]) {
      const raft = new Raft({ delay: 1 });
      const { run } = raft;
      const old = electSoon(raft, 'In a reliable network');
      const submitMany = (to: number) => Array.from({ length: 40 }, () => raft.submit(to));
      run.isolate(old);
      if (isConflict) submitMany(old);
      const second = electSoon(raft, 'Without the first leader', raft.others(old));
      for (const val of submitMany(second)) expectAnswer(raft, 'Without the first leader', val);
      // A third leader doesn't know where the logs differ.
      run.crash(second);
      run.heal();
      const since = raft.sent.length;
      expectCommit(raft, 'After the second leader crashed');
      const sent = raft.sent.slice(since);
      const rejections = sent.filter(
        ({ from, message }) => from === old && message.type === 'append-reply' && !message.success,
      );
      // Pipelined messages are all rejected for the same reason.
      const tried = new Set(
        sent.flatMap(({ to, message }) =>
          to === old && message.type === 'append-entries' ? [message.prevLogIndex] : [],
        ),
      );
      const log = isConflict ? 'has 40 entries of an old term' : 'lacks 40 entries';
      requirement('6.21', () =>
        expect(
          Math.min(rejections.length, tried.size),
          `the rejections of a follower that ${log}`,
        ).toBeLessThanOrEqual(10),
      );
    }
  },
);

check(
  'rp-reigns',
  {
    title: 'No applied entry is lost, however short the reigns are',
    points: 2,
    stage,
    requires: ['6.12', '6.13', '6.15', '6.16', '6.17', '6.19', '6.20'],
  },
  property(
    [reigns({ nodes: MOSTLY_THREE })],
    (_student, all) => {
      playForSafety(new Raft({ nodes: nodeCountOf(all), delay: 1 }), all);
    },
    { runs: 240 },
  ),
);

check(
  'rp-long-reigns',
  {
    title: 'No applied entry is lost after a long reign',
    points: 0,
    stage,
    requires: ['6.12', '6.13', '6.15', '6.17'],
    hint: 'Look at each limit in your code, such as the number of entries in a message. What happens to the entries beyond it?',
  },
  property(
    [reigns({ nodes: MOSTLY_THREE, bursts: 'always' })],
    (_student, all) => playForSafety(new Raft({ nodes: nodeCountOf(all), delay: 1 }), all),
    { runs: 30 },
  ),
);

check(
  'rp-recovers',
  {
    title: 'After any reigns, a bare majority commits again',
    points: 1,
    stage,
    requires: ['6.14', '6.19'],
    hint: 'Of two different logs, one is always at least as up-to-date as the other.',
  },
  property(
    [reigns({ nodes: [3, 3, 4], maxRequests: 3, bursts: 'half', hasLags: true }), fc.nat(2)],
    (_student, all, down) => {
      const raft = new Raft({ nodes: nodeCountOf(all), delay: 1 });
      play(raft, all);
      raft.run.crash(down);
      expectCalm(raft);
      expectAgreement(raft, 'When faults have stopped');
    },
    { runs: 30 },
  ),
);

check(
  'rp-adversary',
  {
    title: 'Replicas apply the same log under faults',
    points: 2,
    stage,
    requires: ['6.8', '6.12', '6.13', '6.14', '6.15', '6.17'],
  },
  property(
    [
      adversaries({
        nodes: [3, 3],
        duration: 4 * MS,
        timeout: MS,
        faults: ['isolate', 'loss', 'delay', 'duplication'],
      }),
    ],
    (_student, schedule) => {
      const raft = new Raft({ schedule });
      attack(raft);
      expectCalm(raft);
      expectAgreement(raft, 'When faults have stopped');
    },
    { runs: 30 },
  ),
);
