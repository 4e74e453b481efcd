/** The messages that an outage loses, and those that arrive late. */

import {
  type Dice,
  formatNodes,
  type Message,
  type NodeId,
  pickMessage,
  type Scenario,
  type SentMessage,
} from 'harness/author';
import { MS } from '../../../../bank-common/clients.ts';
import { isOfRoles } from '../../../../paxos-common/messages.ts';
import type { Outage } from './outage.ts';

const MAX_MISSING = 30;
const COPY_COUNT = 6;
/** Enough for a message and its answer, in ms. */
const ROUND_TRIP = 2;

/** The delays of a message's copies, in ms. */
const LOST: readonly number[] = [];
const ON_TIME: readonly number[] = [1];

type ByMessage<T> = (from: NodeId, to: NodeId, message: Message) => T;

const LOSSES: Readonly<Record<Outage['loses'], readonly string[]>> = {
  none: [],
  prepare: ['every prepare'],
  accept: ['every accept'],
  news: ['every message of your own types'],
  some: ['some messages, and delays or repeats others'],
  parts: ['some large messages, and delays or repeats others'],
};

/** In characters of JSON. A message with more is a part of a large state or log. */
export const LARGE = 3000;

function textOf(message: Message): string {
  try {
    return JSON.stringify(message);
  } catch {
    // A bigint needs a replacer, which is much slower.
    return JSON.stringify(message, (_, value) => (typeof value === 'bigint' ? 0 : value));
  }
}

export class OutageNetwork {
  /** The last message before the power failed, once it has. */
  lastBeforeFailure: SentMessage | undefined;
  private readonly missing: SentMessage[] = [];
  private isDropping = false;

  /** `sent` has all messages of the run so far. */
  constructor(
    private readonly run: Scenario,
    private readonly sent: readonly SentMessage[],
  ) {}

  /** The node whose message of the student's own types was lost last, if there is one. */
  get interrupted(): readonly NodeId[] {
    const last = this.missing.findLast(({ message }) => !isOfRoles(message));
    return last === undefined ? [] : [last.from];
  }

  drop(messages: string, matches: ByMessage<boolean>): void {
    this.route(`drops ${messages}`, (from, to, message) => (matches(from, to, message) ? LOST : ON_TIME));
  }

  dropNothing(): void {
    if (this.isDropping) this.run.dropNothing();
    this.isDropping = false;
  }

  /** The faults can begin within a step, so that a node executes a slot and can't announce it. */
  disturb(
    { loses, slowMs = 0, powerFailsAfter }: Outage,
    { cut, slow }: Readonly<Record<'cut' | 'slow', readonly NodeId[]>>,
    start: { readonly text: string; hasCome(): boolean },
    dice: Dice,
  ): void {
    const lost = [
      ...(cut.length > 0 ? [`every message between ${formatNodes(cut.toSorted())} and the others`] : []),
      ...LOSSES[loses],
    ];
    const faults = [
      ...(lost.length > 0 ? [`drops ${lost.join(', and ')}${start.text}`] : []),
      ...(slowMs > 0 ? [`delays the messages of ${formatNodes(slow)} by ${slowMs} ms`] : []),
      ...(powerFailsAfter === undefined ? [] : ['stops just before all nodes crash']),
    ];
    this.dropNothing();
    this.lastBeforeFailure = undefined;
    if (faults.length === 0) return;
    // Equal parts share their fate for a while, or a few repetitions would complete a state before it has changed.
    const fates = new Map<string, readonly number[]>();
    const fateOfPart = (text: string): readonly number[] => {
      if (text.length <= LARGE) return ON_TIME;
      const key = `${Math.floor(this.run.time / MS)} ${text}`;
      const fate = fates.get(key) ?? dice.pick(ON_TIME, [3], [MS + 2], [1, 1], LOST, LOST);
      fates.set(key, fate);
      return fate;
    };
    const fateOf: ByMessage<readonly number[]> = (from, to, message) => {
      if (!start.hasCome()) return ON_TIME;
      if (cut.includes(from) !== cut.includes(to) || message.type === loses) return LOST;
      if (isOfRoles(message)) return loses === 'some' && dice.chance(0.05) ? LOST : ON_TIME;
      // Less than one copy on average, or messages that each get an answer would multiply.
      if (loses === 'some') return dice.pick(ON_TIME, ON_TIME, ON_TIME, [3], [MS + 1], [1, 1], LOST, LOST);
      if (loses === 'parts') return fateOfPart(textOf(message));
      return loses === 'news' ? LOST : ON_TIME;
    };
    let characters = 0;
    this.route(faults.join(', and '), (from, to, message) => {
      if (this.lastBeforeFailure !== undefined) return LOST;
      if (powerFailsAfter !== undefined) {
        characters += textOf(message).length;
        if (characters > powerFailsAfter) {
          this.lastBeforeFailure = { from, to, message };
          return cut.includes(from) === cut.includes(to) ? ON_TIME : LOST;
        }
      }
      const delays = fateOf(from, to, message);
      return slow.includes(from) && from !== to ? delays.map((ms) => ms + slowMs) : delays;
    });
  }

  /** They arrive in the order in which they were sent, and their answers overtake the next ones. */
  deliverMissing(): void {
    for (const one of this.missing.splice(0).slice(0, MAX_MISSING)) this.deliver([one]);
  }

  /** Each copy comes with its neighbors of the same type, which may be the other parts of a state. */
  deliverCopies(dice: Dice): void {
    const all = [...this.sent];
    for (let count = 0; count < COPY_COUNT; count++) {
      const picked = pickMessage(all, dice.below(1_000_000));
      if (picked === undefined) return;
      const alike = all.filter(({ to, message }) => to === picked.to && message.type === picked.message.type);
      const at = alike.indexOf(picked);
      this.deliver(dice.shuffle(alike.slice(Math.max(0, at - 2), at + 3)));
    }
  }

  private route(faults: string, delaysOf: ByMessage<readonly number[]>): void {
    this.isDropping = true;
    this.run.route(`the network ${faults}`, (from, to, message) => {
      const delays = delaysOf(from, to, message);
      if (delays.length === 0) this.missing.push({ from, to, message });
      return delays;
    });
  }

  private deliver(messages: readonly SentMessage[]): void {
    for (const { from, to, message } of messages) this.run.redeliver(from, to, message);
    this.run.runFor(ROUND_TRIP);
  }
}
