import type { Message, NodeId } from './node.ts';

/** The handlers of a node. A node ignores the events for which it has none. */
export interface NodeHandlers {
  onStart?(): void;
  onMessage?(from: NodeId, message: Message): void;
  onTimer?(name: string): void;
  onRequest?(client: NodeId, request: Message): void;
  /** For a node of a check: the student's method that handles an event, such as `Acceptor.handlePrepare`. */
  handledBy?(event: NodeEvent): string | undefined;
}

/** Something that happens to a node. */
export type NodeEvent =
  /** With `again`, the node restarts after a crash, with its durable storage only. */
  | { readonly type: 'start'; readonly again: boolean }
  | { readonly type: 'deliver'; readonly from: NodeId; readonly message: Message }
  | { readonly type: 'timer'; readonly name: string }
  | {
      readonly type: 'request';
      readonly client: NodeId;
      readonly request: Message;
      readonly isLateCopy?: true | undefined;
    }
  /** An event that a check defines, such as `trust(2)`: the check calls the node itself. */
  | { readonly type: 'scenario'; readonly name: string }
  | { readonly type: 'crash' };

/** The name of the handler for each type of event. */
export const HANDLERS = {
  start: 'onStart',
  deliver: 'onMessage',
  timer: 'onTimer',
  request: 'onRequest',
} as const satisfies Partial<Record<NodeEvent['type'], keyof NodeHandlers>>;

/** The name of the method that handles an event. */
export function handlerFor(node: NodeHandlers | undefined, event: NodeEvent): string | undefined {
  if (node?.handledBy !== undefined) return node.handledBy(event);
  return event.type in HANDLERS ? HANDLERS[event.type as keyof typeof HANDLERS] : undefined;
}

/** An event that a handler takes. */
export type HandledEvent = Extract<NodeEvent, { type: keyof typeof HANDLERS }>;

/** How many events of each type this process has given to nodes. A missing handler explains only a run that needed it. */
export const dispatched: Record<HandledEvent['type'], number> = {
  start: 0,
  deliver: 0,
  timer: 0,
  request: 0,
};

/** Calls the handler for `event`. */
export function dispatch(node: NodeHandlers, event: HandledEvent): void {
  dispatched[event.type]++;
  // With `node.onMessage`, V8 can collect the class of every run that loads the submission again, and compile for minutes.
  const handler: ((...args: never[]) => void) | undefined = node[HANDLERS[event.type]];
  if (handler !== undefined && handler !== null) Reflect.apply(handler, node, argumentsOf(event));
}

function argumentsOf(event: HandledEvent): readonly unknown[] {
  switch (event.type) {
    case 'start':
      return [];
    case 'deliver':
      return [event.from, event.message];
    case 'timer':
      return [event.name];
    case 'request':
      return [event.client, event.request];
  }
}
