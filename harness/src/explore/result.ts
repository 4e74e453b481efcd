import type { Guarantee } from '../node/guarantee.ts';
import type { NodeId } from '../node/node.ts';
import type { Envelope } from './networks/envelopes.ts';
import type { StateOrder } from './worlds/node-states.ts';
import type { Event, Step } from './worlds/step.ts';

/** Why a search ended. */
export type Ended = 'exhausted' | 'bound' | 'walked' | 'limit' | 'violation' | 'goal' | 'failure';

/** The world in which a search started. */
export interface StartState {
  /** What each node shows: `undefined` if it is down or has no `inspect()`. */
  readonly views: readonly unknown[];
  readonly inFlight: readonly Envelope[];
}

/** What is wrong. `steps` are the shortest run that was found, as fresh nodes made it from their start. */
export type SearchFailure = { readonly steps: readonly Step[] } & (
  | {
      readonly type: 'invariant';
      readonly invariant: string;
      readonly guarantee?: Guarantee;
      readonly message: string;
      /** What each node shows at the end. */
      readonly views: readonly unknown[];
    }
  /** A handler threw, or didn't return. Its event is not in `steps`. */
  | {
      readonly type: 'error';
      readonly node: NodeId;
      readonly event: Event | 'inspect';
      readonly error: unknown;
    }
  /** No path leads to the goal. `steps` lead to one of the worlds farthest from the start. */
  | { readonly type: 'unreached'; readonly goal: string; readonly start: StartState }
  /** There are fewer than `minWorlds` worlds. `steps` lead to one of the worlds farthest from the start. */
  | { readonly type: 'too-few'; readonly start: StartState }
);

/** The result of a search. A pass covers only the worlds named in `summary`. */
export interface Result {
  readonly verdict: 'pass' | 'fail' | 'inconclusive';
  readonly ended: Ended;
  /** The number of distinct worlds, including the start. */
  readonly worlds: number;
  /** The number of transitions, including those to known worlds. */
  readonly transitions: number;
  /** The length of the longest path in the last stage. */
  readonly depth: number;
  readonly handlerRuns: number;
  /** Allocated memory of the last stage, divided by its worlds. */
  readonly bytesPerWorld: number;
  /** With `sorted`, worlds that differ only in insertion orders were counted once. */
  readonly order: StateOrder;
  /** One sentence with the finding and the extent of the search. */
  readonly summary: string;
  /** Further sentences for the author of the check and the student. */
  readonly notes: readonly string[];
  readonly failure?: SearchFailure;
  /** The path to the goal. */
  readonly path?: readonly Step[];
}
