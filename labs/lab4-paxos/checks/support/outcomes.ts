/**
 * The safety guarantees. A violation fails the lab, so they rest only on what no design can dispute: the decisions that a node
 * emitted, and the votes that it announced in a learn. They know nothing of the step rules, of timing or of storage.
 */
import {
  agreement,
  type Collection,
  type Effect,
  formatNodes,
  formatValue,
  type NodeId,
  type NodeValue,
  requestedValues,
  type SafetyGuarantee,
  type Step,
  type Value,
  validity,
} from 'harness/author';
import { AGREEMENT, DURABILITY, VALIDITY } from '../../guarantees.ts';
import { NO_VALUE, quorumOf } from '../interface.ts';

/** A node accepted `value` in round `rnd` or, without a round, decided it. */
export interface VoteOrDecision {
  readonly node: NodeId;
  readonly value: Value;
  readonly rnd?: number;
}

/** The outcomes in effects that were carried out. A learn that a node passes on for another one is not its vote. */
export function outcomesIn(node: NodeId, effects: readonly Effect[]): readonly VoteOrDecision[] {
  const outcomes: VoteOrDecision[] = [];
  for (const effect of effects) {
    if (effect.type === 'emit' && effect.indication.type === 'decide')
      outcomes.push({ node, value: effect.indication.value });
    if (effect.type !== 'send' || effect.message.type !== 'learn') continue;
    const { from, rnd, val } = effect.message;
    // A node that has accepted nothing may say so, with `NO_ROUND` or `NO_VALUE`.
    if (
      from !== node ||
      typeof rnd !== 'number' ||
      !(rnd >= 0) ||
      typeof val !== 'string' ||
      val === NO_VALUE
    )
      continue;
    // The copies of a broadcast are one vote.
    const last = outcomes.at(-1);
    if (last?.rnd !== rnd || last.value !== val) outcomes.push({ node, rnd, value: val });
  }
  return outcomes;
}

export const outcomes: Collection<VoteOrDecision> = {
  name: 'outcomes',
  itemsOf: ({ node, effects }) => outcomesIn(node, effects),
};

/** The decisions, and the votes that complete a quorum. After any of them, the value must never change. */
export function finalOutcomes(
  outcomes: readonly VoteOrDecision[],
  nodeCount: number,
): readonly VoteOrDecision[] {
  const votes: { readonly rnd: number; readonly value: Value; readonly nodes: Set<NodeId> }[] = [];
  return outcomes.filter(({ node, rnd, value }) => {
    if (rnd === undefined) return true;
    let vote = votes.find((one) => one.rnd === rnd && one.value === value);
    if (vote === undefined) {
      vote = { rnd, value, nodes: new Set() };
      votes.push(vote);
    }
    return vote.nodes.add(node).size === quorumOf(nodeCount);
  });
}

export function isDecision({ rnd }: VoteOrDecision): boolean {
  return rnd === undefined;
}

const ONE_VALUE = agreement({
  ...AGREEMENT,
  decisions: outcomes,
  // Decisions come first, because they are easier to understand than votes.
  select: (finals) => finals.filter(isDecision).concat(finals.filter((one) => !isDecision(one))),
  format: formatConflict,
});
export const haveOneValue: (finals: readonly VoteOrDecision[]) => true | string = ONE_VALUE.holds;

function formatConflict(first: VoteOrDecision, other: VoteOrDecision): string {
  const [a, b] = [formatValue(first.value), formatValue(other.value)];
  if (!isDecision(first))
    return `two values are chosen: ${a} in round ${first.rnd}, and ${b} in round ${other.rnd}`;
  if (!isDecision(other)) return `node ${first.node} decided ${a}, but ${b} is chosen in round ${other.rnd}`;
  if (first.node === other.node) return `node ${first.node} decided both ${a} and ${b}`;
  const values = first.node < other.node ? `${a} and ${b}` : `${b} and ${a}`;
  return `${formatNodes([first.node, other.node].sort((x, y) => x - y))} decided different values, ${values}`;
}

export function agreementOf(nodeCount: number): SafetyGuarantee<VoteOrDecision> {
  return { ...ONE_VALUE, holds: (all) => haveOneValue(finalOutcomes(all, nodeCount)) };
}

/** A decided value is one of `known`, or of `proposals`. */
export function validityOf(known: readonly Value[], proposals?: Collection<NodeValue>): SafetyGuarantee {
  const isAllowed = (one: VoteOrDecision): boolean => !isDecision(one) || known.includes(one.value);
  return validity({ ...VALIDITY, decisions: outcomes, proposals, isAllowed });
}

/** An outcome, or a crash after a value became final. */
type Entry = VoteOrDecision | { readonly crashed: NodeId };

/** Like agreement, for a value that a crash of all nodes has wiped out. */
function durabilityOf(nodeCount: number): SafetyGuarantee<Entry> {
  const finalsIn = (entries: readonly Entry[]): readonly VoteOrDecision[] =>
    finalOutcomes(
      entries.filter((one) => 'node' in one),
      nodeCount,
    );
  const next = (entries: readonly Entry[], { node, event, effects }: Step): readonly Entry[] => {
    if (event.type === 'crash')
      return finalsIn(entries).length > 0 ? [...entries, { crashed: node }] : entries;
    let all = entries;
    for (const outcome of outcomesIn(node, effects)) {
      const isKnown = all.some(
        (one) => 'node' in one && one.node === node && one.rnd === outcome.rnd && one.value === outcome.value,
      );
      if (!isKnown) all = all.concat(outcome);
    }
    return all;
  };
  const holds = (entries: readonly Entry[]): true | string => {
    const last = entries.findLastIndex((one) => 'node' in one);
    const crashed = new Set<NodeId>();
    for (const one of entries.slice(0, last)) if ('crashed' in one) crashed.add(one.crashed);
    const verdict = crashed.size < nodeCount || haveOneValue(finalsIn(entries));
    return verdict === true || `${verdict}; all nodes crashed in between`;
  };
  return {
    ...DURABILITY,
    kind: 'safety',
    observer: { name: 'outcomes and crashes', start: [], next },
    holds,
  };
}

/** `forged` are the client values of nodes that the check plays itself. What breaks durability also breaks agreement, so it comes first. */
export function safetyOf(nodeCount: number, forged: readonly Value[] = []): readonly SafetyGuarantee[] {
  return [
    validityOf(forged, requestedValues('propose', 'value')),
    durabilityOf(nodeCount),
    agreementOf(nodeCount),
  ];
}
