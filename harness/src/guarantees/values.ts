/** The facts that most guarantees are about: the values that nodes are given, and those that they decide. */
import { keyOf } from '../explore/tables/interner.ts';
import type { Collection } from '../explore/worlds/observer.ts';
import type { NodeId, Value } from '../node/node.ts';

/** Replaces the id and title of a guarantee. */
export interface GuaranteeName {
  readonly id?: string;
  readonly title?: string;
  /** The optional part that pays if it is broken. */
  readonly part?: string | undefined;
}

/** A node decided, delivered or executed a value, or a client gave it one. */
export interface NodeValue {
  readonly node: NodeId;
  readonly value: Value;
  /** What the value is for, such as a slot or a transaction. Without it, there is only one decision. */
  readonly subject?: Value;
}

/** Collects a field of the indications of a type. `subject` names a second field. */
export function emittedValues(type: string, field: string, subject?: string): Collection<NodeValue> {
  return {
    name: `${field} of each emitted ${type}${subject === undefined ? '' : `, by ${subject}`}`,
    itemsOf: ({ node, effects }) =>
      effects.flatMap((effect) => {
        if (effect.type !== 'emit' || effect.indication.type !== type) return [];
        const { indication } = effect;
        return {
          node,
          value: indication[field],
          ...(subject !== undefined && { subject: indication[subject] }),
        };
      }),
  };
}

/** Collects a field of the clients' requests of a type. */
export function requestedValues(type: string, field: string): Collection<NodeValue> {
  return {
    name: `${field} of each requested ${type}`,
    itemsOf: ({ node, event }) =>
      event.type === 'request' && event.request.type === type ? [{ node, value: event.request[field] }] : [],
  };
}

export function isEqual(a: Value, b: Value): boolean {
  return typeof a === 'object' && typeof b === 'object' ? keyOf(a) === keyOf(b) : a === b;
}

/** A decision or a proposal, as one observer collects both. */
export type DecisionOrProposal<D> = D | { readonly proposal: NodeValue };

export function withProposals<D>(
  decisions: Collection<D>,
  proposals: Collection<NodeValue> | undefined,
): Collection<DecisionOrProposal<D>> {
  if (proposals === undefined) return decisions;
  return {
    name: `${decisions.name} and ${proposals.name}`,
    itemsOf: (step) => {
      const decided = decisions.itemsOf(step);
      const proposed = proposals.itemsOf(step);
      return proposed.length === 0 ? decided : [...proposed.map((proposal) => ({ proposal })), ...decided];
    },
  };
}

export function split<D extends NodeValue>(
  facts: readonly DecisionOrProposal<D>[],
): { readonly decided: readonly D[]; readonly proposed: readonly NodeValue[] } {
  const decided: D[] = [];
  const proposed: NodeValue[] = [];
  for (const fact of facts) {
    if ('proposal' in fact) proposed.push(fact.proposal);
    else decided.push(fact);
  }
  return { decided, proposed };
}
