import { adversaries, checksOf, expect, nodeCountOf, property, requirement } from 'harness/author';
import { MS } from '../../bank-common/clients.ts';
import { type Lab6, MAX_LATENESS, MAX_REACTION, toRaftMessage } from './interface.ts';
import { Raft } from './runs.ts';
import { attack } from './support/attack.ts';
import { expectCalm } from './support/calm.ts';
import { electSoon, expectLeader } from './support/expectations.ts';
import { play } from './support/play-reigns.ts';
import { reigns } from './support/reigns.ts';
import { expectNewTimeouts, expectVotersToWait, repeatOldMessages } from './support/timeouts.ts';

const check = checksOf<Lab6>('raft');
const stage = 'elections';

/** A rival refuses its vote before the other votes arrive. */
function expectWinAfterRefusal(): void {
  const raft = new Raft({ nodes: 5, delay: 1 });
  const { run } = raft;
  run.expectRules('A majority of the votes wins, even after a refusal', 'takes-lead');
  run.route('node 1 reaches only node 0, and does so first', (from, to) => {
    if (from === 1) return to <= 1 ? [1] : [];
    return to === 1 ? [1] : [10];
  });
  for (const id of [0, 1]) raft.hurry(id);
  run.runFor(2 * MS);
}

check(
  'el-first-leader',
  {
    title: 'The replicas elect a leader',
    points: 1,
    stage,
    isBasic: true,
    requires: ['6.1', '6.2', '6.4', '6.5'],
    hint: 'All nodes start at once, and all messages take equally long. Only random timeouts end a split vote.',
  },
  () => {
    for (const nodes of [3, 5]) expectLeader(new Raft({ nodes, delay: 10 }), 'In a reliable network');
  },
);

check(
  'el-stable',
  { title: 'A leader stays while its heartbeats arrive', points: 1, stage, requires: ['6.4', '6.5'] },
  () => {
    const raft = new Raft();
    const { run, history } = raft;
    const leader = electSoon(raft, 'In a reliable network');
    const { term } = history.of(leader);
    raft.awaitReactions();
    requirement('6.4', () =>
      expect(run.last(leader, 'leader')?.term, `the term that node ${leader} emitted as the leader`).toBe(
        term,
      ),
    );
    requirement('6.5', () => {
      run.expectAlways('No election may start while the leader is up', () => {
        const rival = run.ids.find((id) => history.of(id).term > term);
        return rival === undefined || `node ${rival} left the leader’s term ${term}`;
      });
      run.runFor(30 * MS);
    });
  },
);

check(
  'el-new-leader',
  { title: 'A crashed leader is replaced', points: 2, stage, isBasic: true, requires: ['6.2', '6.6'] },
  () => {
    const raft = new Raft({ nodes: 5 });
    raft.run.crash(electSoon(raft, 'In a reliable network'));
    raft.run.crash(expectLeader(raft, 'After the leader crashed'));
    expectLeader(raft, 'After the second leader crashed');
  },
);

check(
  'el-old-leader',
  {
    title: 'A leader that was cut off steps down',
    points: 1,
    stage,
    requires: ['6.6', '6.7'],
    hint: 'The old leader hears only the replies to its own heartbeats. They must tell it the new term.',
  },
  () => {
    const raft = new Raft();
    const { run } = raft;
    const old = electSoon(raft, 'In a reliable network');
    run.isolate(old);
    const next = electSoon(raft, 'Without the leader', raft.others(old));
    run.heal();
    run.cut(next, old);
    const { term } = raft.history.of(old);
    const heartbeats = (): number =>
      raft.sent.filter(
        ({ from, message }) => from === old && message.type === 'append-entries' && message.term === term,
      ).length;
    // Its next heartbeat may be late, and so may the rejection and its reaction to that.
    run.runFor(MS + MAX_LATENESS + 2 * MAX_REACTION);
    const count = heartbeats();
    run.runFor(MS + MS / 2);
    expect(
      heartbeats() - count,
      `the heartbeats of node ${old} long after the others have left its term`,
    ).toBe(0);
    run.heal();
    run.crash(expectLeader(raft, 'When the network has healed'));
    expectLeader(raft, 'After the next leader crashed');
  },
);

check(
  'el-minority',
  {
    title: 'Only a majority elects a leader, also if votes arrive twice',
    points: 1,
    stage,
    requires: ['6.4'],
    hint: 'A majority is more than half of all nodes. Collect the voters in a set.',
  },
  () => {
    for (const nodes of [2, 4, 5]) {
      const raft = new Raft({ nodes });
      const { run } = raft;
      const half = Math.floor(nodes / 2);
      run.partition(run.ids.slice(0, half), run.ids.slice(half));
      run.route('all messages arrive twice', () => [1, 2]);
      for (const id of [0, half]) raft.hurry(id);
      run.runFor(7 * MS);
      run.heal();
      run.dropNothing();
      expectLeader(raft, 'When the network has healed');
    }
  },
);

check(
  'el-split-votes',
  {
    title: 'Each election must start with no votes and a new timeout',
    points: 1,
    stage,
    requires: ['6.2', '6.4'],
  },
  () => {
    const raft = new Raft({ nodes: 5 });
    const { run } = raft;
    for (const [one, other] of [
      [2, 3],
      [3, 2],
    ] as const) {
      run.heal();
      run.partition([0, one], [1, other], [4]);
      for (const id of [0, 1]) raft.hurry(id);
      run.runFor(MS);
    }
    run.heal();
    expectLeader(raft, 'When the network has healed');
    expectNewTimeouts();
    expectWinAfterRefusal();
  },
);

check(
  'el-timers',
  {
    title: 'In every role, replicas follow the rules for votes and timeouts',
    points: 1,
    stage,
    requires: ['6.2', '6.3'],
  },
  () => {
    for (const candidateCount of [1, 2]) {
      const raft = new Raft({ nodes: 5, delay: 1 });
      const { run, history } = raft;
      run.expectRules('Elections and votes come when they are due', 'starts-election', 'grants-vote');
      const old = electSoon(raft, 'In a reliable network');
      run.runFor(2 * MS);
      for (const id of raft.others(old).slice(0, candidateCount)) raft.hurry(id);
      run.runFor(MS);
      // The rules can't know a leader's log, but here all logs are equal.
      const refusal = raft.sent.find(
        ({ from, message }) =>
          from === old &&
          toRaftMessage(message)?.type === 'vote' &&
          !history.of(old).votes.has(Number(message.term)),
      );
      requirement('6.3', () =>
        run.expectNow(
          'A leader that steps down can vote',
          () =>
            refusal === undefined ||
            `node ${old} entered the term of node ${refusal.to}, but voted for no node`,
        ),
      );
      repeatOldMessages(raft);
      expectLeader(raft, 'When faults have stopped');
    }
    expectVotersToWait();
  },
);

check(
  'el-reigns',
  {
    title: 'No term has two leaders, however elections overlap',
    points: 2,
    stage,
    requires: ['6.3', '6.4', '6.6', '6.7', '6.8'],
  },
  property(
    [reigns({ maxRequests: 0 })],
    (_student, all) => {
      const raft = new Raft({ nodes: nodeCountOf(all), delay: 1 });
      play(raft, all);
      expectCalm(raft, { hasLog: false });
    },
    { runs: 40 },
  ),
);

check(
  'el-adversary',
  {
    title: 'No term has two leaders under faults, and there is one in the end',
    points: 2,
    stage,
    requires: ['6.2', '6.3', '6.4', '6.8'],
  },
  property(
    [
      adversaries({
        nodes: [3, 5],
        duration: 3 * MS,
        timeout: MS,
        faults: ['isolate', 'loss', 'delay', 'duplication'],
      }),
    ],
    (_student, schedule) => {
      const raft = new Raft({ schedule });
      attack(raft, { withRequests: false });
      expectCalm(raft, { hasLog: false });
    },
    { runs: 30 },
  ),
);
