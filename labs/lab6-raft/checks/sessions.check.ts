import { checksOf, expect, nodeCountOf, property, requirement } from 'harness/author';
import { MS, serve } from '../../bank-common/clients.ts';
import { balance, deposit, orders, withdrawal } from '../../bank-common/transactions.ts';
import { type Result, request, type Value } from '../../bank-common/types.ts';
import { fieldsOf, toResult } from '../../bank-common/values.ts';
import { type Lab6, MAX_TIMEOUT } from './interface.ts';
import { NEVER, Raft } from './runs.ts';
import { attack, attacks } from './support/attack.ts';
import { expectCalm } from './support/calm.ts';
import { campaign } from './support/campaigns.ts';
import {
  electSoon,
  expectAnswer,
  expectCaughtUp,
  expectCommit,
  expectOneBank,
  expectReads,
  expectRecovery,
  expectRepeatedAnswer,
  restartAll,
} from './support/expectations.ts';
import { outages, playOutages } from './support/outages.ts';
import { playForSafety } from './support/play-reigns.ts';
import { reigns } from './support/reigns.ts';

const check = checksOf<Lab6>('raft');
const stage = 'sessions';

/** The results that any replica has given a request, in an `apply` or a `reply`. */
function resultsOf({ run }: Raft, { clientId, clientSeq }: Value): Result[] {
  return run.ids
    .flatMap((id) => [...run.emitted(id, 'apply'), ...run.emitted(id, 'reply')])
    .filter((one) => {
      const named = one.type === 'apply' ? fieldsOf(one.command) : one;
      return named.clientId === clientId && named.clientSeq === clientSeq;
    })
    .flatMap(({ result }) => toResult(result) ?? []);
}

check(
  'ss-repeated',
  {
    title: 'A repeated request takes effect once, also with another leader and after a restart',
    points: 1,
    stage,
    requires: ['6.28'],
  },
  () => {
    const raft = new Raft({ hasDisk: true });
    const val = request(100, 1, 'a', deposit(5));
    const leader = electSoon(raft, 'In a reliable network');
    raft.send(leader, val);
    expectRepeatedAnswer(raft, 'In a reliable network', val);
    expectAnswer(raft, 'In a reliable network', raft.submit(leader));
    expectRepeatedAnswer(raft, 'When the client asks again', val);
    raft.run.crash(leader);
    expectRepeatedAnswer(raft, 'After the leader crashed', val);
    expectRecovery(raft);
    expectRepeatedAnswer(raft, 'After a crash of all nodes', val);
    expectReads(raft, 'In the end');
  },
);

check(
  'ss-refused',
  { title: 'A refused request must stay refused', points: 1, stage, requires: ['6.28'] },
  () => {
    const raft = new Raft({ hasDisk: true });
    const overdraft = request(100, 1, 'a', withdrawal(5));
    for (const val of [overdraft, request(101, 1, 'a', deposit(9)), overdraft])
      expectRepeatedAnswer(raft, 'In a reliable network', val);
    expectReads(raft, 'In the end');
  },
);

check(
  'ss-twice-in-the-log',
  {
    title: 'A request that two leaders have appended takes effect once',
    points: 1,
    stage,
    requires: ['6.28'],
    hint: 'The new leader has the entry, but has not applied it when the client asks again. Look at the session when you apply.',
  },
  () => {
    const raft = new Raft({ hasDisk: true });
    const { run } = raft;
    const val = request(100, 1, 'a', deposit(5));
    const old = electSoon(raft, 'In a reliable network');
    run.drop('every append-reply', (_from, _to, { type }) => type === 'append-reply');
    raft.send(old, val);
    run.runFor(MS);
    run.crash(old);
    raft.send(electSoon(raft, 'After the leader crashed'), val);
    run.dropNothing();
    expectRepeatedAnswer(raft, 'After the leader crashed', val);
    expectReads(raft, 'In the end');
  },
);

check(
  'ss-old-request',
  { title: 'An old request changes nothing, and gets no new result', points: 1, stage, requires: ['6.29'] },
  () => {
    for (const before of ['an answer', 'a restart', 'nothing']) {
      const raft = new Raft({ hasDisk: true });
      const wasExecuted = before !== 'nothing';
      const [first, second] = [request(100, 1, 'a', deposit(5)), request(100, 2, 'a', deposit(20))];
      for (const val of wasExecuted ? [first, second] : [second])
        expectRepeatedAnswer(raft, 'In a reliable network', val);
      // Then the leader has the second request in its log, but not in a session.
      if (before === 'a restart') restartAll(raft);
      const leader = electSoon(raft, 'In a reliable network');
      raft.send(leader, first);
      raft.run.runFor(MS);
      // The session must still be that of the second request.
      expectRepeatedAnswer(raft, 'After the old request', second);
      const read = request(101, 1, 'a', balance);
      raft.send(leader, read);
      const { balance: found } = expectAnswer(raft, 'In a reliable network', read);
      expectOneBank(raft);
      requirement('6.29', () =>
        expect(found, 'the balance after request 1 arrived later than request 2').toBe(wasExecuted ? 25 : 20),
      );
      // A replica may remember the result that the request once had.
      for (const { balance: given } of resultsOf(raft, first))
        requirement('6.29', () =>
          expect(given, 'the balance in a result of request 1, which arrived later than request 2').toBe(
            wasExecuted ? 5 : undefined,
          ),
        );
    }
  },
);

check(
  'ss-leads-again',
  {
    title: 'A node that leads again answers the requests that it lost',
    points: 1,
    stage,
    requires: ['6.9'],
    hint: 'Another leader has replaced the entry of the request, so it has to be appended again.',
  },
  () => {
    const raft = new Raft({ delay: 1, hasDisk: true });
    const val = request(100, 1, 'a', deposit(5));
    const old = electSoon(raft, 'In a reliable network');
    raft.run.isolate(old);
    raft.send(old, val);
    expectCommit(raft, 'Without the old leader', raft.others(old));
    raft.run.heal();
    raft.hurry(electSoon(raft, 'When the network has healed'));
    expectCaughtUp(raft, 'When the network has healed');
    campaign(raft, old, raft.others(old));
    raft.run.dropNothing();
    expectRepeatedAnswer(raft, 'After another election', val);
    expectReads(raft, 'In the end');
  },
);

check(
  'ss-old-leader-read',
  {
    title: 'A leader that was replaced doesn’t answer with an old balance',
    points: 1,
    stage,
    requires: ['6.30'],
    hint: 'Put reads into the log. A leader that was replaced can’t commit them.',
  },
  () => {
    // A refusal is a read too.
    for (const [transaction, isWaiting] of [
      [balance, false],
      [withdrawal(3), false],
      [balance, true],
    ] as const) {
      const raft = new Raft({ hasDisk: true });
      const { run } = raft;
      const old = electSoon(raft, 'In a reliable network');
      expectAnswer(raft, 'In a reliable network', raft.submit(old));
      expectRepeatedAnswer(raft, 'In a reliable network', request(100, 1, 'a', balance));
      if (isWaiting) {
        // Another read waits for the answers that arrive late.
        for (const id of raft.others(old)) run.cut(id, old);
        raft.send(old, request(102, 1, 'a', balance));
        run.runFor(MS / 2);
      }
      const replies = raft.sent.filter(({ to }) => to === old);
      run.isolate(old);
      run.runFor(MS / 5);
      // The old leader's clock is slow.
      for (const id of raft.others(old)) run.advanceClock(id, MAX_TIMEOUT);
      const val = request(101, 1, 'a', deposit(5));
      raft.send(electSoon(raft, 'Without the old leader', raft.others(old)), val);
      expectAnswer(raft, 'Without the old leader', val);
      run.runFor(1);
      raft.send(old, request(100, 2, 'a', transaction));
      for (const { from, message } of replies) run.redeliver(from, old, message);
      run.runFor(MS);
      expectOneBank(raft);
    }
  },
);

check(
  'ss-new-leader-read',
  {
    title: 'A new leader doesn’t answer with an old balance',
    points: 1,
    stage,
    requires: ['6.30'],
    hint: 'Put reads into the log. A leader knows what is committed only when it has committed an entry of its own term.',
  },
  () => {
    const raft = new Raft({ hasDisk: true });
    const { run } = raft;
    const old = electSoon(raft, 'In a reliable network');
    expectAnswer(raft, 'In a reliable network', raft.submit(old));
    // No follower has learned that the deposit is committed.
    run.crash(old);
    const { last } = raft.outcomes;
    run.drop('every confirmation of a new entry', (_from, _to, { matchIndex }) => Number(matchIndex) > last);
    const read = request(100, 1, 'a', balance);
    raft.send(electSoon(raft, 'After the leader crashed'), read);
    run.runFor(MS + MS / 2);
    expectOneBank(raft);
    run.dropNothing();
    expectRepeatedAnswer(raft, 'When faults have stopped', read);
    expectOneBank(raft);
  },
);

check(
  'ss-reigns',
  {
    title: 'Reads and repeated requests get the right answers from old and new leaders',
    points: 0,
    stage,
    requires: ['6.28', '6.29', '6.30'],
  },
  property(
    [reigns({ hasRestarts: true, hasSessions: true, bursts: 'half' })],
    (_student, all) => playForSafety(new Raft({ nodes: nodeCountOf(all), delay: 1, hasDisk: true }), all),
    { runs: 60 },
  ),
);

check(
  'ss-outages',
  {
    title: 'After a long outage, a follower catches up and can take over',
    points: 1,
    stage,
    requires: ['6.14', '6.27', '6.28'],
  },
  property(
    [outages],
    (_student, seed) => {
      playOutages(seed, NEVER);
    },
    { runs: 8 },
  ),
);

check(
  'ss-linearizable',
  {
    title: 'Under faults, clients that retry see one linearizable bank',
    points: 2,
    stage,
    requires: ['6.9', '6.28', '6.29', '6.30'],
  },
  property(
    [attacks(5 * MS), orders(3, 5)],
    (_student, schedule, wanted) => {
      const raft = new Raft({ schedule, hasDisk: true });
      serve(raft.run, wanted, { retryAfter: MS / 2, giveUpAfter: 3 * MS, pause: MS / 2 });
      attack(raft, { withRequests: false });
      expectCalm(raft);
      expectReads(raft, 'When faults have stopped');
    },
    { runs: 30 },
  ),
);
