import { checksOf, expectFields, type NodeId, requirement } from 'harness/author';
import { formatRequest } from '../../bank-common/format-order.ts';
import { balance, deposit, deposits, refused, withdrawal } from '../../bank-common/transactions.ts';
import { type Lab5, request, type Value } from './interface.ts';
import { answers, type Bank, MAX_REACTION, SOON, send, serve, waitFor } from './runs.ts';
import { expectAnswer, expectOneBank, expectProgress, mustServe } from './support/expectations.ts';
import { withOneLoss } from './support/one-loss.ts';
import { Script } from './support/script.ts';

const check = checksOf<Lab5>('bank');

check(
  'cl-redirects',
  {
    title: 'Other replicas redirect clients to the leader',
    points: 1,
    requires: ['5.20', '5.21', '5.27'],
    stage: 'new-leader',
  },
  () => {
    const script = new Script();
    const { bank } = script;
    const expectRedirect = (
      about: string,
      id: number,
      clientId: number,
      leader: number,
      what: string,
    ): void => {
      const redirect = () => bank.run.emitted(id, 'redirect').findLast((one) => one.clientId === clientId);
      waitFor(bank, () => redirect() !== undefined, MAX_REACTION);
      requirement(about, () =>
        expectFields(redirect(), what).toEqual({ type: 'redirect', clientId, clientSeq: 1, leader }),
      );
    };
    script.trust(2, [1, 2]);
    expectAnswer(bank, 'In a reliable network', 2, refused(99));
    send(bank, 1, refused(100));
    expectRedirect('5.20', 1, 100, 2, 'the redirect of node 1, which trusts node 2');
    script.propose(2, refused(101), []);
    script.trust(1, [1, 2]);
    if (bank.outcomes.answerTo(refused(101)) === undefined)
      expectRedirect('5.21', 2, 101, 1, 'the redirect of a waiting client when node 1 takes over');
    // The rules watch a former leader, and a node that trusts none.
    for (const id of [2, 0]) send(bank, id, refused(102));
    script.finish(2);
    expectAnswer(bank, 'When node 2 leads again', 2, refused(101));
  },
);

/** The leader answers a request that its client does not repeat. */
function expectKept(bank: Bank, leader: NodeId, val: Value): void {
  const { run, outcomes } = bank;
  const isAnswered = (): true | string =>
    outcomes.answerTo(val) !== undefined || `node ${leader} has not answered ${formatRequest(val)}`;
  waitFor(bank, () => isAnswered() === true, 2 * SOON);
  requirement('5.17', () => run.expectNow('A client need not repeat a request that has arrived', isAnswered));
}

check(
  'cl-lost-slot',
  {
    title: 'A request whose slot got another value is proposed again',
    points: 1,
    requires: ['5.17'],
    hint: 'Another leader may win the slot. Keep a request until it is executed.',
    stage: 'new-leader',
  },
  () => {
    mustServe();
    const script = new Script();
    const { run } = script.bank;
    script.elect(1, [0]);
    script.propose(1, refused(100), []);
    script.spreadsNews = true;
    script.elect(2, [0]);
    script.propose(2, refused(101), [0]);
    run.dropNothing();
    script.trust(1);
    expectKept(script.bank, 1, refused(100));
  },
);

check(
  'cl-stale-read',
  {
    title: 'Neither an old leader nor a new one gives stale answers',
    points: 1,
    requires: ['5.22'],
    hint: 'Another replica may have led meanwhile. The simplest solution gives each read a slot too.',
    stage: 'new-leader',
  },
  () => {
    const script = new Script();
    const { bank } = script;
    script.elect(0, [1]);
    script.propose(0, request(100, 1, 'a', deposit(2)), [1]);
    script.elect(2, [1]);
    script.propose(2, request(101, 1, 'a', deposit(3)), [1]);
    // Node 0 is cut off, and still trusts itself.
    script.propose(0, request(102, 1, 'a', balance), []);
    // Node 1 has its promises, but has not finished the reported slots.
    script.spreadsNews = true;
    script.elect(1, [0], []);
    script.propose(1, request(103, 1, 'a', balance), []);
    expectOneBank(bank);
    script.finish(1);
  },
);

/** Node 0 proposes `early`, but only it votes. Node 2 decides `late` in the first of these slots, and node 0 then finishes the rest. */
function decideAfter(late: readonly Value[], early: Value): void {
  const script = new Script();
  script.elect(0, [1]);
  for (const i of late.keys()) script.propose(0, refused(200 + i), []);
  script.propose(0, early, []);
  script.trust(-1);
  script.elect(2, [1]);
  for (const val of late) script.propose(2, val, [1]);
  script.bank.run.crash(2);
  script.finish(0);
}

const first = request(100, 1, 'a', deposit(4));
const second = request(100, 2, 'a', deposit(1));
const other = request(101, 1, 'a', deposit(2));

check(
  'cl-decided-twice',
  {
    title: 'A request that is decided in two slots takes effect once',
    points: 3,
    requires: ['5.18'],
    hint: 'Two leaders may have proposed it. Look for repeated requests when you execute a slot, too.',
    stage: 'repeated-requests',
  },
  () => {
    decideAfter([first], first);
    decideAfter([first, other], first);
    // A refused request stays refused, even if the money is there by now.
    const early = request(100, 1, 'a', withdrawal(1));
    decideAfter([early, other], early);
    // A retry can give a request a second slot too. The progress of these runs has its own check.
    withOneLoss((bank) => {
      const clients = serve(bank.run, [deposits(2)]);
      waitFor(bank, () => clients.finished === true, SOON);
    });
  },
);

check(
  'cl-outdated',
  {
    title: 'A request that its client has given up has no effect',
    points: 1,
    requires: ['5.17', '5.19'],
    stage: 'repeated-requests',
  },
  () => {
    decideAfter([first, second], first);
    // It was never executed. The rules watch its slot.
    decideAfter([second], first);
    // The client gives up while its request is in flight.
    const script = new Script();
    script.trust(2);
    for (const val of [first, second]) send(script.bank, 2, val);
    expectKept(script.bank, 2, second);
  },
);

check(
  'cl-repeated',
  {
    title: 'A client that asks again gets the same answer',
    points: 2,
    requires: ['5.18'],
    stage: 'repeated-requests',
  },
  () => {
    const script = new Script();
    const { bank } = script;
    script.trust(1);
    send(bank, 1, first);
    expectAnswer(bank, 'In a reliable network', 1, first);
    expectAnswer(bank, 'In a reliable network', 1, other);
    for (const leader of [1, 2]) {
      script.trust(leader);
      expectAnswer(bank, 'In a reliable network', leader, refused(110 + leader));
      const count = answers(bank, leader, 100, 1).length;
      send(bank, leader, first);
      const isAnswered = (): true | string =>
        answers(bank, leader, 100, 1).length > count ||
        `node ${leader} has not answered the repeated request`;
      expectProgress(bank, 'A client whose answer was lost gets it again', isAnswered);
    }
    script.finish(2);
  },
);
