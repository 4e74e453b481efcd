import type { Message } from 'harness/author';

export function isOfRoles({ type }: Message): boolean {
  return type === 'prepare' || type === 'promise' || type === 'accept' || type === 'learn';
}

export function roundOf(message: Message): number {
  return Number(message.type === 'prepare' ? message.crnd : message.rnd);
}

/** No run has so many slots. */
const MAX_SLOTS = 2 ** 20;

/** One number for a slot in a round, as a key. */
export function placeIn(slot: unknown, rnd: unknown): number {
  return Number(rnd) * MAX_SLOTS + Number(slot);
}
