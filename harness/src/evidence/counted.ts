/** The evidence of a wrong number of messages. */
import { withoutPrints } from '../node/effect.ts';
import type { Counted } from '../sim/engine/topic.ts';
import type { Trace, TraceStep } from '../sim/traces/trace.ts';
import type { KeyStep } from './evidence.ts';
import { withCauses } from './shown.ts';
import { distinct, groupsOf, nameOf } from './steps.ts';

/** If more steps sent the messages, one of each kind stands for the others. */
const MAX_LISTED = 5;
/** Rarer kinds of messages don't explain a count. */
const MIN_SHARE = 0.05;

/** The first message that was too many, and the steps that sent the others. */
export function countedSteps(
  steps: readonly TraceStep[],
  foreground: Trace,
  { type, since, max }: Counted,
): readonly KeyStep[] {
  const sends = steps
    .flatMap(({ step, event, effects }) =>
      withoutPrints(effects).flatMap((one, effect) =>
        one.type === 'send' && (type ?? nameOf(one)) === nameOf(one)
          ? { key: { step, effect }, kind: `${event.type} ${nameOf(event)} ${nameOf(one)}` }
          : [],
      ),
    )
    .slice(since);
  const senders = groupsOf(sends, ({ key }) => String(key.step));
  const counted =
    senders.length <= MAX_LISTED
      ? senders.map(([{ key }]): KeyStep => ({ step: key.step, role: 'counted' }))
      : groupsOf(sends, ({ kind }) => kind)
          .filter((group) => group.length >= MIN_SHARE * sends.length)
          .toSorted((a, b) => b.length - a.length)
          .slice(0, MAX_LISTED)
          .map((group): KeyStep => ({ ...group[0].key, role: 'counted', count: group.length }));
  const excess = sends[max];
  if (excess === undefined) return counted;
  const first: KeyStep = { ...excess.key, role: 'excess' };
  // Among hundreds of messages, the one that crosses the limit has no special cause.
  return distinct([
    first,
    ...counted,
    ...(senders.length <= MAX_LISTED ? withCauses([first], foreground) : []),
  ]);
}
