/** Lists the puts that made a node's disk what it was at some time. */
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';

export interface Put {
  /** Absent if given code made the put. */
  readonly at: Evaluation | undefined;
  readonly key: string;
  readonly value: unknown;
  readonly replaced: unknown;
}

/** The oldest first. Puts that a crash has lost by then are left out. */
export function putsBefore(time: number, node: number | undefined, { graph, steps }: RecordedRun): Put[] {
  const puts: Omit<Put, 'replaced'>[] = [];
  let syncedCount = 0;
  for (const { step, event } of steps.filter((one) => one.node === node)) {
    if ((graph.callsIn(step)[0]?.begin ?? -1) >= time) break;
    if (event.type === 'crash') puts.length = syncedCount;
    for (const { effect, by } of graph.effectsIn(step)) {
      if (effect.type === 'sync') syncedCount = puts.length;
      if (effect.type === 'put' && (by?.end ?? -1) < time)
        puts.push({ at: by, key: effect.key, value: effect.value });
    }
  }
  const values = new Map<string, unknown>();
  return puts.map(({ at, key, value }) => {
    const replaced = values.get(key);
    values.set(key, value);
    return { at, key, value, replaced };
  });
}
