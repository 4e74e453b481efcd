import {
  formatNodes,
  type Monitor,
  type NodeId,
  recordSent,
  type Scenario,
  type SentMessage,
} from 'harness/author';
import { balance, overdraft } from '../../../bank-common/transactions.ts';
import { isSameValue } from '../../../bank-common/values.ts';
import { ManualLeaders } from '../../../paxos-common/manual-leaders.ts';
import { request, type Value } from '../interface.ts';
import { type Bank, MS, runBank, type Setting, send, waitFor } from '../runs.ts';
import { expectAnswer, expectOneBank } from './expectations.ts';

/** How long a message takes, and enough time for a phase and its announcement. */
const DELAY = 1;
const PHASE = 6 * DELAY;

/**
 * A real run in which the check decides who leads, and which messages arrive. Only `finish` requires progress: a design that doesn't
 * follow the script just gets another run.
 */
export class Script {
  readonly bank: Bank;
  /** All messages so far, lost ones included. */
  readonly sent: SentMessage[] = [];
  /** Whether messages arrive that don't belong to the roles, such as announcements of decisions. */
  spreadsNews = false;
  /** Whether a leader's prepares and accepts always reach its own acceptor. */
  reachesItself = true;
  private readonly leaders = new ManualLeaders();

  /** Starts all nodes. None of them leads. */
  constructor(setting: Setting = {}) {
    const recorder = recordSent(this.sent);
    const monitor: Monitor = { step: (step) => recorder.step(step) ?? setting.monitor?.step(step) };
    this.bank = runBank({ ...setting, delay: DELAY, monitor }, this.leaders.election);
    this.bank.run.start();
  }

  get run(): Scenario {
    return this.bank.run;
  }

  /** These nodes, or all, trust `leader` from now on. */
  trust(leader: NodeId, ids: readonly NodeId[] = this.bank.run.ids): void {
    this.leaders.trust(this.bank.run, leader, ids);
  }

  leads(id: NodeId): boolean {
    return this.leaders.trustsItself(id);
  }

  /** `leader` starts to lead, and no other node notices. Its prepares reach `promisers`, and its accepts of reported slots `voters`. */
  elect(leader: NodeId, promisers: readonly NodeId[], voters: readonly NodeId[] = promisers): void {
    const start = this.sent.length;
    this.connect(leader, promisers, voters);
    this.trust(-1, [leader]);
    this.trust(leader, [leader]);
    const hasPromise = (): boolean =>
      this.sent.slice(start).some(({ from, message }) => message.type === 'promise' && from !== leader);
    const isUp = (id: NodeId): boolean => this.run.up.includes(id);
    waitFor(this.bank, () => hasPromise() || !isUp(leader) || !promisers.some(isUp), 10 * MS);
    this.bank.run.runFor(PHASE);
  }

  /** A client sends a request to `leader`, whose accepts reach `voters`. */
  propose(leader: NodeId, val: Value, voters: readonly NodeId[]): void {
    const start = this.sent.length;
    this.connect(leader, [], voters);
    send(this.bank, leader, val);
    const isHandled = (): boolean =>
      this.bank.outcomes.answerTo(val) !== undefined ||
      this.sent.slice(start).some(({ message }) => isSameValue(message.val, val));
    waitFor(this.bank, isHandled, MS / 4);
    this.bank.run.runFor(PHASE);
  }

  /** The messages of a type that one node has sent to another. */
  messages(type: string, from: NodeId, to: NodeId): readonly SentMessage[] {
    return this.sent.filter((one) => one.message.type === type && one.from === from && one.to === to);
  }

  /** These messages arrive now: late, or for the second time. */
  deliver(envelopes: readonly SentMessage[]): void {
    for (const { from, to, message } of envelopes) this.bank.run.redeliver(from, to, message);
    this.bank.run.runFor(PHASE);
  }

  /** These nodes crash, and restart without a leader. */
  restart(...ids: readonly NodeId[]): void {
    for (const id of ids) this.leaders.restart(this.bank.run, id);
  }

  /** The faults stop, and all nodes trust `leader`. It must fill a slot, and know the balance. */
  finish(leader: NodeId): void {
    this.bank.run.dropNothing();
    this.trust(-1, [leader]);
    this.trust(leader);
    expectAnswer(this.bank, 'When faults have stopped', leader, request(900, 1, 'a', overdraft));
    expectAnswer(this.bank, 'When faults have stopped', leader, request(901, 1, 'a', balance));
    this.bank.run.runFor(PHASE);
    expectOneBank(this.bank);
  }

  private connect(leader: NodeId, promisers: readonly NodeId[], voters: readonly NodeId[]): void {
    const { spreadsNews, reachesItself } = this;
    const exceptions = [
      ...(promisers.length > 0 ? [`prepares from node ${leader} to ${formatNodes(promisers)}`] : []),
      ...(voters.length > 0 ? [`accepts from node ${leader} to ${formatNodes(voters)}`] : []),
      ...(spreadsNews ? [] : ['promises and learns']),
    ];
    const lost = `every ${spreadsNews ? 'prepare and accept' : 'message'}${reachesItself ? ' to another node' : ''}`;
    this.bank.run.drop(
      exceptions.length > 0 ? `${lost} (except ${exceptions.join(', ')})` : lost,
      (from, to, { type }) => {
        if (type === 'promise' || type === 'learn' || (from === to && reachesItself)) return false;
        if (type !== 'prepare' && type !== 'accept') return !spreadsNews;
        return from !== leader || !(type === 'prepare' ? promisers : voters).includes(to);
      },
    );
  }
}
