/** What the messages of a run say about its transactions and shards. The rules and the console read it. */
import type { Message, NodeId, ObservedStep, Witness } from 'harness/author';
import { formatId, isRequest } from '../../labels.ts';
import {
  type BankMessage,
  type Commit,
  firstOwner,
  type Install,
  type Prepare,
  type Shard,
  type Yes,
} from '../interface.ts';
import { isBalances } from '../support/requests.ts';

/** A message, and the step that sent it. */
export interface Sent<M = BankMessage> extends Witness {
  readonly message: M;
  readonly to: NodeId;
}

export interface Transaction {
  readonly prepare: Sent<Prepare>;
  /** The shards that were sent a prepare, those whose yes has arrived, and those that got a commit. */
  readonly asked: Set<Shard>;
  readonly agreed: Set<Shard>;
  readonly committed: Set<Shard>;
  /** The step in which the coordinator got its first no. */
  refused?: ObservedStep;
  /** The first commit or abort. */
  decision?: Sent;
}

/** The last yes for an account, and the step in which its shard got the decision. */
export interface Lock {
  readonly vote: Sent<Yes>;
  readonly repeatedAt: number;
  released?: ObservedStep;
}

/** A message of messages.ts, unless it lacks a field that the rules read. */
export function parse(message: Message): BankMessage | undefined {
  const { type, tx, shard, request, balances, writes, epoch } = message;
  const isComplete =
    type === 'install'
      ? typeof epoch === 'number'
      : typeof tx === 'string' &&
        (type === 'no' ||
          type === 'abort' ||
          (type === 'prepare' && isRequest(request)) ||
          (type === 'yes' && isBalances(balances)) ||
          (type === 'commit' && isBalances(writes)));
  return isComplete && typeof shard === 'number' ? (message as BankMessage) : undefined;
}

export class History {
  readonly transactions = new Map<string, Transaction>();
  /** By account. */
  readonly locks = new Map<string, Lock>();
  /** The last commit that changed each account. */
  readonly writes = new Map<string, Sent<Commit>>();
  /** The first commit of each request, by an id such as `100/2`. */
  readonly commits = new Map<string, Sent<Commit>>();
  /** The install with the highest epoch of each shard. */
  readonly moves = new Map<Shard, Sent<Install>>();
  /** The last arrival of any install, by node and shard. */
  readonly #installs = new Map<string, ObservedStep>();
  /** The last crash of each node. */
  readonly crashes = new Map<NodeId, ObservedStep>();
  /** When a node last started, or a shard arrived. Until then, it could repeat nothing. */
  lastReturn = 0;

  /** Adds the step's event, and then each message that leaves the node. `inspect` sees a message before it is added. */
  add(step: ObservedStep, inspect?: (sent: Sent, effect: number) => void): void {
    const { node, event, effects, done } = step;
    if (event.type === 'crash') this.crashes.set(node, step);
    const received = event.type === 'deliver' ? parse(event.message) : undefined;
    if (event.type === 'start' || received?.type === 'install') this.lastReturn = step.time;
    if (received !== undefined) this.#receive(received, step);
    for (let index = 0; index < done; index++) {
      const effect = effects[index];
      const message = effect?.type === 'send' && parse(effect.message);
      if (!message) continue;
      const sent = { step, effect, message, to: effect.to };
      inspect?.(sent, index);
      this.#send(sent);
    }
  }

  /** When the sender of a message last got an install of its shard. */
  lastInstall({ step, message }: Sent): ObservedStep | undefined {
    return this.#installs.get(`${step.node} ${message.shard}`);
  }

  /** A traveling shard counts for the server that it goes to. */
  ownerOf(shard: Shard, nodes: readonly NodeId[]): NodeId {
    return this.moves.get(shard)?.to ?? firstOwner(shard, nodes);
  }

  /** Such as `T2.1 locks ann`. */
  formatLocks(node: NodeId): string {
    const held = [...this.locks].filter(([, { vote, released }]) => vote.step.node === node && !released);
    return held.map(([account, { vote }]) => `${vote.message.tx} locks ${account}`).join(', ') || 'no locks';
  }

  #receive(message: BankMessage, step: ObservedStep): void {
    if (message.type === 'install') this.#installs.set(`${step.node} ${message.shard}`, step);
    const transaction = 'tx' in message ? this.transactions.get(message.tx) : undefined;
    if (message.type === 'yes') transaction?.agreed.add(message.shard);
    if (message.type === 'commit') transaction?.committed.add(message.shard);
    if (message.type === 'no' && transaction) transaction.refused ??= step;
    if (message.type !== 'commit' && message.type !== 'abort') return;
    for (const lock of this.locks.values()) {
      const { tx, shard } = lock.vote.message;
      const owner = this.moves.get(shard)?.to ?? lock.vote.step.node;
      if (tx === message.tx && shard === message.shard && step.node === owner) lock.released ??= step;
    }
  }

  #send(sent: Sent): void {
    const { message } = sent;
    const { type, shard } = message;
    if (type === 'installed') return;
    if (type === 'install') {
      if (message.epoch > (this.moves.get(shard)?.message.epoch ?? 0))
        this.moves.set(shard, { ...sent, message });
      return;
    }
    if (type === 'prepare' && !this.transactions.has(message.tx)) {
      const prepare = { ...sent, message };
      this.transactions.set(message.tx, {
        prepare,
        asked: new Set(),
        agreed: new Set(),
        committed: new Set(),
      });
    }
    const transaction = this.transactions.get(message.tx);
    if (transaction === undefined) return;
    if (type === 'prepare') transaction.asked.add(shard);
    if (type === 'yes') this.#lock(sent as Sent<Yes>);
    if (type === 'commit' && transaction.decision === undefined)
      this.#commit({ ...sent, message }, transaction);
    if (type === 'commit' || type === 'abort') transaction.decision ??= sent;
  }

  #lock(vote: Sent<Yes>): void {
    for (const account of Object.keys(vote.message.balances)) {
      const old = this.locks.get(account);
      const isRepeated = old?.vote.message.tx === vote.message.tx && old.vote.step.node === vote.step.node;
      this.locks.set(account, {
        vote: isRepeated && !old.released ? old.vote : vote,
        repeatedAt: vote.step.time,
      });
    }
  }

  #commit(commit: Sent<Commit>, { prepare }: Transaction): void {
    const id = formatId(prepare.message.request);
    if (!this.commits.has(id)) this.commits.set(id, commit);
    for (const account of Object.keys(commit.message.writes)) this.writes.set(account, commit);
  }
}
