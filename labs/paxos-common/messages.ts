import type { Message } from 'harness/author';

const ROLES = new Set(['prepare', 'promise', 'accept', 'learn']);

export function isOfRoles({ type }: Message): boolean {
  return ROLES.has(type);
}

export function roundOf({ type, crnd, rnd }: Message): number {
  return Number(type === 'prepare' ? crnd : rnd);
}
