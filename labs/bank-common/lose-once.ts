import type { NodeId, Scenario } from 'harness/author';

/** The next message of this type from one of these nodes to another is lost. */
export function loseOnce(run: Scenario, ids: readonly NodeId[], type: string): void {
  let count = 0;
  run.drop(
    `the next ${type} between nodes ${ids.join(' and ')}`,
    (from, to, message) =>
      from !== to && ids.includes(from) && ids.includes(to) && message.type === type && count++ === 0,
  );
}
