type Labeled =
  | { readonly type: 'ping' | 'pong'; readonly number: number }
  | { readonly type: 'send'; readonly to: number; readonly text: string }
  | { readonly type: 'deliver'; readonly from: number; readonly text: string };

/** Labels of messages, requests and indications in diagrams. */
export default function labelOf(message: Labeled): string | undefined {
  switch (message.type) {
    case 'ping':
    case 'pong':
      return `${message.type}(${message.number})`;
    case 'send':
      return `send ${JSON.stringify(message.text)} to ${message.to}`;
    case 'deliver':
      return `delivers ${JSON.stringify(message.text)} from ${JSON.stringify(message.from)}`;
    default:
      return undefined;
  }
}
