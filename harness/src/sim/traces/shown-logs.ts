/**
 * The nodes' logs in a trace. The trace lists the changes of the whole run, and each step says how many of them have happened. So
 * the logs at a step stay true when other steps are left out.
 */
import type { NodeId } from '../../node/node.ts';
import type { RunView, ShownLog } from './run-view.ts';
import type { LogChange, LogEntry, Trace, TraceStep } from './trace.ts';

const MAX_TEXT = 80;
/** A reported trace keeps so many slots. */
const MAX_SLOTS = 100;

/** Adds the logs to the trace of a whole run. */
export function withLogs(trace: Trace, updateLog: NonNullable<RunView['updateLog']>): Trace {
  const logChanges: LogChange[] = [];
  const logs = new Map(trace.nodes.map((node) => [node, recordingLog(node, logChanges)]));
  const steps = trace.steps.map((step): TraceStep => {
    const before = logChanges.length;
    const log = logs.get(step.node ?? -1);
    if (log !== undefined) updateLog(step, log);
    return { ...step, logRange: [before, logChanges.length] };
  });
  return { ...trace, logChanges, steps };
}

function recordingLog(node: NodeId, changes: LogChange[]): ShownLog {
  const entries = new Map<number, LogEntry>();
  const isSlot = (slot: number): boolean => Number.isSafeInteger(slot) && slot >= 0;
  let snapshot = 0;
  return {
    entries,
    set(slot, { text, note, state }) {
      const entry = { text: text.slice(0, MAX_TEXT), note: note.slice(0, MAX_TEXT), state };
      if (!isSlot(slot) || JSON.stringify(entries.get(slot)) === JSON.stringify(entry)) return;
      entries.set(slot, entry);
      changes.push({ node, slot, entry });
    },
    delete(slot) {
      if (entries.delete(slot)) changes.push({ node, slot });
    },
    setSnapshot(slot) {
      if (!isSlot(slot) || slot === snapshot) return;
      snapshot = slot;
      changes.push({ node, snapshot });
    },
  };
}

/** The log of a node after a step. */
export interface NodeLog {
  readonly node: NodeId;
  readonly entries: Map<number, LogEntry>;
  /** The slots that this step changed. */
  readonly changed: Set<number>;
  snapshot: number;
}

/** The logs of all nodes after a step. */
export function logsAt({ nodes, logChanges = [] }: Trace, { logRange = [0, 0] }: TraceStep): NodeLog[] {
  const logs = nodes.map((node): NodeLog => ({ node, entries: new Map(), changed: new Set(), snapshot: 0 }));
  for (const [i, change] of logChanges.slice(0, logRange[1]).entries()) {
    const log = logs[nodes.indexOf(change.node)];
    if (log === undefined) continue;
    if ('snapshot' in change) {
      log.snapshot = change.snapshot;
      continue;
    }
    if (change.entry === undefined) log.entries.delete(change.slot);
    else log.entries.set(change.slot, change.entry);
    if (i >= logRange[0]) log.changed.add(change.slot);
  }
  return logs;
}

/** Whether `withRecentSlots` left the first `count` changes of the whole run as they were. */
export function hasFirstChanges({ logChanges = [] }: Trace, count: number): boolean {
  const slots = new Set(logChanges.flatMap((change) => ('slot' in change ? change.slot : [])));
  return count <= logChanges.length && slots.size < MAX_SLOTS;
}

/** Keeps a report small: only the slots that changed last remain, each with all its changes up to the last step. */
export function withRecentSlots(trace: Trace): Trace {
  if (trace.logChanges === undefined) return trace;
  const changes = trace.logChanges.slice(0, trace.steps.at(-1)?.logRange?.[1] ?? 0);
  const latestFirst = changes.flatMap((change) => ('slot' in change ? change.slot : [])).reverse();
  const slots = new Set([...new Set(latestFirst)].slice(0, MAX_SLOTS));
  const logChanges: LogChange[] = [];
  const keptCounts = [0];
  for (const change of changes) {
    if ('snapshot' in change || slots.has(change.slot)) logChanges.push(change);
    keptCounts.push(logChanges.length);
  }
  const steps = trace.steps.map((step): TraceStep => {
    const [before, after] = step.logRange ?? [0, 0];
    return { ...step, logRange: [keptCounts[before] ?? 0, keptCounts[after] ?? 0] };
  });
  return { ...trace, logChanges, steps };
}
