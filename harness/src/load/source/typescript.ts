import type { ts as Ts } from 'ts-morph';
import { loadParser } from '#host/parser';

export type { Ts };

/** Importing this file loads the compiler. `Ts` has its types. */
export const ts: typeof Ts = loadParser();
