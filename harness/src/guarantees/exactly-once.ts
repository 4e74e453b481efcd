import { formatValue } from '../checks/format-value.ts';
import type { SafetyGuarantee } from '../explore/checked-guarantee.ts';
import { keyOf } from '../explore/tables/interner.ts';
import type { Collection } from '../explore/worlds/observer.ts';
import type { Step } from '../explore/worlds/step.ts';
import { type GuaranteeName, isEqual, type NodeValue } from './values.ts';

export interface ExactlyOnceOptions<D> extends GuaranteeName {
  /** With a `subject`, such as its slot, an execution may be repeated for the same subject: a node replays its log after a crash. */
  readonly executions: Collection<D>;
  readonly format?: (first: D, second: D) => string;
}

/**
 * No node executes a value twice. This is the safety half; `termination` requires that it is executed at all. It looks at each node alone.
 * If data moves between nodes, use `agreement`, with the request as the subject and the execution's id as the value.
 */
export function exactlyOnce<D extends NodeValue>({
  id = 'exactly-once',
  title = 'Exactly once',
  part,
  executions,
  format = ({ node, value }) => `node ${node} executed ${formatValue(value)} twice`,
}: ExactlyOnceOptions<D>): SafetyGuarantee<D> {
  // A collection would drop the repetition. The order among nodes doesn't matter, so sorting saves worlds.
  const next = (facts: readonly D[], step: Step): readonly D[] => {
    let all = facts;
    for (const one of executions.itemsOf(step)) {
      const isReplay = one.subject !== undefined && all.some((old) => isSame(old, one));
      if (!isReplay) all = [...all, one].sort((a, b) => a.node - b.node);
    }
    return all;
  };
  const holds = (facts: readonly D[]): true | string => {
    const firsts = new Map<string, D>();
    for (const one of facts) {
      const key = `${one.node} ${keyOf(one.value)}`;
      const first = firsts.get(key);
      if (first !== undefined) return format(first, one);
      firsts.set(key, one);
    }
    return true;
  };
  return {
    id,
    title,
    ...(part && { part }),
    kind: 'safety',
    observer: { name: `${executions.name}, counted`, start: [], next },
    holds,
  };
}

function isSame(a: NodeValue, b: NodeValue): boolean {
  return a.node === b.node && isEqual(a.subject, b.subject) && isEqual(a.value, b.value);
}
