/** Whether the link between two nodes delivers messages. */
export type Links = (from: number, to: number) => boolean;

export type NetworkKind =
  | {
      readonly kind: 'unordered';
      /** Messages can be delivered any number of times, or never. Loss needs no step of its own then. */
      readonly duplicates: boolean;
      /** Messages can be lost. Default `false`. */
      readonly loses?: boolean;
    }
  /** Messages from one node to another arrive in the order sent. */
  | { readonly kind: 'ordered'; readonly loses?: boolean };

/** The part of a world that holds the messages in flight: its last integers. Envelopes are given by their ids. */
export interface Network {
  /** Whether a delivery removes the message. */
  readonly removesDelivered: boolean;
  readonly isOrdered: boolean;
  /** How many integers of a world the network needs so far. */
  readonly length: number;
  /** The envelopes that the last call of `findDeliverable` or `findDroppable` found. */
  readonly found: Int32Array;
  /** Makes room for a new envelope. Call it for each id, in order. */
  register(envelope: number): void;
  setLinks(links: Links): void;
  /** Finds the distinct envelopes that can be delivered, even if the receiver is down. Returns how many. */
  findDeliverable(world: Int32Array): number;
  /** Finds the distinct envelopes that can be lost. Returns how many. */
  findDroppable(world: Int32Array): number;
  /** Excludes an envelope from `findDeliverable` while its receiver is in `state`, because it changes nothing there. */
  ignore(state: number, envelope: number): void;
  /** Removes one copy. */
  remove(world: Int32Array, envelope: number): void;
  /** Adds an envelope to `world`, or to a longer copy if there is no room. Returns the world that has it. */
  add(world: Int32Array, envelope: number): Int32Array;
  /** Returns all messages in flight, with each copy. */
  inFlight(world: Int32Array): readonly number[];
}
