import type { NodeId, ObservedStep, Situation } from 'harness/author';
import { bankSituations, emitted } from '../../../bank-common/situations.ts';
import { fieldsOf } from '../../../bank-common/values.ts';
import { paxosSituations } from '../../../paxos-common/situations.ts';

/** More than fit into a usual batch. */
const MANY_SLOTS = 100;

/** What the random runs must reach. The audit counts how often they do. */
export function situations(): readonly Situation[] {
  return [
    ...paxosSituations({
      ...{ prepare: '5.1', accept: '5.3', promise: '5.7', value: '5.8', learn: '5.12' },
      ...{ sync: '5.32', acceptor: '5.33', round: '5.29' },
    }),
    ...bankSituations({ repeat: '5.18', older: '5.19', read: '5.22' }),
    {
      requirement: '5.9',
      title: 'a leader proposes a no-op',
      isReachedBy: ({ effects }) =>
        effects.some(
          (one) =>
            one.type === 'send' && one.message.type === 'accept' && fieldsOf(one.message.val).noop === true,
        ),
    },
    {
      requirement: '5.35',
      title: `a replica that lags by ${MANY_SLOTS} slots leads`,
      isReachedBy: lagging(({ effects }) =>
        effects.some((one) => one.type === 'send' && one.message.type === 'prepare'),
      ),
    },
    {
      requirement: '5.42',
      title: 'a replica receives a state',
      isReachedBy: (step) => step.event.type === 'deliver' && emitted(step, 'state').length > 0,
    },
  ];
}

function lagging(test: (step: ObservedStep) => boolean): Situation['isReachedBy'] {
  const executed = new Map<NodeId, number>();
  return (step) => {
    for (const { slot } of [...emitted(step, 'state'), ...emitted(step, 'apply')])
      executed.set(step.node, Number(slot));
    return Math.max(0, ...executed.values()) - (executed.get(step.node) ?? 0) >= MANY_SLOTS && test(step);
  };
}
