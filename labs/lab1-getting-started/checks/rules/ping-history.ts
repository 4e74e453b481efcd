import {
  type Effect,
  formatValue,
  type Message,
  type NodeEvent,
  type NodeId,
  type ObservedStep,
} from 'harness/author';

export const PING = 'ping';
export const PONG = 'pong';
export const RETRANSMIT = 'retransmit';

export interface Ping {
  readonly to: NodeId;
  readonly number: number;
  readonly text: string;
}

/** What happened at a node so far. */
export interface NodeHistory {
  readonly pingCount: number;
  readonly unanswered: readonly Ping[];
  /** The received pings, as `sender number`. */
  readonly received: readonly string[];
  readonly isTimerSet: boolean;
}

export const NEW_NODE: NodeHistory = {
  pingCount: 0,
  unanswered: [],
  received: [],
  isTimerSet: false,
};

/** Adds a step to the history of its node. */
export function afterStep(node: NodeHistory, { event, effects }: ObservedStep): NodeHistory {
  let isTimerSet = node.isTimerSet && !(event.type === 'timer' && event.name === RETRANSMIT);
  for (const effect of effects) {
    if (effect.type === 'setTimer' && effect.name === RETRANSMIT) isTimerSet = true;
    if (effect.type === 'cancelTimer' && effect.name === RETRANSMIT) isTimerSet = false;
  }
  const ping = requestedPing(event, node);
  if (ping !== undefined) {
    return { ...node, isTimerSet, pingCount: ping.number, unanswered: [...node.unanswered, ping] };
  }
  const key = receivedPing(event);
  if (key !== undefined) return { ...node, isTimerSet, received: [...node.received, key] };
  if (event.type !== 'deliver' || event.message.type !== PONG) return { ...node, isTimerSet };
  const { from, message } = event;
  const unanswered = node.unanswered.filter(({ to, number }) => to !== from || number !== message.number);
  return { ...node, isTimerSet, unanswered };
}

/** Returns the ping that a request asks for. */
export function requestedPing(event: NodeEvent, { pingCount }: NodeHistory): Ping | undefined {
  if (event.type !== 'request' || event.request.type !== 'send') return undefined;
  const { to, text } = event.request;
  return { to: Number(to), number: pingCount + 1, text: String(text) };
}

/** Returns `sender number` if the event is a ping that arrives. */
export function receivedPing(event: NodeEvent): string | undefined {
  if (event.type !== 'deliver' || event.message.type !== PING) return undefined;
  return `${event.from} ${event.message.number}`;
}

export function pingEffect({ to, number, text }: Ping): Effect {
  return { type: 'send', to, message: { type: PING, number, text } };
}

/** Formats an effect, such as `ping(number: 1, text: "a") to 2`. Equal effects have the same text. */
export function formatEffect(effect: Effect): string {
  if (effect.type === 'send') return `${formatMessage(effect.message)} to ${effect.to}`;
  return effect.type === 'emit' ? formatMessage(effect.indication) : effect.type;
}

function formatMessage({ type, ...fields }: Message): string {
  const formatted = Object.keys(fields)
    .sort()
    .filter((name) => fields[name] !== undefined)
    .map((name) => `${name}: ${formatValue(fields[name])}`);
  const isKnown = [PING, PONG, 'deliver'].includes(type);
  return `${isKnown ? type : formatValue(type)}(${formatted.join(', ')})`;
}
