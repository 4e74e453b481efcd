/**
 * A past is a few reigns of three replicas that put something at stake: a promise or a vote that only a bare quorum knows of, while
 * the replicas store checkpoints. Old leaders go on trusting themselves. Nothing here demands progress.
 */
import { type Dice, diceOf, type fc, type Monitor, type NodeId, type Reign, reigns } from 'harness/author';
import { deposit, overdraft, transfer, withdrawal } from '../../../../bank-common/transactions.ts';
import { isOfRoles } from '../../../../paxos-common/messages.ts';
import { request, type Value } from '../../interface.ts';
import { MAX_TIME_TO_STORE, MS, send, waitFor } from '../../runs.ts';
import { carries } from '../crash-stories/moves.ts';
import { Script } from '../script.ts';

export interface PastReign extends Reign {
  /** Which messages of the leader don't reach its own acceptor. */
  readonly losesOwn: 'none' | 'accepts' | 'all';
  /** One replica gets the prepare, and the other one the accepts. */
  readonly hasOtherVoter: boolean;
  /** How many requests all replicas execute. Without any, a prepare may be followed by no accept. */
  readonly served: number;
  /** How many further requests a replica doesn't hear of, and how far they get. */
  readonly secrets: number;
  readonly reach: 'chosen' | 'one vote' | 'answered' | 'announced';
  /** When the replicas get the time to forget: before the secrets, and after them. */
  readonly restsBefore: boolean;
  readonly restsAfter: boolean;
  /** The replica that restarts at the end. */
  readonly restarts?: NodeId | undefined;
}

export function pasts(hasCheckpoints: boolean): fc.Arbitrary<readonly PastReign[]> {
  return reigns({
    nodes: [3],
    maxLength: 5,
    draw: (dice): Omit<PastReign, keyof Reign> => {
      // In a duel, several leaders try to fill the same slot.
      const isDuel = !hasCheckpoints && dice.style('duel', false, true);
      const losesOwn = isDuel ? 'none' : dice.pick('none', 'none', 'none', 'accepts', 'all', 'all');
      const isBusy = hasCheckpoints && dice.index === 0 && dice.chance(0.15);
      const isHeard = !isDuel && dice.chance(losesOwn === 'none' ? 0.75 : 0.25);
      return {
        losesOwn,
        hasOtherVoter: dice.chance(isDuel ? 0.1 : 0.3),
        served: isBusy ? dice.size() : isDuel ? 0 : dice.pick(0, hasCheckpoints ? 1 : 0, 1, 2),
        secrets: dice.pick(0, 1, 1, 2),
        reach: isHeard
          ? dice.pick('answered', 'announced')
          : dice.chance(isDuel ? 0.8 : 0.1)
            ? 'one vote'
            : 'chosen',
        restsBefore: hasCheckpoints && dice.chance(0.35),
        restsAfter: hasCheckpoints && dice.chance(0.7),
        restarts: dice.chance(0.3) ? dice.below(3) : undefined,
      };
    },
  });
}

/** The steps of a reign. A crash ends the past after its step. */
export function stepsOf(reign: PastReign): ((past: Past) => void)[] {
  const { seed, served, secrets, reach, restsBefore, restsAfter, restarts } = reign;
  const steps: (false | ((past: Past) => void))[] = [
    (past) => past.takeOver(reign),
    served > 0 && ((past) => past.serve(served, diceOf(seed, 'requests'))),
    restsBefore && ((past) => past.rest()),
    secrets > 0 && ((past) => past.proposeInSecret(secrets, reach)),
    restsAfter && ((past) => past.rest()),
    restarts !== undefined && ((past) => past.restart(restarts)),
  ];
  return steps.filter((step) => step !== false);
}

/** Equal amounts often empty an account. */
const TRANSACTIONS = [deposit(5), deposit(5), withdrawal(5), transfer(5, 'b'), overdraft];
/** The first so many requests of a reign come from two regular clients. Each further one has its own client and account. */
const REGULAR_COUNT = 2;

export class Past extends Script {
  /** The nodes that have led, the latest one last. */
  rulers: NodeId[] = [];
  private leader: NodeId = 0;
  /** The others that get its accepts: just enough for a quorum. */
  voters: readonly NodeId[] = [];
  /** The last request of each client. */
  private readonly requests = new Map<number, Value>();
  /** The requests that these nodes must not hear of while the replicas rest. */
  private secrets: { readonly val: Value; readonly outsiders: readonly NodeId[] }[] = [];
  private hasNewSlots = false;

  constructor(monitor: Monitor, isForged: boolean) {
    super({ hasDisk: true, excusesTransfer: true, monitor, isForged });
  }

  others(id: NodeId): readonly NodeId[] {
    return this.run.ids.filter((other) => other !== id);
  }

  /** The only request of a new client. */
  fresh(account = 'a'): Value {
    const count = this.requests.size + 1;
    return this.note(request(700 + count, 1, account, deposit(count)));
  }

  /** A deposit shows the balance of each account. After that, a request that is executed again gets another result. */
  get probes(): readonly Value[] {
    const repeats = [...this.requests.values()];
    const accounts = new Set(['a', 'b'].concat(repeats.map(({ account }) => account)));
    return [...accounts].map((account, i) => request(2000 + i, 1, account, deposit(1000))).concat(repeats);
  }

  /** The new leader's partner is the replica that didn't lead last. Only that one starts to trust it. */
  takeOver({ order: [leader = 0, ...others], losesOwn, hasOtherVoter }: PastReign): void {
    const partners = others.filter((id) => id !== this.rulers.at(-1)).slice(0, 1);
    const asked = hasOtherVoter ? others.filter((id) => !partners.includes(id)) : partners;
    this.leader = leader;
    this.voters = losesOwn === 'none' ? partners : others;
    this.rulers = this.rulers.filter((id) => id !== leader).concat(leader);
    this.reachesItself = losesOwn !== 'all';
    this.trust(leader, partners);
    this.elect(leader, losesOwn === 'all' ? others : asked, partners);
    this.reachesItself = losesOwn === 'none';
  }

  serve(count: number, dice: Dice): void {
    this.spreadsNews = true;
    this.secrets = [];
    for (let i = 0; i < count; i++) {
      const val = i < REGULAR_COUNT ? this.regular(dice) : this.fresh(`account ${i}`);
      if (i < REGULAR_COUNT) this.proposeFully(this.leader, val, this.voters);
      else send(this.bank, this.leader, val);
      const isOver = (): boolean => this.bank.outcomes.answerTo(val) !== undefined || this.run.up.length < 3;
      if (!waitFor(this.bank, isOver, 3 * MS)) break;
    }
    this.spreadsNews = false;
    this.hasNewSlots = true;
  }

  proposeInSecret(count: number, reach: PastReign['reach']): void {
    const { leader, voters, run } = this;
    const others = this.others(leader);
    const outsiders = reach === 'announced' ? others.filter((id) => id !== voters[0]) : others;
    if (reach === 'chosen') for (const id of others) run.cut(id, leader);
    this.spreadsNews = reach === 'announced' && voters.length === 1;
    if (this.spreadsNews) for (const id of outsiders) run.isolate(id);
    for (let i = 0; i < count; i++) {
      const val = this.fresh();
      this.secrets.push({ val, outsiders });
      this.proposeFully(leader, val, reach === 'one vote' ? voters.slice(1) : voters);
    }
    if (reach === 'chosen' || this.spreadsNews) run.heal();
    this.spreadsNews = false;
  }

  /** Only the replicas' own messages arrive, until each has freed a key of its storage. */
  rest(): void {
    const { run, outcomes } = this.bank;
    const { secrets } = this;
    run.drop(
      `every message of the roles${secrets.length > 0 ? ', and news of the last requests' : ''}`,
      (_from, to, message) =>
        isOfRoles(message) ||
        secrets.some(({ val, outsiders }) => outsiders.includes(to) && carries(message, val)),
    );
    const earlier = [...outcomes.forgetters];
    outcomes.forgetters.clear();
    const isOver = (): boolean => run.up.length < 3 || outcomes.forgetters.size === 3;
    waitFor(this.bank, isOver, MAX_TIME_TO_STORE + (this.hasNewSlots ? 10 * MS : 0));
    for (const id of earlier) outcomes.forgetters.add(id);
    this.hasNewSlots = false;
  }

  /** Like `propose`, but also waits for a leader that puts off its accepts. */
  proposeFully(leader: NodeId, val: Value, voters: readonly NodeId[]): void {
    const start = this.sent.length;
    this.propose(leader, val, voters);
    const isSent = (): boolean => this.sent.slice(start).some(({ message }) => carries(message, val));
    if (!isSent() && waitFor(this.bank, isSent, (3 * MS) / 4)) this.deliver([]);
  }

  private regular(dice: Dice): Value {
    const clientId = dice.pick(100, 101);
    const clientSeq = (this.requests.get(clientId)?.clientSeq ?? 0) + 1;
    return this.note(request(clientId, clientSeq, 'a', dice.pick(...TRANSACTIONS)));
  }

  private note(val: Value): Value {
    this.requests.set(val.clientId, val);
    return val;
  }
}
