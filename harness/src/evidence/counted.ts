/** The evidence of a wrong number of messages. */
import { typeOf } from '../sim/causal-past.ts';
import type { Counted } from '../sim/topic.ts';
import type { TraceStep } from '../sim/trace.ts';
import type { KeyStep } from './evidence.ts';
import { withRelated } from './related.ts';
import { distinct, groupBy, nameOf } from './steps.ts';

/** If more steps sent the messages, one of each kind stands for the others. */
const MAX_LISTED = 5;

/** The first message that was too many, and the steps that sent the others. */
export function countedSteps(
  steps: readonly TraceStep[],
  foreground: readonly TraceStep[],
  { type, since, max }: Counted,
): readonly KeyStep[] {
  const sends = steps
    .flatMap((step) =>
      step.effects.flatMap((effect) =>
        effect.type === 'send' && (type ?? typeOf(effect.message)) === typeOf(effect.message) ? [step] : [],
      ),
    )
    .slice(since);
  const senders = [...new Set(sends)];
  const counted =
    senders.length <= MAX_LISTED
      ? senders.map(({ step }): KeyStep => ({ step, role: 'counted' }))
      : groupBy(sends, ({ event }) => `${event.type} ${nameOf(event)}`)
          .toSorted((a, b) => b.length - a.length)
          .slice(0, MAX_LISTED)
          .map((group): KeyStep => ({ step: group[0].step, role: 'counted', count: group.length }));
  const excess = sends[max];
  if (excess === undefined) return counted;
  const first: KeyStep = { step: excess.step, role: 'excess' };
  // Among hundreds of messages, the one that crosses the limit has no special cause.
  return distinct([
    first,
    ...counted,
    ...(senders.length <= MAX_LISTED ? withRelated([first], foreground) : []),
  ]);
}
