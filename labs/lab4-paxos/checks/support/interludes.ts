/** What undecided nodes do between two reigns. As there, no message is forged, and no node has to do what is expected. */
import { formatNodes, type NodeId, type Scenario, type SentMessage } from 'harness/author';
import type { ManualLeaders } from '../../../paxos-common/manual-leaders.ts';
import { quorumOf } from '../interface.ts';
import { MS } from '../runs.ts';
import { isOfOwnType } from './messages.ts';

/** An undecided node has asked by then (4.22). */
const MAX_SILENCE = 21 * MS;

export class Interludes {
  /** They are still on their way. */
  readonly lateAnswers: SentMessage[] = [];

  constructor(
    private readonly run: Scenario,
    private readonly sent: readonly SentMessage[],
    private readonly leaders: ManualLeaders,
  ) {}

  /** Each node asks the others. The answers are held back, because a node that decides starts no further round. */
  ask(): void {
    const { run, sent, leaders } = this;
    const leading = run.ids.filter((id) => leaders.trustsItself(id));
    run.route('messages arrive late or never', () => []);
    leaders.trust(run, -1, leading);
    const beforeQuestions = sent.length;
    for (const id of run.ids) this.timeOut(id);
    const beforeAnswers = sent.length;
    for (const { from, to, message } of sent.slice(beforeQuestions))
      if (isOfOwnType(message)) run.redeliver(from, to, message);
    run.settle(run.ids, MS / 4);
    this.lateAnswers.push(...sent.slice(beforeAnswers));
  }

  /** A node leads without getting a client value. Its first messages are lost, and the next ones reach the nodes that know least. */
  leadWithoutValue(candidates: readonly NodeId[]): void {
    const { run, sent, leaders } = this;
    const lastVote = (id: NodeId): number =>
      sent.findLastIndex(({ from, message }) => from === id && message.type === 'learn');
    const ranked = run.ids.toSorted((a, b) => lastVote(a) - lastVote(b));
    const leader = ranked.findLast((id) => candidates.includes(id));
    if (leader === undefined) return;
    run.drop('all messages', () => true);
    leaders.trust(run, leader, [leader]);
    const quorum = ranked.slice(0, quorumOf(ranked.length));
    run.route(
      `the messages of node ${leader} reach ${formatNodes(quorum)}, and their answers arrive`,
      (from, to) => ((from === leader ? quorum.includes(to) : to === leader) ? [1] : []),
    );
    this.timeOut(leader);
    run.settle(run.ids, MS / 4);
    leaders.trust(run, -1, [leader]);
  }

  private timeOut(id: NodeId): void {
    const { length } = this.sent;
    this.run.hurry(id, MAX_SILENCE, () => this.sent.length > length);
  }
}
