import { formatEntry, formatRequestId } from '../bank-common/format-order.ts';
import { isValue } from '../bank-common/values.ts';
import type { Accept, Decision, Prepare, PromiseReport, Result, Value } from './checks/interface.ts';

export { NOTATION } from '../bank-common/format-order.ts';

type Labeled =
  | ({ readonly type: 'prepare' } & Prepare)
  | ({ readonly type: 'promise' } & PromiseReport)
  | ({ readonly type: 'accept' | 'learn' } & Accept)
  | ({ readonly type: 'apply' | 'decision' } & Decision)
  | { readonly type: 'decided'; readonly first: number; readonly values: readonly Value[] }
  | ({ readonly type: 'request' } & Value)
  | { readonly type: 'reply'; readonly clientId: number; readonly clientSeq: number; readonly result: Result }
  | {
      readonly type: 'redirect';
      readonly clientId: number;
      readonly clientSeq: number;
      readonly leader: number;
    };

/** The messages in direct calls of the roles, where they have no `type`. */
export const CALLS = new Map([
  ['handlePrepare', { takes: 'prepare', returns: 'promise' }],
  ['handlePromise', { takes: 'promise', returns: 'accept' }],
  ['handleAccept', { takes: 'accept', returns: 'learn' }],
  ['handleLearn', { takes: 'learn', returns: 'decision' }],
  ['propose', { returns: 'accept' }],
]);

/** Labels of messages, requests and indications in diagrams. A question about a run needs the details. */
export default function labelOf(message: Labeled, isDetailed = false): string | undefined {
  switch (message.type) {
    case 'prepare':
      return `prepare(round ${message.crnd}, from slot ${message.slot})`;
    case 'promise': {
      const votes = message.slots.map(
        ({ slot, vrnd, vval }) =>
          `slot ${slot} in round ${vrnd}${isDetailed ? `: ${formatEntry(vval)}` : ''}`,
      );
      return `promise(round ${message.rnd}, ${votes.join(', ') || 'nothing accepted'})`;
    }
    case 'accept':
    case 'learn':
      return `${message.type}(round ${message.rnd}, slot ${message.slot}, ${formatEntry(message.val)})`;
    case 'apply':
    case 'decision':
      return `${message.type}(slot ${message.slot}, ${formatEntry(message.val)})`;
    // A message of the example run. A submission may have another one of that name.
    case 'decided':
      return Object.keys(message).length === 3 &&
        Number.isInteger(message.first) &&
        message.values.every(isValue)
        ? `decided(${message.values.map((one, i) => `slot ${message.first + i}, ${formatEntry(one)}`).join('; ')})`
        : undefined;
    case 'request':
      return formatEntry({ ...message, noop: false });
    case 'reply':
      return `reply to ${formatRequestId(message.clientId, message.clientSeq)}: ${message.result.ok ? message.result.balance : message.result.reason}`;
    case 'redirect':
      return `redirect ${formatRequestId(message.clientId, message.clientSeq)} to ${message.leader}`;
    default:
      // A value in a direct call.
      return isValue(message) && !('type' in message) ? formatEntry(message) : undefined;
  }
}
