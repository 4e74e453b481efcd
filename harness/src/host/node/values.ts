/** Node's exact tests of values. Official grading relies on them. */
import { types as exactTypes, isDeepStrictEqual as isEqual } from 'node:util';
import type { Values } from '../contract.ts';

export const types: Values['types'] = exactTypes as Values['types'];
export const isDeepStrictEqual: Values['isDeepStrictEqual'] = isEqual;
export const createProxy: Values['createProxy'] = (target, handler) => new Proxy(target, handler);
