/** SHA-256 in Node. */
import { hash } from 'node:crypto';
import type { Hash } from '../contract.ts';

export const sha256: Hash['sha256'] = (text) => hash('sha256', text, 'hex');
export const sha256Binary: Hash['sha256Binary'] = (text) => hash('sha256', text, 'binary');
