import type { Message } from 'harness/author';

export function isOfRoles({ type }: Message): boolean {
  return type === 'prepare' || type === 'promise' || type === 'accept' || type === 'learn';
}

export function roundOf(message: Message): number {
  return Number(message.type === 'prepare' ? message.crnd : message.rnd);
}

/** A slot in a round, as a key. */
export type Place = number | string;

/** No run has so many slots. */
export const MAX_SLOT = 2 ** 20 - 1;

const isSmall = (value: number): boolean => Number.isInteger(value) && value >= 0 && value <= MAX_SLOT;

/** Numbers are faster keys, but students may choose rounds of any size. */
export function placeIn(slot: unknown, rnd: unknown): Place {
  if (!isSmall(Number(slot)) || !isSmall(Number(rnd))) return `${String(slot)} ${String(rnd)}`;
  return Number(rnd) * (MAX_SLOT + 1) + Number(slot);
}
