import type { Effect, Message, NodeId, ObservedStep, Value } from 'harness/author';
import { isOfRoles, roundOf } from '../../../paxos-common/messages.ts';

export { isOfRoles, roundOf } from '../../../paxos-common/messages.ts';

export interface Sent {
  readonly to: NodeId;
  readonly message: Message;
  /** The index of the effect. */
  readonly index: number;
}

export function keyOf(message: Message): string {
  return `${message.type} ${roundOf(message)}`;
}

export function isHeartbeat({ type }: Message): boolean {
  return type === 'heartbeat-request' || type === 'heartbeat-reply';
}

/** Whether the student has added the type of this message. */
export function isOfOwnType(message: Message): boolean {
  return !isOfRoles(message) && !isHeartbeat(message);
}

/** The last result of `allSentIn`: many rules ask for the same step. */
let last: { readonly effects: readonly Effect[]; readonly sent: readonly Sent[] } | undefined;

/** The messages of these types that a step sends, or all messages. */
export function sentIn(effects: readonly Effect[], ...types: readonly string[]): readonly Sent[] {
  if (last?.effects !== effects) last = { effects, sent: allSentIn(effects) };
  const { sent } = last;
  return types.length === 0 || sent.length === 0
    ? sent
    : sent.filter(({ message }) => types.includes(message.type));
}

function allSentIn(effects: readonly Effect[]): readonly Sent[] {
  const sent: Sent[] = [];
  for (let index = 0; index < effects.length; index++) {
    const effect = effects[index];
    if (effect?.type === 'send') sent.push({ to: effect.to, message: effect.message, index });
  }
  return sent;
}

/** The message of this type that a step handles. */
export function received({ event }: ObservedStep, type: string): Message | undefined {
  return event.type === 'deliver' && event.message.type === type ? event.message : undefined;
}

export function isDecide(effect: Effect): boolean {
  return effect.type === 'emit' && effect.indication.type === 'decide';
}

export function contains(part: Value | Message, value: string): boolean {
  if (typeof part === 'string') return part.includes(value);
  if (typeof part !== 'object' || part === null) return false;
  return Object.values(part).some((inner) => contains(inner, value));
}
