/**
 * A story has a plot, a fault, and an ending that uses whatever the fault may have made a server forget.
 * It names no type of message, so it fits every design.
 */
import type { NodeId } from 'harness/author';
import { ACCOUNTS, firstOwner, type Shard, type Transfer } from '../interface.ts';
import { Bank, PAUSE } from '../runs.ts';
import type { Plot } from './plots.ts';
import { transfer } from './requests.ts';
import { ROUND, type ScriptedClient } from './scripted-client.ts';

/** Transfers between two accounts, which clients send to one server. */
export interface Traffic {
  readonly server: NodeId;
  readonly accounts: readonly [string, string];
}

const WITHIN_ANNS_SHARD: Traffic = { server: 2, accounts: ['ann', 'amy'] };
/** It keeps the shards of Ann and Bob busy, and needs neither their accounts nor node 2. */
export const BETWEEN_AMY_AND_BEN: Traffic = { server: 0, accounts: ['amy', 'ben'] };

/** Two accounts pay each other in turn. The amounts differ, so that no balance is the same for long. */
export function nthTransfer(index: number, first: string, second: string): Transfer {
  return index % 2 === 0 ? transfer(first, second, 2) : transfer(second, first, 1);
}

export class Story extends Bank {
  readonly plot: Plot;
  /** It sends the plot's request. */
  readonly client: ScriptedClient = this.scriptedClient();
  /** The servers that should have the shards of Ann and Bob. A story that moves a shard updates this. */
  readonly owners: [NodeId, NodeId];
  readonly #rivals: readonly ScriptedClient[] = [this.scriptedClient(), this.scriptedClient()];

  /** Plays what comes before the plot's request. */
  constructor(plot: Plot, maxSteps?: number) {
    super(plot.serverCount, maxSteps);
    this.plot = plot;
    this.owners = [firstOwner(0, this.run.ids), firstOwner(1, this.run.ids)];
    const { coordinator, earlierCount = 0 } = plot;
    const regular = this.scriptedClient();
    for (let i = 0; i < earlierCount; i++) regular.askAndWait(coordinator, nthTransfer(i, 'ann', 'bob'));
    if (plot.isRepeated) this.client.askAndWait(0, plot.input);
  }

  /** Whether the plot's request has an answer. It is the first one of its client. */
  get isAnswered(): boolean {
    return this.client.openRequest?.clientSeq !== 1;
  }

  /** Delivers the plot's request. Runs until its answer or a fault, and then one more round for the messages that follow. */
  begin(hasLoss?: () => boolean): void {
    const { coordinator, input, isRepeated, companion } = this.plot;
    if (input.type === 'move') this.owners[0] = input.to;
    if (companion) this.ask(coordinator, companion, 0);
    if (isRepeated) this.client.repeat(coordinator, 0);
    else this.client.ask(coordinator, input, 0);
    this.client.waitForAnswer(hasLoss);
    this.run.runFor(ROUND);
  }

  /**
   * Rivals ask the owners to pay Ann, then Bob, then Ann again. If a shard has dropped a lock too early, a transfer gets lost,
   * or a read sees a payment without the one before it.
   */
  tempt(): void {
    for (const shard of [0, 1, 0] as const) this.#askRival(shard);
  }

  /** The rivals that got no answer try again. */
  repeatRivals(): void {
    for (const shard of [0, 1] as const) if (this.#rivals[shard]?.openRequest) this.#askRival(shard);
  }

  /** Each server is asked to pay Ann while it can reach no other one. If two believe that they own her shard, a payment gets lost. */
  temptEachAlone(): void {
    this.run.drop('all messages between servers', (from, to) => from !== to);
    for (const server of this.run.up) this.ask(server, paymentIn(0));
    this.run.dropNothing();
  }

  restart(servers: readonly NodeId[] = this.run.ids): void {
    for (const id of servers) this.run.crash(id);
    for (const id of servers) this.run.restart(id);
  }

  /** The ending for a stage without crashes. */
  finish(): void {
    this.#finish([]);
  }

  /** The ending in which all servers restart, so that only their disks protect them from the late copies. */
  finishWithRestart(): void {
    this.#finish(this.run.ids);
  }

  /** Ends the faults, and changes the balances. Then the story's messages arrive again, and all requests but those of the rivals. */
  #finish(restarting: readonly NodeId[]): void {
    const { run } = this;
    const { coordinator } = this.plot;
    const [, bobsOwner] = this.owners;
    run.dropNothing();
    const requests = this.tally.requests.filter(
      ({ clientId }) => !this.#rivals.some(({ id }) => id === clientId),
    );
    const messages = this.oldMessages();
    this.expectProgress();
    // This outdates all earlier votes and writes, and Ann can now afford what was refused.
    this.serve(transfer('bob', 'ann', 45));
    this.restart(restarting);
    // Requests come first, because an old message could bring back a lost receipt.
    this.repeatRequests(bobsOwner, requests);

    // The old messages meet a new transaction that has locks and lacks a vote, and then they meet idle servers.
    run.drop(
      `messages from node ${bobsOwner} to node ${coordinator}`,
      (from, to) => from === bobsOwner && to === coordinator,
    );
    this.ask(coordinator, transfer('ann', 'bob', 7));
    this.repeatMessages(messages);
    this.#askRival(0);
    run.dropNothing();
    run.runFor(PAUSE);
    this.repeatRivals();
    this.repeatMessages(messages);
    this.expectProgress();
  }

  #askRival(shard: 0 | 1): void {
    this.#rivals[shard]?.ask(this.owners[shard], paymentIn(shard));
  }
}

/** A transfer to the first account of a shard from its second one. */
function paymentIn(shard: Shard): Transfer {
  const [to = '', from = ''] = ACCOUNTS[shard] ?? [];
  return transfer(from, to, 3 + shard);
}

/** More than a server would keep if it remembered only the last 100 or 128. */
const CROWD_SIZE = 130;

/** One client after the other pays once, until a server is down. A client without an answer tries again before the next one begins. */
export function serveCrowd(story: Story, { server, accounts }: Traffic = WITHIN_ANNS_SHARD): void {
  const { run } = story;
  let client = story.scriptedClient();
  for (let i = 0; i < CROWD_SIZE && run.up.length === run.ids.length; i++) {
    if (i > 0 && !client.openRequest) client = story.scriptedClient();
    client.askAndWait(server, nthTransfer(i, ...accounts));
  }
}
