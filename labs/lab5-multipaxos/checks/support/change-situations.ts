/** Each way to change the replicas, paired with each fault. */

import type { Message, NodeId, ObservedStep, Situation } from 'harness/author';
import { MS } from '../../../bank-common/clients.ts';
import { ALPHA } from '../interface.ts';
import type { Facts } from '../rules.ts';
import { LARGE } from './outages/network.ts';
import type { Outcomes } from './outcomes.ts';

/** The last change that some node has executed. */
interface Change {
  readonly before: readonly NodeId[];
  readonly after: readonly NodeId[];
  /** The slot of its request. */
  readonly slot: number;
  readonly time: number;
  readonly previous: Change | undefined;
}

type Named<Test> = readonly (readonly [title: string, test: Test])[];

const KINDS: Named<(change: Change) => boolean> = [
  ['grows', ({ before, after }) => after.length > before.length],
  ['shrinks', ({ before, after }) => after.length < before.length],
  ['is replaced', ({ before, after }) => !after.some((id) => before.includes(id))],
  ['gets an even size', ({ after }) => after.length % 2 === 0],
  ['gets a gap in its ids', ({ after }) => Math.max(...after) - Math.min(...after) >= after.length],
  [
    'changes twice in a window',
    ({ slot, previous }) => previous !== undefined && slot - previous.slot < ALPHA,
  ],
  [
    'takes back a removed node',
    ({ before, after, previous }) =>
      after.some((id) => !before.includes(id) && previous?.before.includes(id)),
  ],
];

/** Follows the changes and messages of one run. */
class Changes {
  last: Change | undefined;
  readonly sentAt = new Map<Message, number>();
  /** When each node last got a message from another one. */
  readonly heardAt = new Map<NodeId, number>();
  private slot = 0;
  private step: ObservedStep | undefined;

  constructor(
    private readonly facts: Facts,
    private readonly outcomes: Outcomes,
  ) {}

  add(step: ObservedStep): void {
    if (step === this.step) return;
    this.step = step;
    const { node, time, event, effects } = step;
    while (this.slot < this.outcomes.last) {
      const slot = ++this.slot;
      const before = this.facts.replicasOf(slot + ALPHA - 1);
      const after = this.facts.replicasOf(slot + ALPHA);
      if (after !== before) this.last = { before, after, slot, time, previous: this.last };
    }
    if (event.type === 'deliver' && event.from !== node) this.heardAt.set(node, time);
    for (const effect of effects) if (effect.type === 'send') this.sentAt.set(effect.message, time);
  }
}

export function changeSituations(facts: Facts, outcomes: Outcomes): readonly Situation[] {
  const changes = new Changes(facts, outcomes);
  const hasSwitched = (id: NodeId, { slot }: Change): boolean => outcomes.executed(id) >= slot + ALPHA - 1;
  const isOver = (change: Change): boolean => change.after.every((id) => hasSwitched(id, change));
  const faults: Named<(step: ObservedStep, change: Change) => boolean> = [
    [
      'then an older message arrives',
      ({ node, event }, change) =>
        event.type === 'deliver' &&
        hasSwitched(node, change) &&
        Number(changes.sentAt.get(event.message)) < change.time,
    ],
    [
      'a replica is cut off meanwhile',
      ({ node, time }, change) =>
        change.after.includes(node) &&
        !hasSwitched(node, change) &&
        time - Math.max(change.time, changes.heardAt.get(node) ?? 0) > MS,
    ],
    ['a replica crashes meanwhile', ({ event }, change) => event.type === 'crash' && !isOver(change)],
    ['then a replica crashes', ({ event }, change) => event.type === 'crash' && isOver(change)],
  ];
  const pairs = KINDS.flatMap(([kind, isKind]) =>
    faults.map(([fault, isFault]) => ({
      requirement: '5.39',
      title: `the set of replicas ${kind}, and ${fault}`,
      isReachedBy: (step: ObservedStep): boolean => {
        changes.add(step);
        const { last } = changes;
        const isReplica = last?.before.includes(step.node) || last?.after.includes(step.node);
        return last !== undefined && isReplica === true && isKind(last) && isFault(step, last);
      },
    })),
  );
  return [...pairs, { requirement: '5.38', title: 'a part of a state is lost', isReachedBy: losesPart() }];
}

/** One of the large messages of a step arrives, and another one to the same node is overdue. */
function losesPart(): Situation['isReachedBy'] {
  const transfers: { readonly time: number; readonly parts: readonly Message[] }[] = [];
  const arrived = new Set<Message>();
  return ({ time, event, effects }) => {
    if (event.type === 'deliver') arrived.add(event.message);
    const large = effects
      .filter((one) => one.type === 'send')
      .filter(({ message }) => JSON.stringify(message).length > LARGE);
    for (const to of new Set(large.map((one) => one.to)))
      transfers.push({ time, parts: large.filter((one) => one.to === to).map((one) => one.message) });
    return transfers.some(
      ({ time: sentAt, parts }) =>
        time - sentAt > MS && new Set(parts.map((one) => arrived.has(one))).size > 1,
    );
  };
}
