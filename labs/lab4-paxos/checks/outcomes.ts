/**
 * The safety guarantees. A violation fails the lab, so they rest only on what no design can dispute: the decisions that a node
 * emitted, and the votes that it announced in a learn. They know nothing of the step rules, of timing or of storage.
 */
import {
  type Effect,
  formatNodes,
  formatValue,
  type NodeId,
  type ObservedStep,
  type Value,
} from 'harness/author';
import { NO_VALUE, quorumOf } from './interface.ts';

/** A node accepted `value` in round `rnd` or, without a round, decided it. */
export interface Outcome {
  readonly node: NodeId;
  readonly value: Value;
  readonly rnd?: number;
}

/** The outcomes in effects that were carried out. A learn that a node passes on for another one is not its vote. */
export function outcomesIn(node: NodeId, effects: readonly Effect[]): readonly Outcome[] {
  const outcomes: Outcome[] = [];
  for (const effect of effects) {
    if (effect.type === 'emit' && effect.indication.type === 'decide')
      outcomes.push({ node, value: effect.indication.value });
    if (effect.type !== 'send' || effect.message.type !== 'learn') continue;
    const { from, rnd, val } = effect.message;
    // A node that has accepted nothing may say so, with `NO_ROUND` or `NO_VALUE`.
    if (from === node && typeof rnd === 'number' && rnd >= 0 && typeof val === 'string' && val !== NO_VALUE)
      outcomes.push({ node, rnd, value: val });
  }
  return outcomes;
}

/** The decisions, and the votes that complete a quorum. After any of them, the value must never change. */
export function finalOutcomes(outcomes: readonly Outcome[], nodeCount: number): readonly Outcome[] {
  const voters = new Map<string, Set<NodeId>>();
  return outcomes.filter(({ node, rnd, value }) => {
    if (rnd === undefined) return true;
    const key = `${rnd} ${value}`;
    const nodes = (voters.get(key) ?? new Set<NodeId>()).add(node);
    voters.set(key, nodes);
    return nodes.size === quorumOf(nodeCount);
  });
}

/** Decisions come first, because they are easier to understand than votes. */
export function haveOneValue(finals: readonly Outcome[]): true | string {
  const [first, ...others] = [...finals.filter(isDecision), ...finals.filter((one) => !isDecision(one))];
  const other = others.find(({ value }) => value !== first?.value);
  if (first === undefined || other === undefined) return true;
  const [a, b] = [formatValue(first.value), formatValue(other.value)];
  if (!isDecision(first))
    return `two values are chosen: ${a} in round ${first.rnd}, and ${b} in round ${other.rnd}`;
  if (!isDecision(other)) return `node ${first.node} decided ${a}, but ${b} is chosen in round ${other.rnd}`;
  if (first.node === other.node) return `node ${first.node} decided both ${a} and ${b}`;
  const values = first.node < other.node ? `${a} and ${b}` : `${b} and ${a}`;
  return `${formatNodes([first.node, other.node].sort((x, y) => x - y))} decided different values, ${values}`;
}

export function areProposed(outcomes: readonly Outcome[], proposed: readonly Value[]): true | string {
  const invented = outcomes.find((one) => isDecision(one) && !proposed.includes(one.value));
  if (invented === undefined) return true;
  return `node ${invented.node} decided ${formatValue(invented.value)}, which no client proposed`;
}

export function isDecision({ rnd }: Outcome): boolean {
  return rnd === undefined;
}

/** Judges a simulated run. Each verdict is `true`, or says what is wrong. */
export class OutcomeObserver {
  validity: true | string = true;
  agreement: true | string = true;
  /** Like agreement, for a value that a crash of all nodes has wiped out. */
  durability: true | string = true;
  private readonly nodeCount: number;
  private readonly proposed: Value[];
  private readonly outcomes: Outcome[] = [];
  /** The nodes that have crashed since a value became final. */
  private crashed: Set<NodeId> | undefined;

  /** `proposed` are the client values of nodes that the check plays itself. */
  constructor(nodeCount: number, proposed: readonly string[] = []) {
    this.nodeCount = nodeCount;
    this.proposed = [...proposed];
  }

  add({ node, event, effects, done }: ObservedStep): void {
    if (event.type === 'request') this.proposed.push(event.request.value);
    if (event.type === 'crash') this.crashed?.add(node);
    for (const outcome of outcomesIn(node, done < effects.length ? effects.slice(0, done) : effects)) {
      const { rnd, value } = outcome;
      if (this.outcomes.some((one) => one.node === node && one.rnd === rnd && one.value === value)) continue;
      this.outcomes.push(outcome);
      this.judge();
    }
  }

  private judge(): void {
    const finals = finalOutcomes(this.outcomes, this.nodeCount);
    if (finals.length === 0) return;
    this.crashed ??= new Set();
    this.validity = areProposed(finals, this.proposed);
    const verdict = haveOneValue(finals);
    if (verdict === true) return;
    if (this.crashed.size < this.nodeCount) this.agreement = verdict;
    else this.durability = `${verdict}; all nodes crashed in between`;
  }
}
