import { closeSync, fsyncSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { DurableStore } from '../node/durable-store.ts';
import type { Value } from '../node/node.ts';
import { fromJson, type JsonValue, toJson } from '../sim/traces/trace.ts';
import { replaceFile } from '../system/locked-files.ts';

/** A node's storage in a file. Synced values survive `kill -9` and a power failure. */
export class FileStore {
  readonly #path: string;
  readonly #store: DurableStore;

  /** Loads the values that an earlier process of the node synced. */
  constructor(path: string) {
    this.#path = path;
    this.#store = new DurableStore(read(path));
  }

  get(key: string): Value {
    return this.#store.get(key);
  }

  put(key: string, value: Value): void {
    this.#store.put(key, value);
  }

  /** Returns when all puts are on the disk. A new file replaces the old one, so that a crash leaves one of them intact. */
  sync(): void {
    this.#store.sync();
    const next = `${this.#path}.next`;
    const entries = [...this.#store.durable].map(([key, value]) => [key, toJson(value)]);
    writeFileSync(next, JSON.stringify(entries));
    // Windows only flushes a file that is open for writing.
    flush(next, 'r+');
    replaceFile(next, this.#path);
    // The folder must be flushed too, or the rename may be lost. Windows can't do that.
    if (process.platform !== 'win32') flush(dirname(this.#path), 'r');
  }
}

function read(path: string): [string, Value][] {
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    if (Reflect.get(Object(error), 'code') === 'ENOENT') return [];
    throw error;
  }
  const entries: [string, JsonValue][] = JSON.parse(text);
  return entries.map(([key, value]) => [key, fromJson(value)]);
}

function flush(path: string, mode: 'r' | 'r+'): void {
  const descriptor = openSync(path, mode);
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
