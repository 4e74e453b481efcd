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
  shardsOf,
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
  /** The shards that were sent a prepare. */
  readonly asked: Set<Shard>;
  /** The shards that have got a prepare and sent no vote, with the step of its arrival. */
  readonly silent: Map<Shard, ObservedStep>;
  /** The first yes that has arrived from each shard. */
  readonly agreed: Map<Shard, Yes>;
  /** The step in which each shard first got the commit. */
  readonly committed: Map<Shard, ObservedStep>;
  /** The step in which the coordinator had a yes of each shard. */
  completed?: ObservedStep;
  /** The step in which the coordinator got its first no. */
  refused?: ObservedStep;
  /** The coordinator has sent a prepare in a later step. */
  asksAfterNo?: boolean;
  /** The coordinator's first crash since the prepare. */
  crash?: ObservedStep;
  /** The first commit or abort. */
  decision?: Sent;
}

/** The last yes for an account, and the step in which its shard got the decision. */
export interface Lock {
  readonly vote: Sent<Yes>;
  readonly repeatedAt: number;
  released?: ObservedStep;
}

const MESSAGE_TYPES = new Set(['prepare', 'yes', 'no', 'commit', 'abort', 'install', 'installed']);

/** A message of messages.ts, unless it lacks a field that the rules read. */
export function parse(message: Message): BankMessage | undefined {
  const { type, tx, shard, request, balances, writes, epoch } = message;
  const isComplete =
    type === 'install' || type === 'installed'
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
  /** By node and shard: the last arrival of an install that made the node store something. */
  readonly #installs = new Map<string, ObservedStep>();
  /** By node and shard: the highest epoch that the node has confirmed. */
  readonly #epochs = new Map<string, number>();
  /** By node and request: the last transaction that the node has opened for it. */
  readonly #attempts = new Map<string, Transaction>();
  /** The last crash of each node. */
  readonly crashes = new Map<NodeId, ObservedStep>();
  /** While a server is down, a transaction may wait, and code of stage 1 repeats nothing. */
  readonly down = new Set<NodeId>();
  /** When a node last started, or a shard arrived. Until then, it could repeat nothing. */
  lastReturn = 0;
  /** A server has sent a message of a type that is not in messages.ts. */
  hasOwnMessages = false;
  /** The last step in which each node handled a timer. The monitor sets it, since it adds no idle step. */
  readonly timers = new Map<NodeId, ObservedStep>();

  /** Adds the step's event, and then each message that leaves the node. `inspect` sees a message before it is added. */
  add(step: ObservedStep, inspect?: (sent: Sent, effect: number) => void): void {
    const { node, event, effects, done } = step;
    if (event.type === 'crash') this.#crash(step);
    if (event.type === 'start') this.down.delete(node);
    const received = event.type === 'deliver' ? parse(event.message) : undefined;
    if (event.type === 'start' || received?.type === 'install') this.lastReturn = step.time;
    if (received !== undefined) this.#receive(received, step);
    for (let index = 0; index < done; index++) {
      const effect = effects[index];
      if (effect?.type !== 'send') continue;
      this.hasOwnMessages ||= !MESSAGE_TYPES.has(effect.message.type);
      const message = parse(effect.message);
      if (!message) continue;
      const sent = { step, effect, message, to: effect.to };
      inspect?.(sent, index);
      this.#send(sent);
    }
  }

  /** The last crash of a message's sender, and the last install of that shard that it stored, if they came after `earlier`. */
  changesSince(earlier: Witness, { step, message }: Sent): ObservedStep[] {
    const changes = [this.crashes.get(step.node), this.#installs.get(`${step.node} ${message.shard}`)];
    return changes.filter((one) => one !== undefined).filter(({ time }) => time >= earlier.step.time);
  }

  /** The first step after which a transaction was no longer open. */
  endOf({ refused, completed, decision, crash }: Transaction): ObservedStep | undefined {
    const ends = [refused, completed, decision?.step, crash];
    return ends.filter((one) => one !== undefined).sort((a, b) => a.time - b.time)[0];
  }

  lastAttempt(node: NodeId, request: unknown): Transaction | undefined {
    return this.#attempts.get(`${node} ${formatId(request)}`);
  }

  epochOf(node: NodeId, shard: Shard): number {
    return this.#epochs.get(`${node} ${shard}`) ?? 0;
  }

  /** The shard's last install, until its receiver confirms it. */
  unconfirmedMove(shard: Shard): Sent<Install> | undefined {
    const move = this.moves.get(shard);
    return move && this.epochOf(move.to, shard) < move.message.epoch ? move : undefined;
  }

  /** The votes that lock accounts of a shard. */
  holdersIn(shard: Shard): Yes[] {
    const held = [...this.locks.values()].filter(({ released }) => !released);
    return held.map(({ vote }) => vote.message).filter((vote) => vote.shard === shard);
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

  #crash(step: ObservedStep): void {
    this.crashes.set(step.node, step);
    this.down.add(step.node);
    for (const transaction of this.transactions.values())
      if (transaction.prepare.step.node === step.node) transaction.crash ??= step;
  }

  #receive(message: BankMessage, step: ObservedStep): void {
    if (message.type === 'install' && step.effects.some(({ type }) => type === 'put'))
      this.#installs.set(`${step.node} ${message.shard}`, step);
    const transaction = 'tx' in message ? this.transactions.get(message.tx) : undefined;
    if (message.type === 'yes' && transaction?.agreed.has(message.shard) === false) {
      const { agreed, prepare } = transaction;
      const { request } = prepare.message;
      agreed.set(message.shard, message);
      if (shardsOf(request).every((shard) => agreed.has(shard))) transaction.completed ??= step;
    }
    if (message.type === 'commit' && transaction?.committed.has(message.shard) === false)
      transaction.committed.set(message.shard, step);
    if (message.type === 'prepare') transaction?.silent.set(message.shard, step);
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
    const { node } = sent.step;
    if (type === 'installed') {
      this.#epochs.set(`${node} ${shard}`, Math.max(message.epoch, this.epochOf(node, shard)));
      return;
    }
    if (type === 'install') {
      if (message.epoch > (this.moves.get(shard)?.message.epoch ?? 0))
        this.moves.set(shard, { ...sent, message });
      return;
    }
    if (type === 'prepare' && !this.transactions.has(message.tx)) {
      const prepare = { ...sent, message };
      const opened: Transaction = {
        prepare,
        asked: new Set(),
        silent: new Map(),
        agreed: new Map(),
        committed: new Map(),
      };
      this.transactions.set(message.tx, opened);
      this.#attempts.set(`${node} ${formatId(message.request)}`, opened);
    }
    const transaction = this.transactions.get(message.tx);
    if (transaction === undefined) return;
    if (type === 'prepare') transaction.asked.add(shard);
    if (type === 'prepare' && transaction.refused && transaction.refused !== sent.step)
      transaction.asksAfterNo = true;
    if (type === 'yes' || type === 'no') transaction.silent.delete(shard);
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
