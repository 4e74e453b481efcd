import { formatNodes } from '../checks/format-nodes.ts';
import { formatValue } from '../checks/format-value.ts';
import type { ProgressGuarantee } from '../explore/checked-guarantee.ts';
import type { Collection } from '../explore/worlds/observer.ts';
import type { NodeId, Value } from '../node/node.ts';
import {
  type DecisionOrProposal,
  type GuaranteeName,
  isEqual,
  type NodeValue,
  split,
  withProposals,
} from './values.ts';

export interface TerminationOptions<D> extends GuaranteeName {
  readonly decisions: Collection<D>;
  readonly proposals?: Collection<NodeValue>;
  /** Chooses the values that each node must decide, from the facts of the nodes that are up. Without it, any one value is enough. */
  readonly required?: (facts: {
    readonly decided: readonly D[];
    readonly proposed: readonly NodeValue[];
  }) => readonly NodeValue[];
  readonly format?: (late: readonly NodeId[], value?: Value) => string;
}

/** Each node that is up decides. */
export function termination<D extends NodeValue>({
  id = 'termination',
  title = 'Termination',
  part,
  decisions,
  proposals,
  required,
  format = formatLate,
}: TerminationOptions<D>): ProgressGuarantee<DecisionOrProposal<D>> {
  const holds = (facts: readonly DecisionOrProposal<D>[], up: readonly NodeId[]): true | string => {
    const { decided, proposed } = split(facts);
    const isUp = ({ node }: NodeValue): boolean => up.includes(node);
    const goals = required?.({ decided: decided.filter(isUp), proposed: proposed.filter(isUp) }) ?? [
      undefined,
    ];
    for (const goal of goals) {
      const done = decided.filter(({ value }) => goal === undefined || isEqual(value, goal.value));
      const late = up.filter((one) => !done.some(({ node }) => node === one));
      if (late.length > 0) return format(late, goal?.value);
    }
    return true;
  };
  return {
    id,
    title,
    ...(part && { part }),
    kind: 'progress',
    observer: withProposals(decisions, proposals),
    holds,
  };
}

function formatLate(late: readonly NodeId[], value?: Value): string {
  const text = `${formatNodes(late)} ${late.length === 1 ? 'has' : 'have'} not decided`;
  return value === undefined ? text : `${text} ${formatValue(value)}`;
}
