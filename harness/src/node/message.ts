import { hardenClass } from './harden.ts';
import type { Message, Value } from './node.ts';
import { renderPath, type Step } from './state/path.ts';
import { type Shape, shapeOf } from './state/shape.ts';

/** Thrown when a message or value is not plain data, or is too large. */
export class MessageError extends Error {
  constructor(
    /** The path of the invalid part: `message.slots[3].value`. */
    readonly path: string,
    /** The invalid part: `a Map`. */
    readonly what: string,
    /** What to write instead. */
    readonly instead: string,
  ) {
    super(`${path} is ${what}: ${instead}`);
    this.name = 'MessageError';
  }
}
hardenClass(MessageError);

/** The maximum size, as estimated by `toValue`. It only stops data that grows without end: a log of 15,000 requests fits. */
export const MAX_BYTES = 4 * 1024 * 1024;

const MAX_DEPTH = 100;

const SENDABLE =
  'messages hold numbers, strings, bigints, booleans, null, undefined, arrays and plain objects.';

/**
 * Copies a message into deeply frozen plain data. Reads each field once. Shared objects are copied at each place, holes in arrays become
 * `undefined`, and all objects get the ordinary prototype. As in JSON, fields with a symbol as their name are left out.
 *
 * `where` names the message in errors. Throws `MessageError` for data that isn't plain, for cycles, for more than 100 levels or
 * `maxBytes`, and if `type` is not a string.
 */
export function toMessage(value: unknown, where = 'message', maxBytes = MAX_BYTES): Message {
  const copy = toValue(value, where, maxBytes);
  if (!isRecord(copy)) throw new MessageError(where, described(copy), NEEDS_TYPE);
  if (!hasType(copy)) {
    const type = Object.hasOwn(copy, 'type') ? described(copy.type) : 'missing';
    throw new MessageError(`${where}.type`, type, NEEDS_TYPE);
  }
  return copy;
}

const NEEDS_TYPE = "a message is an object with a string as its type, such as { type: 'prepare', round }.";

/**
 * Copies a value as `toMessage` does, but doesn't require a `type`.
 *
 * The size is an estimate in bytes: 1 for a character, null, undefined or boolean, 8 for a number, the hexadecimal digits of a
 * bigint, and 2 more for each string, field name, array and object.
 */
export function toValue(value: unknown, where = 'value', maxBytes = MAX_BYTES): Value {
  return new Reader(where, maxBytes).read(value);
}

function isRecord(value: Value): value is { readonly [field: string]: Value } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function hasType(value: { readonly [field: string]: Value }): value is Message {
  return Object.hasOwn(value, 'type') && typeof value.type === 'string';
}

function described(value: Value): string {
  if (value === null || value === undefined) return String(value);
  if (Array.isArray(value)) return 'an array';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

const { defineProperty, freeze, keys } = Object;

class Reader {
  readonly #where: string;
  readonly #maxBytes: number;
  readonly #steps: Step[] = [];
  /** The objects on the path from the root, to find cycles. */
  readonly #open: object[] = [];
  #bytes = 0;

  constructor(where: string, maxBytes: number) {
    this.#where = where;
    this.#maxBytes = maxBytes;
  }

  read(value: unknown): Value {
    switch (typeof value) {
      case 'object':
        return value === null ? this.#counted(null, 1) : this.#readObject(value);
      case 'string':
        return this.#counted(value, value.length + 2);
      case 'number':
        return this.#counted(value, 8);
      case 'bigint':
        return this.#counted(value, value.toString(16).length + 2);
      case 'function':
        return this.#refuse('a function', `send data that says what to do. ${SENDABLE}`);
      case 'symbol':
        return this.#refuse('a symbol', 'send a string.');
      case 'boolean':
      case 'undefined':
        return this.#counted(value, 1);
    }
  }

  #readObject(object: object): Value {
    const shape = shapeOf(object);
    if (this.#open.includes(object))
      this.#refuse('part of itself (a cycle)', 'send an id or an index in its place.');
    if (this.#open.length >= MAX_DEPTH)
      this.#refuse(`nested more than ${MAX_DEPTH} deep`, 'send a flat array.');
    this.#open.push(object);
    this.#counted(undefined, 2);
    const copy = this.#readShape(object, shape);
    this.#open.pop();
    return copy;
  }

  #readShape(object: object, shape: Shape): Value {
    switch (shape.kind) {
      case 'array':
        return this.#readArray(object as readonly unknown[]);
      case 'plain':
      case 'bare':
        return this.#readFields(object as Readonly<Record<string, unknown>>);
      case 'map':
        return this.#refuse('a Map', 'send its entries as an array: [...map].');
      case 'set':
        return this.#refuse('a Set', 'send its elements as an array: [...set].');
      case 'class':
        return this.#refuse(`an instance of ${shape.name || 'a class'}`, 'send its fields: { ...object }.');
      case 'other':
        return this.#refuse(shape.what, SENDABLE);
    }
  }

  #readArray(array: readonly unknown[]): Value {
    const extra = keys(array).at(-1);
    if (extra !== undefined && !(Number(extra) < array.length)) {
      this.#steps.push(extra);
      this.#refuse('a field of an array', 'send an object with the array in one of its fields.');
    }
    // A hole counts 1 byte like undefined, so a length of 4 billion ends at the limit.
    const copy: Value[] = [];
    for (let i = 0; i < array.length; i++) copy.push(this.#readField(i, array[i]));
    return freeze(copy);
  }

  #readFields(object: Readonly<Record<string, unknown>>): Value {
    const copy: Record<string, Value> = {};
    const names = keys(object);
    for (let i = 0; i < names.length; i++) {
      const name = names[i] as string;
      this.#counted(undefined, name.length + 2);
      const value = this.#readField(name, object[name]);
      // An assignment would set the prototype. Other inherited names can be assigned, thanks to `load/ses-freeze.ts`.
      if (name === '__proto__') defineProperty(copy, name, { value, enumerable: true });
      else copy[name] = value;
    }
    return freeze(copy);
  }

  #readField(name: string | number, field: unknown): Value {
    // Most fields are numbers or strings that fit, and only an error needs the path.
    const bytes =
      typeof field === 'number' ? 8 : typeof field === 'string' ? field.length + 2 : this.#maxBytes;
    if (this.#bytes + bytes < this.#maxBytes) {
      this.#bytes += bytes;
      return field as Value;
    }
    this.#steps.push(name);
    const value = this.read(field);
    this.#steps.pop();
    return value;
  }

  /** Adds to the size and returns `value`. */
  #counted<T>(value: T, bytes: number): T {
    this.#bytes += bytes;
    if (this.#bytes > this.#maxBytes) {
      throw new MessageError(
        this.#where,
        `larger than ${this.#maxBytes} bytes (counted up to ${renderPath(this.#where, this.#steps)})`,
        'send it in parts, or only what the receiver lacks.',
      );
    }
    return value;
  }

  #refuse(what: string, instead: string): never {
    throw new MessageError(renderPath(this.#where, this.#steps), what, instead);
  }
}
