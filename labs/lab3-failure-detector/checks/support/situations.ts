import type { NodeId, Schedule, Situation } from 'harness/author';

/** The random runs must pair each kind of cluster with each fault. The audit counts how often they do. */
export function situations(
  ids: readonly NodeId[],
  { faults, conditions, stableAt }: Schedule,
): readonly Situation[] {
  const clusters: Readonly<Record<string, boolean>> = {
    'even size': ids.length % 2 === 0,
    'odd size': ids.length % 2 === 1,
    'ids with gaps': ids.some((id, index) => id !== index),
  };
  const crashes = faults.filter((fault) => fault.type === 'crash');
  const troubles: readonly (readonly [string, string, boolean])[] = [
    ['3.22', 'a restart', crashes.some((crash) => crash.for !== null)],
    ['3.23', 'a crash of the leader', crashes.some(({ node }) => node === ids.length - 1)],
    ['3.25', 'a partition', faults.some(({ type }) => type === 'partition')],
    ['3.25', 'a one-way link', faults.some(({ type }) => type === 'cut')],
    ['3.25', 'lost messages', conditions.loss > 0],
    ['3.25', 'duplicated messages', conditions.duplication > 0],
  ];
  return Object.entries(clusters).flatMap(([cluster, isCluster]) =>
    troubles.map(
      ([requirement, trouble, hasTrouble]): Situation => ({
        requirement,
        title: `${cluster}: the leader changes in a run with ${trouble}`,
        isReachedBy: ({ time, event, effects }) =>
          isCluster &&
          hasTrouble &&
          time <= stableAt &&
          event.type === 'timer' &&
          effects.some(({ type }) => type === 'emit'),
      }),
    ),
  );
}
