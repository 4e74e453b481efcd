import type { Collection, Decision, Message } from 'harness/author';
import { formatRequest, formatRequestId } from './format-order.ts';
import { isValue } from './values.ts';

/** What any replica has applied at each position of its log. `field` of an `apply` has the position. */
export function appliedValues(
  field: string,
  isPosition: (position: unknown) => boolean,
  valueIn: (apply: Message) => unknown,
): Collection<Decision> {
  return {
    name: 'applied',
    itemsOf: ({ effects }) =>
      effects
        .flatMap((one) => (one.type === 'emit' && one.indication.type === 'apply' ? [one.indication] : []))
        // A position may hold a batch of requests. The first one stands for it.
        .filter((one, i, all) => isPosition(one[field]) && one[field] !== all[i - 1]?.[field])
        .map((one) => ({ subject: one[field], value: nameOf(valueIn(one)) })),
  };
}

/** Values are compared by this name. */
function nameOf(val: unknown): string {
  return isValue(val) && !val.noop
    ? `request ${formatRequestId(val.clientId, val.clientSeq)}`
    : formatRequest(val);
}
