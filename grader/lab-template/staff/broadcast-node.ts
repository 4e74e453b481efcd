import { type Env, type Message, Node, type NodeId } from 'harness/student';

/** Reliable broadcast over links that lose messages. */
export class BroadcastNode extends Node {
  private readonly retryMs: number;
  /** For each delivered text, the peers that haven't acknowledged it. */
  private readonly unacked = new Map<string, Set<NodeId>>();

  constructor(env: Env, retryMs: number) {
    super(env);
    this.retryMs = retryMs;
  }

  override onRequest(_client: NodeId, request: Message): void {
    // TODO: Broadcast the text of the request.
    this.deliverAndSpread(String(request.text));
  }

  override onMessage(from: NodeId, message: Message): void {
    // TODO: Handle `data` and `ack`.
    const text = String(message.text);
    if (message.type === 'data') {
      this.env.send(from, { type: 'ack', text });
      if (!this.unacked.has(text)) this.deliverAndSpread(text);
    } else if (message.type === 'ack') {
      this.unacked.get(text)?.delete(from);
    }
  }

  override onTimer(name: string): void {
    // TODO: Retry, from stage 2 on.
    this.transmit(name);
  }

  private deliverAndSpread(text: string): void {
    this.unacked.set(text, new Set(this.env.nodes.filter((peer) => peer !== this.env.id)));
    this.env.emit({ type: 'deliver', text });
    this.transmit(text);
  }

  /** Each text has a timer that is named after it. */
  private transmit(text: string): void {
    const peers = [...(this.unacked.get(text) ?? [])];
    for (const peer of peers) this.env.send(peer, { type: 'data', text });
    if (peers.length > 0) this.env.setTimer(text, this.retryMs);
  }
}
