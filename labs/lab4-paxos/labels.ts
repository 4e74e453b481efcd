import { type Accept, NO_ROUND, type Prepare, type PromiseReport } from './checks/interface.ts';

type Labeled =
  | ({ readonly type: 'prepare' } & Prepare)
  | ({ readonly type: 'promise' } & PromiseReport)
  | ({ readonly type: 'accept' | 'learn' } & Accept)
  | { readonly type: 'propose' | 'decide'; readonly value: string };

/** The messages in direct calls of the roles, where they have no `type`. */
export const CALLS = new Map([
  ['handlePrepare', { takes: 'prepare', returns: 'promise' }],
  ['handlePromise', { takes: 'promise', returns: 'accept' }],
  ['handleAccept', { takes: 'accept', returns: 'learn' }],
  ['handleLearn', { takes: 'learn', returns: 'decide' }],
]);

/** Labels of messages, requests and indications in diagrams. */
export default function labelOf(message: Labeled): string | undefined {
  switch (message.type) {
    case 'prepare':
      return `prepare(round ${message.crnd})`;
    case 'promise': {
      const { rnd, vrnd, vval } = message;
      return `promise(round ${rnd}, ${vrnd === NO_ROUND && !vval ? 'nothing accepted' : `"${vval}" in round ${vrnd}`})`;
    }
    case 'accept':
    case 'learn':
      return `${message.type}(round ${message.rnd}, "${message.val}")`;
    case 'propose':
      return `propose "${message.value}"`;
    case 'decide':
      return `decides "${message.value}"`;
    default:
      return undefined;
  }
}
