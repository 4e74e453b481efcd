type Labeled =
  | { readonly type: 'heartbeat-request' | 'heartbeat-reply' }
  | { readonly type: 'trust'; readonly leader: number };

/** Labels of messages and indications in diagrams. */
export default function labelOf(message: Labeled): string | undefined {
  switch (message.type) {
    case 'heartbeat-request':
      return 'request';
    case 'heartbeat-reply':
      return 'reply';
    case 'trust':
      return message.leader === -1 ? 'trusts no node' : `trusts ${message.leader}`;
    default:
      return undefined;
  }
}
