/** SHA-256 in a browser, whose own is asynchronous. */
import { sha256 as digest } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { Hash } from '../contract.ts';

const encoder = new TextEncoder();

export const sha256: Hash['sha256'] = (text) => bytesToHex(digest(encoder.encode(text)));

export const sha256Binary: Hash['sha256Binary'] = (text) =>
  Reflect.apply(String.fromCharCode, undefined, digest(encoder.encode(text)));
