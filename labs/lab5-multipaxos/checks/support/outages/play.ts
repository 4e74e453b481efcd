/**
 * Runs for catching up and reconfiguration. `outage.ts` draws them, and this file plays them with the elections of `ranked-leaders.ts`
 * on the `network.ts`. Progress is due only when the faults have stopped, and the replicas of `needed.ts` are up.
 */

import {
  type Dice,
  diceOf,
  formatNodes,
  type NodeId,
  nodeCountOf,
  recordSent,
  type SentMessage,
} from 'harness/author';
import { bankByAccount } from '../../../../bank-common/bank-model.ts';
import { expectCalmBank, expectOneBank } from '../../../../bank-common/expectations.ts';
import { formatRequest } from '../../../../bank-common/format-order.ts';
import { deposit, reconfigure, withdrawal } from '../../../../bank-common/transactions.ts';
import { LAST_WORKLOAD, Workload } from '../../../../bank-common/workload.ts';
import { isOfRoles } from '../../../../paxos-common/messages.ts';
import { MAX_STEPS } from '../../../../paxos-common/reigns/director.ts';
import { ALPHA, request, type Transaction, type Value } from '../../interface.ts';
import { type Bank, MS, runBank, SOON, send, waitFor } from '../../runs.ts';
import { expectCalm } from '../calm.ts';
import { NeededReplicas } from './needed.ts';
import { OutageNetwork } from './network.ts';
import { type Group, groupsOf, nextReplicas, type Outage, type Scope } from './outage.ts';
import { RankedLeaders } from './ranked-leaders.ts';

/** The time in ms that suffices for both phases of a round. */
const ROUND = 8;
/** The size limit for a message or a stored value, from requirement 5.38. */
const MAX_BYTES = 64 * 1024;
/** With names of 100 characters, this many accounts exceed `MAX_BYTES`. */
const LARGE_COUNT = 660;
const WATCHED_EVERY = 220;
/** An account that is often emptied, or refuses a withdrawal. */
const SMALL = 'd';

type Groups = Readonly<Record<Group, readonly NodeId[]>>;
/** Runs for `ms`, or until `isDone` or the power fails. */
type Pass = (ms: number, isDone?: () => boolean) => void;

export function playOutages(drawn: readonly Outage[], scope: Scope): void {
  const reconfigures = scope !== 'fixed-replicas';
  const all = reconfigures ? drawn : drawn.map((one) => ({ ...one, spares: 0, changes: [] }));
  const first = all[0];
  const last = all.at(-1);
  if (first === undefined || last === undefined) throw new Error('playOutages() requires a reign');
  const player = new Player(first, scope);
  const { run, outcomes } = player.bank;
  run.start();
  if (scope === 'large-state') player.fill();
  run.playReigns(all, (outage) => {
    const before = outcomes.last;
    player.play(outage);
    return outcomes.last > before;
  });
  player.end(last);
}

class Player {
  readonly bank: Bank;
  private readonly leaders = new RankedLeaders((id) =>
    this.ranking.filter((other) => this.apart.includes(other) === this.apart.includes(id)),
  );
  private readonly network: OutageNetwork;
  private readonly workload: Workload;
  /** These accounts get a deposit again and again. With a large state, they are spread over its parts. */
  private readonly accounts = ['a'];
  private readonly needed: NeededReplicas;
  /** The ending repeats these requests, which must get their first answers. */
  private readonly repeated: Value[] = [];
  private ranking: readonly NodeId[];
  /** The nodes that the last reign cut off. */
  private cut: readonly NodeId[] = [];
  /** The nodes that the elections now treat as cut off. */
  private apart: readonly NodeId[] = [];
  private nextClient = 1000;

  constructor(first: Outage, scope: Scope) {
    const nodes = nodeCountOf([first]);
    const replicas = first.order.slice(0, Math.max(1, nodes - first.spares)).toSorted();
    const sent: SentMessage[] = [];
    const setting = {
      nodes,
      replicas,
      delay: 1,
      hasDisk: true,
      isRandom: true,
      excusesTransfer: scope === 'fixed-replicas',
      ...(scope === 'large-state' && { maxBytes: MAX_BYTES }),
    };
    this.ranking = first.order;
    const bank = runBank(
      { ...setting, maxSteps: MAX_STEPS, monitor: recordSent(sent) },
      this.leaders.election,
    );
    this.bank = { ...bank, model: bankByAccount };
    this.needed = new NeededReplicas(bank);
    this.network = new OutageNetwork(bank.run, sent);
    this.workload = new Workload(bank.outcomes, (to, val) => send(bank, to, val), true);
  }

  /** Makes the state large. */
  fill(): void {
    const client = this.nextClient++;
    this.expectDeposits(this.accounts);
    for (let seq = 1; seq <= LARGE_COUNT; seq++) {
      const isWatched = seq % WATCHED_EVERY === 0;
      const account = `x${seq}`.padEnd(isWatched ? 0 : 100, '.');
      if (isWatched) this.accounts.push(account);
      this.expectAnswers([request(client, seq, account, deposit(1))]);
    }
  }

  play(outage: Outage): void {
    const dice = diceOf(outage.seed, 'outage');
    const staysCut = outage.cut === 'same' && this.cut.length > 0;
    const leader = this.elect(outage, staysCut, dice);
    if (leader === undefined) return;

    const current = [leader, ...outage.order.filter((id) => id !== leader && this.replicas.includes(id))];
    const spares = outage.order.filter((id) => !current.includes(id));
    const sets = outage.changes.map((change) => nextReplicas(change, current, spares, dice));
    const groups = groupsOf(current, sets.at(-1) ?? current, dice.shuffle(this.bank.run.ids), this.cut);

    const hasBegun = this.disturb(outage, leader, groups, staysCut);
    const restarting = new Set(groups[outage.restarts]);
    const pass = this.planRestarts(outage, restarting, hasBegun, dice);
    this.workload.serve({ ...outage, requests: 0 }, leader, dice, (isAnswered) => pass(MS / 2, isAnswered));
    for (const set of sets) this.needed.changes.push(this.ask(leader, '', reconfigure(...set)));
    this.workload.serve({ ...outage, burst: 0 }, leader, dice, () => pass(1));
    pass(2 * ROUND);
    this.playTicks(outage, pass);
    if (this.hasPower) this.workload.probe(outage, this.believers, dice, () => pass(ROUND));

    if (outage.powerFailsAfter === undefined) this.endFaults(outage, groups, restarting);
    else this.cutPower(groups.all);
    if (outage.late !== 'none') this.deliverLate(outage, dice);
  }

  private elect(outage: Outage, staysCut: boolean, dice: Dice): NodeId | undefined {
    if (!staysCut) this.heal();
    if (outage.hasNewLeader) this.rank(outage.order);
    if (!staysCut && outage.rests) this.rest(dice);
    waitFor(this.bank, () => this.leader() !== undefined, 3 * MS);
    this.bank.run.runFor(ROUND);
    return this.leader();
  }

  /** Sets up the network's faults, which may wait for a later slot. Returns a function that tells whether they have begun. */
  private disturb(outage: Outage, leader: NodeId, groups: Groups, staysCut: boolean): () => boolean {
    const { run, outcomes } = this.bank;
    const outvotes = outage.outvotes && groups.minority.length > 0;
    this.cut = groups[outvotes ? 'minority' : outage.cut];
    const outvoted = outvotes ? this.outvote(leader, outage.changes.length > 0 ? 1 : ALPHA) : [];
    const slot = outcomes.last + outage.afterSlots;
    const isAtOnce = outvotes || staysCut || outage.afterSlots === 0;
    const hasCome = (): boolean => isAtOnce || outcomes.last >= slot;
    this.network.disturb(
      outage,
      { cut: this.cut, slow: groups['one-new'] },
      { text: isAtOnce ? '' : ` (once slot ${slot} is executed)`, hasCome },
      diceOf(outage.seed, 'losses'),
    );
    this.leaders.update(run);
    // The last of several requests is repeated. It gets an earlier slot, and a later leader may find it in its old one too.
    for (const val of outvoted.slice(1).slice(-1)) send(this.bank, leader, val);
    return hasCome;
  }

  /**
   * Schedules the crashes inside handlers. Returns a `Pass` that restarts each node when it is due, and removes it from `restarting`. The
   * pass also tells the elections of the cut.
   */
  private planRestarts(outage: Outage, restarting: Set<NodeId>, hasBegun: () => boolean, dice: Dice): Pass {
    const { run, outcomes } = this.bank;
    if (outage.crashesInHandler)
      for (const id of restarting)
        run.crash(id, { atWrite: 1 + dice.below(4), afterEffects: dice.pick(1, 2, 3, 4, 6, 99) });
    const restartSlot = outcomes.last + outage.restartsAfter;
    const isDue = (id: NodeId): boolean =>
      outage.crashesInHandler ? !run.up.includes(id) : outcomes.executed(id) >= restartSlot;
    return (ms, isDone = (): boolean => false) => {
      for (let left = ms; left > 0 && this.hasPower && !isDone(); left--) {
        run.runFor(1);
        for (const id of restarting) if (isDue(id) && restarting.delete(id)) this.restart(id);
        if (this.apart !== this.cut && hasBegun()) this.separate(this.cut);
      }
    };
  }

  private playTicks({ ticks, isBusy, spreadsRequests }: Outage, pass: Pass): void {
    const batches = spreadsRequests ? this.accounts.map((one) => [one]) : [this.accounts];
    for (let tick = 0; tick < ticks; tick++)
      for (const accounts of batches) {
        pass(MS / batches.length);
        if (!isBusy || !this.hasPower) continue;
        for (const id of this.believers) for (const account of accounts) this.ask(id, account, deposit(1));
      }
  }

  private endFaults({ staysDown }: Outage, groups: Groups, restarting: ReadonlySet<NodeId>): void {
    for (const id of restarting) this.restart(id);
    if (staysDown === 'old') this.needed.waitForDisks();
    const down = { none: [], cut: this.cut, old: groups.old, sender: this.network.interrupted }[staysDown];
    this.recoverWithout(down);
  }

  /** As many nodes stay down as can be spared. If possible, the two that the failure interrupted come back. */
  private cutPower(all: readonly NodeId[]): void {
    for (const id of all) this.restart(id);
    this.needed.readDisks();
    const { from, to } = this.network.lastBeforeFailure ?? {};
    this.recoverWithout([...all.filter((id) => id !== from && id !== to), ...all]);
    this.heal();
  }

  private deliverLate(outage: Outage, dice: Dice): void {
    const { ranking } = this;
    if (outage.renewsRound) {
      this.rank([]);
      this.rank(ranking);
    }
    this.network.dropNothing();
    if (outage.late === 'missing') this.network.deliverMissing();
    if (outage.late === 'copies') this.network.deliverCopies(dice);
  }

  /** The replicas must recover without a client. Then another leader shows whether they have kept everything. */
  end(last: Outage): void {
    const { run, outcomes } = this.bank;
    const dice = diceOf(last.seed, 'ending');
    this.heal();
    this.expectRecovery();
    if (last.late !== 'none') this.network.deliverCopies(dice);
    if (last.restarts !== 'none') for (const id of run.up) this.restart(id);
    this.rank(this.ranking.toReversed());
    this.expectDeposits([...this.accounts, 'b', 'c', SMALL]);
    for (const val of [...this.repeated, ...this.needed.changes])
      if (outcomes.answerTo(val)) for (const id of this.believers) send(this.bank, id, val);
    this.workload.probe({ ...LAST_WORKLOAD, repeats: true }, this.believers, dice, () => run.runFor(ROUND));
    this.expectRecovery();
    if (last.failover !== 'none') this.failOver(last.failover);
    expectOneBank(this.bank);
  }

  private failOver(lostType: string): void {
    const { run, outcomes } = this.bank;
    const leader = this.leader();
    if (leader === undefined || !this.needed.canSpare(leader)) return;
    this.network.drop('every message of your own types', (_from, _to, message) => !isOfRoles(message));
    const val = this.ask(leader, 'a', deposit(1));
    waitFor(this.bank, () => outcomes.answerTo(val) !== undefined);
    run.crash(leader);
    this.network.drop(`every ${lostType}`, (_from, _to, { type }) => type === lostType);
    this.rank(this.ranking.filter((id) => id !== leader));
    run.runFor(MS);
    this.heal();
    this.expectRecovery();
  }

  private get replicas(): readonly NodeId[] {
    return this.bank.facts.replicasOf(this.bank.outcomes.last + 1);
  }

  private get hasPower(): boolean {
    return this.network.lastBeforeFailure === undefined;
  }

  private get believers(): readonly NodeId[] {
    return this.leaders.believers(this.bank.run);
  }

  private leader(): NodeId | undefined {
    return this.believers.find((id) => this.replicas.includes(id) && !this.apart.includes(id));
  }

  private rest(dice: Dice): void {
    this.expectRecovery();
    this.expectDeposits(this.accounts.slice(1));
    const val = request(this.nextClient++, 1, SMALL, dice.pick(deposit(1), withdrawal(1)));
    this.repeated.push(val);
    this.expectAnswers([val]);
    this.needed.waitForDisks();
  }

  private recoverWithout(ids: readonly NodeId[]): void {
    const { run } = this.bank;
    for (const id of ids) if (this.needed.canSpare(id)) run.crash(id);
    const down = run.ids.filter((id) => !run.up.includes(id));
    if (down.length === 0) return;
    this.ranking = this.ranking.filter((id) => !down.includes(id));
    this.heal();
    this.expectRecovery();
    this.expectDeposits(this.accounts);
    run.start(...down);
    this.rank([...this.ranking, ...down]);
  }

  private expectRecovery(): void {
    expectCalm(this.bank, { stays: 0 });
  }

  private expectDeposits(accounts: readonly string[]): void {
    const deposits = accounts.map((account) => request(this.nextClient++, 1, account, deposit(1)));
    this.expectAnswers(deposits);
  }

  /** Only the nodes that will be cut off vote for this many requests, and the leader starts a new round without their learns. */
  private outvote(leader: NodeId, count: number): readonly Value[] {
    const { ranking, cut } = this;
    this.network.drop(
      `every message, except accepts to ${formatNodes(cut.toSorted())}`,
      (_from, to, { type }) => type !== 'accept' || !cut.includes(to),
    );
    const values = Array.from({ length: count }, () => this.ask(leader, 'a', deposit(1)));
    this.bank.run.runFor(ROUND);
    this.rank([]);
    this.ranking = ranking;
    return values;
  }

  private expectAnswers(values: readonly Value[]): void {
    const { run, outcomes } = this.bank;
    const open = (): readonly Value[] => values.filter((val) => outcomes.answerTo(val) === undefined);
    const askAll = (): void => {
      for (const val of open()) for (const id of this.believers) send(this.bank, id, val);
    };
    askAll();
    if (waitFor(this.bank, () => open().length === 0)) return;
    const holds = (): true | string => {
      askAll();
      run.runFor(ROUND);
      return open().length === 0 || `no leader has answered ${formatRequest(open()[0])}`;
    };
    expectCalmBank(this.bank, { goals: [holds], within: 5 * SOON, every: 2 * MS });
  }

  private ask(id: NodeId, account: string, transaction: Transaction): Value {
    const val = request(this.nextClient++, 1, account, transaction);
    send(this.bank, id, val);
    return val;
  }

  private rank(ranking: readonly NodeId[]): void {
    this.ranking = ranking;
    this.leaders.update(this.bank.run);
  }

  private separate(ids: readonly NodeId[]): void {
    this.apart = ids;
    this.leaders.update(this.bank.run);
  }

  private heal(): void {
    this.network.dropNothing();
    this.separate([]);
  }

  private restart(id: NodeId): void {
    this.bank.run.crash(id);
    this.bank.run.restart(id);
  }
}
