import { formatNetworkChange, type NetworkChange, type Trace } from 'harness/trace';

/** A network fault, drawn behind the columns. */
export interface Band {
  /** The first step. */
  readonly since: number;
  /** The step that ends it; `undefined` if it lasts to the end. */
  readonly until: number | undefined;
  readonly label: string;
  /** Nodes that can reach each other, in groups; empty if the fault has no groups. */
  readonly groups: readonly (readonly number[])[];
}

/** The network faults of a run, in the order in which they start. */
export function bandsOf({ steps, nodes }: Trace): readonly Band[] {
  const faults: { readonly since: number; until?: number; readonly change: NetworkChange }[] = [];
  for (const { step, event } of steps) {
    if (event.type !== 'network') continue;
    const { change, isOver } = event;
    const active = faults.filter(({ until }) => until === undefined);
    for (const fault of isOver ? active.filter(isEqualTo(change)).slice(0, 1) : active.filter(endsAt(change)))
      fault.until = step;
    if (!isOver && isLasting(change)) faults.push({ since: step, change });
  }
  return faults.map(({ since, until, change }) => ({
    since,
    until,
    label: formatNetworkChange(change),
    groups: groupsOf(change, nodes),
  }));
}

function isLasting({ type }: NetworkChange): boolean {
  return !['heal', 'stable', 'deliverAll', 'duplicate', 'other'].includes(type);
}

function isEqualTo(change: NetworkChange): (fault: { readonly change: NetworkChange }) => boolean {
  const wanted = JSON.stringify(change);
  return (fault) => JSON.stringify(fault.change) === wanted;
}

/**
 * Whether `next` ends a fault. Healing the network doesn't end message drops: only `deliverAll` or another
 * `drop` does.
 */
function endsAt(next: NetworkChange): (fault: { readonly change: NetworkChange }) => boolean {
  const endsLinkFaults = next.type === 'heal' || next.type === 'stable';
  const endsDrops = next.type === 'deliverAll' || next.type === 'drop';
  return ({ change }) => (change.type === 'drop' ? endsDrops : endsLinkFaults);
}

function groupsOf(change: NetworkChange, nodes: readonly number[]): readonly (readonly number[])[] {
  if (change.type === 'partition') return change.groups;
  if (change.type !== 'isolate') return [];
  return [[change.node], nodes.filter((node) => node !== change.node)];
}
