import { formatValue } from '../checks/format-value.ts';
import type { SafetyGuarantee } from '../explore/checked-guarantee.ts';
import { keyOf } from '../explore/tables/interner.ts';
import type { Collection } from '../explore/worlds/observer.ts';
import { type GuaranteeName, isEqual, type NodeValue } from './values.ts';

/** Without `node`, equal decisions of several nodes are one fact, and a search has fewer worlds. */
export type Decision = Omit<NodeValue, 'node'> & Partial<NodeValue>;

export interface AgreementOptions<F, D = F> extends GuaranteeName {
  readonly decisions: Collection<F>;
  /** Derives the decisions from other facts, such as the votes that complete a quorum. */
  readonly select?: (facts: readonly F[]) => readonly D[];
  readonly format?: (first: D, other: D) => string;
}

/** All decisions about one subject have the same value, also those of nodes that crash later. */
export function agreement<D extends Decision>(options: AgreementOptions<D>): SafetyGuarantee<D>;
export function agreement<F, D extends Decision>(
  options: AgreementOptions<F, D> & { readonly select: unknown },
): SafetyGuarantee<F>;
export function agreement<F, D extends Decision>({
  id = 'agreement',
  title = 'Agreement',
  part,
  decisions,
  select = (facts) => facts as readonly unknown[] as readonly D[],
  format = formatConflict,
}: AgreementOptions<F, D>): SafetyGuarantee<F> {
  const holds = (facts: readonly F[]): true | string => {
    const firsts = new Map<unknown, D>();
    for (const decision of select(facts)) {
      const key = typeof decision.subject === 'object' ? keyOf(decision.subject) : decision.subject;
      const first = firsts.get(key);
      if (first === undefined) firsts.set(key, decision);
      else if (!isEqual(first.value, decision.value)) return format(first, decision);
    }
    return true;
  };
  return { id, title, ...(part && { part }), kind: 'safety', observer: decisions, holds };
}

function formatConflict(first: Decision, other: Decision): string {
  const formatOne = ({ node, value }: Decision): string =>
    `${node === undefined ? 'a node' : `node ${node}`} decided ${formatValue(value)}`;
  const about = first.subject === undefined ? '' : ` for ${formatValue(first.subject)}`;
  return `${formatOne(first)}${about}, but ${formatOne(other)}`;
}
