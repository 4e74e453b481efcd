import { types } from '#host/values';
import { forEachElement, forEachEntry } from './collections.ts';
import { Layout, quoted } from './layout.ts';
import { Legend } from './legend.ts';
import { isRefusedField } from './refused-field.ts';
import { shapeOf } from './shape.ts';

const { getOwnPropertyDescriptor, getOwnPropertyNames, getOwnPropertySymbols, isExtensible, isFrozen } =
  Object;

/** Deeper objects are left out, so that a long linked list can't overflow the stack. */
const MAX_DEPTH = 1_000;

export interface EncodeOptions {
  /**
   * `kept` distinguishes states by the insertion order of Maps, Sets and fields. `sorted` ignores that order, except in a Map or Set
   * with an object as a key.
   */
  readonly order?: 'kept' | 'sorted';
  /**
   * `values` compares frozen arrays and plain objects, such as messages, by value: a shared object equals two equal ones. The default
   * `graph` distinguishes them.
   */
  readonly frozen?: 'graph' | 'values';
  /** The name of a value that must be compared exactly, such as the state of a lab's model. If it can hide state, that is an error. */
  readonly exact?: string | undefined;
}

/**
 * Writes the visible part of a state as a string, for use as a key. It runs no code of the submission.
 *
 * Data (primitives, arrays, Maps, Sets, and objects with fields) has the same encoding exactly if it is the same graph: shared
 * references, cycles, classes, -0, NaN, holes and frozenness included. Other values can hide state, such as the variables of a closure
 * or the position of an iterator. Two states that differ only there have the same encoding.
 *
 * Compare only encodings with the same set of `constants`, and only add to that set.
 */
export function encodeState(
  root: unknown,
  constants: ReadonlySet<object>,
  options: EncodeOptions = {},
): string {
  const { order, frozen, exact } = options;
  const encoder = new Encoder(Legend.of(constants), order === 'sorted', frozen === 'values', exact);
  return encoder.encode(root);
}

/**
 * The encodings, by order, of frozen arrays and plain objects that hold only primitives and other such values. They can't change, so they
 * are encoded only once.
 */
const FROZEN = { kept: new WeakMap<object, string>(), sorted: new WeakMap<object, string>() };

/**
 * The format; no value's text is a prefix of another's.
 *
 *     undefined u   null _   true t   false f   number 3; -0; NaN;   bigint b3;   string "3:abc
 *     constant $0;   object seen before @0;   not extensible ^ after the opening character
 *     Map ( key value … )   Set < element … >   array [ value … ], with holes [~length; index; value … ]
 *     object { field … }, without prototype N{ … }, of a class C0:4:Node{ … };   field 3:abc value
 *     function F0:3:abc   symbol S3:abc   getter or setter A   too deep …   any other object O7:a Proxy{ entry or element … | field … }
 *     field or element that is not writable, enumerable and configurable: ! and three bits before it
 */
class Encoder {
  readonly #legend: Legend;
  readonly #sorted: boolean;
  readonly #byValue: boolean;
  readonly #frozen: WeakMap<object, string>;
  readonly #exact: string | undefined;
  #depth = 0;
  readonly #numbers = new Numbering();
  /** The number of parts so far that can change, or that another encoding may write differently. */
  #variableCount = 0;
  /** The values that are being written, to find cycles. */
  readonly #open: object[] = [];

  constructor(legend: Legend, sorted: boolean, byValue: boolean, exact: string | undefined) {
    this.#legend = legend;
    this.#sorted = sorted;
    this.#byValue = byValue;
    this.#frozen = sorted ? FROZEN.sorted : FROZEN.kept;
    this.#exact = exact;
  }

  encode(value: unknown): string {
    switch (typeof value) {
      case 'number':
        return value === 0 && 1 / value < 0 ? '-0;' : `${value};`;
      case 'string':
        return `"${quoted(value)}`;
      case 'boolean':
        return value ? 't' : 'f';
      case 'undefined':
        return 'u';
      case 'bigint':
        return `b${value};`;
      case 'object':
        return value === null ? '_' : (this.#placeOf(value) ?? this.#encodeNested(value));
      case 'function':
        return this.#placeOf(value) ?? this.#partial('a function', this.#legend.functionTag(value));
      case 'symbol':
        return this.#partial('a symbol', `S${quoted(value.description ?? '')}`);
    }
  }

  /** Returns `text`, the encoding of a value that can hide state. */
  #partial(what: string, text: string): string {
    if (this.#exact !== undefined) {
      throw new TypeError(
        `${this.#exact} can't be compared, because a part of it is ${what}. Use arrays, Maps, Sets and objects with fields.`,
      );
    }
    this.#variableCount++;
    return text;
  }

  #encodeNested(object: object): string {
    if (this.#depth > MAX_DEPTH) return this.#partial('nested too deeply', '…');
    this.#depth++;
    const text = this.#encodeObject(object);
    this.#depth--;
    return text;
  }

  #placeOf(constant: object): string | undefined {
    const place = this.#legend.places.get(constant);
    if (place !== undefined) this.#variableCount++;
    return place;
  }

  #encodeObject(object: object): string {
    const known = this.#byValue ? this.#frozen.get(object) : undefined;
    if (known !== undefined) return known;
    const shape = shapeOf(object);
    const isPlain = shape.kind === 'array' || shape.kind === 'plain';
    if (this.#byValue && isPlain && isFrozen(object)) return this.#encodeFrozen(object);
    this.#variableCount++;
    const seen = this.#numbers.numberOf(object);
    if (seen !== undefined) return `@${seen};`;
    if (shape.kind === 'other')
      return this.#partial(shape.what, `O${quoted(shape.what)}{${this.#contents(object)}}`);
    const mark = isExtensible(object) ? '' : '^';
    switch (shape.kind) {
      case 'map':
        return `(${mark}${this.#entries(object as Map<unknown, unknown>)})`;
      case 'set':
        return `<${mark}${this.#elements(object as Set<unknown>)}>`;
      case 'array':
        return `[${mark}${this.#items(object as unknown[])}]`;
      case 'plain':
        return `{${mark}${this.#fields(object)}}`;
      case 'bare':
        return `N{${mark}${this.#fields(object)}}`;
      case 'class':
        return `${this.#legend.classTag(shape)}{${mark}${this.#fields(object)}}`;
    }
  }

  /** The visible contents of a built-in object, or of an instance of its subclass. */
  #contents(object: object): string {
    // Reading a Proxy runs its traps, and the stack of an error depends on who called the node.
    if (types.isProxy(object) || types.isNativeError(object)) return '';
    const entries = types.isMap(object) ? this.#entries(object) : '';
    const elements = types.isSet(object) ? this.#elements(object) : '';
    return `${entries}${elements}|${this.#fields(object)}`;
  }

  #encodeFrozen(object: object): string {
    const before = this.#variableCount;
    const level = this.#open.indexOf(object);
    if (level >= 0) {
      this.#variableCount++;
      return `@^${level};`;
    }
    this.#open.push(object);
    const text = Array.isArray(object) ? `[^${this.#items(object)}]` : `{^${this.#fields(object)}}`;
    this.#open.pop();
    if (this.#variableCount === before) this.#frozen.set(object, text);
    return text;
  }

  #fields(object: object): string {
    const layout = Layout.of(getOwnPropertyNames(object));
    const { names, heads } = this.#sorted ? layout.sorted : layout;
    let text = '';
    for (let i = 0; i < names.length; i++) {
      const name = names[i];
      if (name !== undefined) text += heads[i] + this.#property(object, name);
    }
    for (const symbol of getOwnPropertySymbols(object))
      text += this.encode(symbol) + this.#property(object, symbol);
    return text;
  }

  #items(array: readonly unknown[]): string {
    // The names of an array are its indices, then `length`, then any other fields.
    const names = getOwnPropertyNames(array);
    if (names.at(-1) !== 'length') return `|${this.#fields(array)}`;
    let text = getOwnPropertyDescriptor(array, 'length')?.writable ? '' : '.';
    if (names.length <= array.length) {
      text += `~${array.length};`;
      for (const index of names.slice(0, -1)) text += `${index};${this.#property(array, index)}`;
      return text;
    }
    for (let i = 0; i < array.length; i++) text += this.#property(array, i);
    return text;
  }

  #property(object: object, name: PropertyKey): string {
    const property = getOwnPropertyDescriptor(object, name);
    if (property?.writable === undefined)
      return isRefusedField(property) ? '' : this.#partial('a getter or setter', 'A');
    const text = this.encode(property.value);
    return property.writable && property.enumerable && property.configurable
      ? text
      : `!${bits(property)}${text}`;
  }

  #entries(map: ReadonlyMap<unknown, unknown>): string {
    let text = '';
    if (this.#sorted) {
      const entries: Entry[] = [];
      let sortable = true;
      forEachEntry(map, (value, key) => {
        if (isPrimitive(key)) entries.push({ text: this.encode(key), value });
        else sortable = false;
      });
      if (sortable) {
        sortByText(entries);
        for (const { text: head, value } of entries) text += head + this.encode(value);
        return text;
      }
    }
    forEachEntry(map, (value, key) => {
      text += this.encode(key) + this.encode(value);
    });
    return text;
  }

  #elements(set: ReadonlySet<unknown>): string {
    const elements: { readonly text: string }[] = [];
    let sortable = this.#sorted;
    forEachElement(set, (element) => {
      elements.push({ text: this.encode(element) });
      if (!isPrimitive(element)) sortable = false;
    });
    if (sortable) sortByText(elements);
    let text = '';
    for (const element of elements) text += element.text;
    return text;
  }
}

/** Whether a value has an encoding that no other value has, wherever it occurs. */
function isPrimitive(value: unknown): boolean {
  const type = typeof value;
  return type === 'object' ? value === null : type !== 'function' && type !== 'symbol';
}

/** An entry of a Map; `text` is the encoding of its key. */
interface Entry {
  readonly text: string;
  readonly value: unknown;
}

/** A linear search is faster than hashing for up to so many objects. */
const FEW = 16;

/** Numbers objects in the order of the first visit. */
class Numbering {
  readonly #few: object[] = [];
  #many: Map<object, number> | undefined;

  /** Returns the number of a known object. Gives a new object the next number and returns `undefined`. */
  numberOf(object: object): number | undefined {
    const few = this.#few;
    if (this.#many === undefined) {
      const found = few.indexOf(object);
      if (found >= 0) return found;
      few.push(object);
      if (few.length > FEW) this.#many = new Map(few.map((one, number) => [one, number]));
      return undefined;
    }
    const found = this.#many.get(object);
    if (found === undefined) this.#many.set(object, this.#many.size);
    return found;
  }
}

/** An insertion sort is faster than the built-in sort for up to so many entries. */
const FEW_TO_SORT = 24;

/** Sorts in place, by UTF-16 code units. No two texts are equal. */
function sortByText<T extends { readonly text: string }>(entries: T[]): void {
  if (entries.length > FEW_TO_SORT) {
    entries.sort((a, b) => (a.text < b.text ? -1 : 1));
    return;
  }
  for (let i = 1; i < entries.length; i++) {
    const entry = entries[i];
    if (entry === undefined) continue;
    let j = i;
    for (; j > 0; j--) {
      const before = entries[j - 1];
      if (before === undefined || before.text < entry.text) break;
      entries[j] = before;
    }
    entries[j] = entry;
  }
}

function bits({ writable, enumerable, configurable }: PropertyDescriptor): number {
  return (writable ? 1 : 0) + (enumerable ? 2 : 0) + (configurable ? 4 : 0);
}
