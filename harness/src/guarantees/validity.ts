import { formatValue } from '../checks/format-value.ts';
import type { SafetyGuarantee } from '../explore/checked-guarantee.ts';
import type { Collection } from '../explore/worlds/observer.ts';
import {
  type DecisionOrProposal,
  type GuaranteeName,
  isEqual,
  type NodeValue,
  split,
  withProposals,
} from './values.ts';

export interface ValidityOptions<D> extends GuaranteeName {
  readonly decisions: Collection<D>;
  readonly proposals?: Collection<NodeValue> | undefined;
  /** Decisions that need no proposal, such as a no-op. */
  readonly isAllowed?: (decision: D) => boolean;
  readonly format?: (decision: D) => string;
}

/** Each decided value was proposed. */
export function validity<D extends NodeValue>({
  id = 'validity',
  title = 'Validity',
  part,
  decisions,
  proposals,
  isAllowed = () => false,
  format = ({ node, value }) => `node ${node} decided ${formatValue(value)}, which no client proposed`,
}: ValidityOptions<D>): SafetyGuarantee<DecisionOrProposal<D>> {
  const holds = (facts: readonly DecisionOrProposal<D>[]): true | string => {
    const { decided, proposed } = split(facts);
    const invented = decided.find(
      (one) => !isAllowed(one) && !proposed.some(({ value }) => isEqual(value, one.value)),
    );
    return invented === undefined || format(invented);
  };
  return {
    id,
    title,
    ...(part && { part }),
    kind: 'safety',
    observer: withProposals(decisions, proposals),
    holds,
  };
}
