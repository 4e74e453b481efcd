/** Network conditions as plain data, so that a property can generate, shrink and print them. */

import fc, { type Arbitrary } from 'fast-check';
import { type OptionNames, requireKnownOptions } from '../node/known-options.ts';

export type Direction = 'to-server' | 'to-client';

/** Breaks a connection once `afterBytes` bytes have passed in one direction. */
export interface Break {
  /** 0 is the first connection to the proxy. */
  readonly connection: number;
  readonly direction: Direction;
  readonly afterBytes: number;
  /**
   * - `reset`: both ends get a reset.
   * - `close`: both ends get an orderly close.
   * - `half-open`: the sender gets a reset, and the receiver notices nothing.
   * - `stall`: no more data passes in this direction until `resume`.
   */
  readonly kind: 'reset' | 'close' | 'half-open' | 'stall';
}

/** Changes one byte. */
export interface Corruption {
  readonly connection: number;
  readonly direction: Direction;
  /** Offset in the bytes of this direction. */
  readonly at: number;
  /** 1 to 255. */
  readonly xor: number;
}

export interface TcpConditions {
  /** Splits the stream into pieces of these sizes, repeatedly. The bytes of one piece arrive together. Empty: no splitting. */
  readonly pieces: readonly number[];
  /** In ms. */
  readonly latency: number;
  /** Bytes per second in each direction; 0 is unlimited. */
  readonly bandwidth: number;
  readonly breaks: readonly Break[];
  readonly corruptions: readonly Corruption[];
}

export const RELIABLE: TcpConditions = { pieces: [], latency: 0, bandwidth: 0, breaks: [], corruptions: [] };

/** What happens to a datagram. `delay`: the next datagram overtakes it. */
export type Fate = (typeof FATES)[number];
export const FATES = ['deliver', 'drop', 'duplicate', 'delay'] as const;

export interface DatagramConditions {
  /** The fates of the first datagrams to the server. Later ones are delivered. */
  readonly toServer: readonly Fate[];
  readonly toClient: readonly Fate[];
  /** In ms. */
  readonly latency: number;
}

export const RELIABLE_DATAGRAMS: DatagramConditions = { toServer: [], toClient: [], latency: 0 };

export interface TcpOptions {
  /** The size of the largest piece, in bytes. Default 40. */
  readonly maxPiece?: number;
  /** In ms. Default 0. */
  readonly maxLatency?: number;
}

const TCP_OPTIONS: OptionNames<TcpOptions> = { maxPiece: true, maxLatency: true };

/** Generates random pieces and latencies. Shrinks toward `RELIABLE`. */
export function tcpConditions(options: TcpOptions = {}): Arbitrary<TcpConditions> {
  requireKnownOptions('`tcpConditions`', options, TCP_OPTIONS);
  const { maxPiece = 40, maxLatency = 0 } = options;
  return fc.record({
    pieces: fc.array(fc.integer({ min: 1, max: maxPiece }), { maxLength: 6 }),
    latency: fc.nat(maxLatency),
    bandwidth: fc.constant(0),
    breaks: fc.constant([]),
    corruptions: fc.constant([]),
  });
}

/** Generates random fates. Shrinks toward delivering every datagram. */
export function datagramConditions(options: Record<string, never> = {}): Arbitrary<DatagramConditions> {
  requireKnownOptions('`datagramConditions`', options, {});
  const fates = fc.array(fc.constantFrom(...FATES), { maxLength: 8 });
  return fc.record({ toServer: fates, toClient: fates, latency: fc.constant(0) });
}
