/**
 * A node's disk at its last restart, and which values the node has read back. This shows whether storing or loading lost a field.
 * Puts that the crash lost are left out, because the picture has them.
 */
import { groupsOf, nameOf } from '../../evidence/steps.ts';
import type { Field } from '../../node/state/fields.ts';
import { formatTree } from '../../node/state/tree.ts';
import type { TraceEvent, TraceStep } from '../../sim/traces/trace.ts';
import type { Disk } from '../chain-records.ts';
import type { Graph } from '../graph/graph.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { LostFields } from './lost-fields.ts';
import { stackOf } from './trail.ts';

interface Put {
  readonly key: string;
  readonly value: unknown;
  readonly event: TraceEvent;
  readonly during: Evaluation | undefined;
}

const MAX_ROWS = 3;
const MAX_MISSING = 6;
/** A put is often in a helper, so its caller matters too. */
const MAX_CALLS = 2;
/** In characters. */
const NAME_ROOM = 36;
const VALUE_ROOM = 120;

/** `fields` are those that the restart changed, and that `node` read in `step`. */
export function diskAt(
  step: number,
  node: number,
  fields: readonly Field[],
  { graph, steps, run }: RecordedRun,
): Disk {
  const own = steps.slice(0, step).filter((one) => one.node === node);
  const crash = own.findLast(({ event }) => event.type === 'crash')?.step ?? 0;
  const durable = durableAfter(
    own.filter((one) => one.step < crash),
    graph,
  );
  const uses = graph.recorder.storageUses.filter(
    (one) => one.run === run && one.node === node && crash < one.step && one.step <= step,
  );
  // After a put, a get no longer returns the value that survived the crash.
  const read = new Set(
    groupsOf(uses, ({ key }) => key).flatMap(([first]) => (first.type === 'get' ? first.key : [])),
  );
  const lost = new LostFields(fields);
  // Unread keys come first, then those of the fields, and then the latest.
  const puts = [...durable.values()]
    .reverse()
    .map((put) => ({ isRead: read.has(put.key), relevance: lost.relevanceOf(put.key, put.value), ...put }))
    .sort((a, b) => Number(a.isRead) - Number(b.isRead) || b.relevance - a.relevance);
  // A row that says "not read" must not count keys that were read.
  const groups = groupsOf(puts, ({ key }) => withoutNumbers(key))
    .slice(0, MAX_ROWS)
    .map(([first, ...others]) => [first, ...others.filter(({ isRead }) => isRead === first.isRead)] as const);
  const missing = [...read]
    .filter((key) => !durable.has(key))
    .sort((a, b) => lost.relevanceOf(b) - lost.relevanceOf(a));
  return {
    rows: groups.map(([{ key, value, isRead, event, during }, ...similar]) => ({
      key: shortened(key),
      similarCount: similar.length,
      value: formatTree(lost.format(key, value), VALUE_ROOM),
      isRead,
      event: shortened(event.type === 'timer' ? `timer "${event.name}"` : nameOf(event) || event.type),
      calls: (during ? stackOf(during) : [])
        .slice(0, MAX_CALLS)
        .map(({ site: { path, line } }) => ({ path, line })),
    })),
    otherCount: puts.length - groups.flat().length,
    missing: groupsOf(missing, withoutNumbers)
      .slice(0, MAX_MISSING)
      .map(([key]) => shortened(key)),
    missingCount: missing.length,
  };
}

/** The last synced put of each key in these steps of one node, the oldest first. */
function durableAfter(steps: readonly TraceStep[], graph: Graph): ReadonlyMap<string, Put> {
  const durable = new Map<string, Put>();
  const unsynced: Put[] = [];
  for (const { step, event } of steps) {
    if (event.type === 'crash') unsynced.length = 0;
    for (const { effect, during } of graph.effectsIn(step)) {
      if (effect.type === 'put') unsynced.push({ key: effect.key, value: effect.value, event, during });
      if (effect.type !== 'sync') continue;
      for (const put of unsynced.splice(0)) {
        durable.delete(put.key);
        if (put.value !== undefined) durable.set(put.key, put);
      }
    }
  }
  return durable;
}

/** A log can have a key for each slot, and would otherwise crowd out all other keys. */
function withoutNumbers(key: string): string {
  return key.replace(/\d+/g, '0');
}

function shortened(name: string): string {
  return formatTree(name, NAME_ROOM);
}
