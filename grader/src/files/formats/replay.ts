import { each, isFields, rename, update } from './fields.ts';

/** Converts a replay of version 1. */
export function upgradeReplay(replay: unknown): unknown {
  return update(rename(replay, { untilWrong: 'stopAtViolation' }), {
    values: upgradeValue,
    // A partition only limited which choices were offered, so the remaining choices repeat the same run.
    path: (path) => (Array.isArray(path) ? path.filter((choice) => !isPartitionChoice(choice)) : path),
  });
}

function isPartitionChoice(choice: unknown): boolean {
  if (!isFields(choice)) return false;
  const { type } = choice;
  return type === 'partition' || type === 'heal';
}

function upgradeValue(value: unknown): unknown {
  if (!isFields(value)) return each(upgradeValue)(value);
  const { kind } = value;
  if (kind !== 'schedule')
    return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, upgradeValue(one)]));
  return update(rename(value, { calmAt: 'stableAt' }), {
    faults: each((fault) => rename(fault, { way: 'direction', by: 'ms' })),
  });
}
