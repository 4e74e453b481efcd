import type { NodeId } from '../../node/node.ts';
import { keyOfEnvelope } from '../networks/envelopes.ts';
import type { NetworkKind } from '../networks/network.ts';
import type { Observer } from './observer.ts';
import type { MakeNode, ScenarioEvent } from './setup.ts';
import type { Event } from './step.ts';

/** What the judge provides to the searches of a check. */
export interface SearchHost {
  /** Loads the submission again for the node that `make` creates, as the simulator does for each node. */
  withOwnModules<N>(make: () => N): N;
  readonly isDeep: boolean;
}

/** The nodes and their surroundings, which all stages of a search share. */
export interface Model {
  readonly nodes: number;
  readonly make: MakeNode;
  readonly network: NetworkKind;
  readonly scenario: readonly ScenarioEvent[];
  /** The event of each entry of `scenario`. Steps contain these very objects. */
  readonly events: readonly Event[];
  readonly observers: readonly Observer[];
  /** Whether nodes can crash in any stage. */
  readonly crashes: boolean;
  /** Further immutable objects that nodes can hold. */
  readonly constants: readonly object[];
  /** A search outside a check has none. */
  readonly host: SearchHost | undefined;
}

/** Equal events at the same node have the same key. That of a delivery is the key of its envelope. */
export function keyOfEvent({ events }: Model, node: NodeId, event: Event): string {
  if (event.type === 'deliver') return keyOfEnvelope(event.from, node, event.message);
  if (event.type === 'drop') return `drop ${keyOfEnvelope(event.from, node, event.message)}`;
  return `${event.type} ${node} ${event.type === 'timer' ? event.name : events.indexOf(event)}`;
}

export function eventOf(event: ScenarioEvent): Event {
  if ('request' in event) return { type: 'request', client: event.client, request: event.request };
  return { type: 'scenario', name: event.name };
}
