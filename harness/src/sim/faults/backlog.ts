import type { Message, NodeId } from '../../node/node.ts';

/** A message that a node has sent. */
export interface Envelope {
  /** Names the step that sent it, and its position there. */
  readonly id: string;
  readonly from: NodeId;
  readonly message: Message;
  /** No copy of it has arrived, or will. */
  isMissing: boolean;
}

/** The messages to one node so far. A copy of any of them may still arrive. */
export class Backlog {
  readonly #byType = new Map<string, Envelope[]>();

  add(envelope: Envelope): void {
    const known = this.#byType.get(envelope.message.type);
    if (known === undefined) this.#byType.set(envelope.message.type, [envelope]);
    else known.push(envelope);
  }

  /** The missing messages or the others, by type, oldest first. */
  groups(isMissing: boolean): readonly (readonly Envelope[])[] {
    return [...this.#byType.values()]
      .map((group) => group.filter((one) => one.isMissing === isMissing))
      .filter((group) => group.length > 0);
  }

  find(id: string): Envelope | undefined {
    return [...this.#byType.values()].flat().find((one) => one.id === id);
  }
}
