import { types } from '#host/values';
import { forEachElement, forEachEntry } from './collections.ts';

/** A node's state as text: the value of each field by its path, such as `acceptor.rnd`. */
export type Snapshot = Readonly<Record<string, string>>;

const MAX_FIELDS = 300;
const MAX_DEPTH = 6;
const MAX_TEXT = 300;
const ONE_LINE = 60;
const MAX_ITEMS = 60;

const { getOwnPropertyDescriptors, getPrototypeOf } = Object;

/**
 * Formats the state of a node without running code of the submission. Omits `constants`, such as the `Env`. Small
 * objects take one line.
 */
export function snapshot(root: unknown, constants: ReadonlySet<object>): Snapshot {
  const lines = new Map<string, string>();
  const seen = new Map<object, string>();
  // Breadth first, so that a shared object appears at its shortest path.
  const waiting: { readonly value: object; readonly path: string; readonly depth: number }[] = [];
  const show = (value: unknown, path: string, depth: number): void => {
    if (lines.size >= MAX_FIELDS) {
      lines.set('…', 'more fields are not shown');
      return;
    }
    if (typeof value !== 'object' || value === null) {
      lines.set(path, oneLine(value, constants, 1) ?? '');
      return;
    }
    if (constants.has(value)) return;
    const known = seen.get(value);
    if (known !== undefined) {
      lines.set(path, `→ ${known === '' ? 'the node itself' : known}`);
      return;
    }
    const text = path === '' ? undefined : oneLine(value, constants, 3);
    if (text !== undefined && text.length <= ONE_LINE) {
      lines.set(path, text);
      return;
    }
    seen.set(value, path);
    if (depth >= MAX_DEPTH) lines.set(path, `${nameOf(value)}{…}`);
    else waiting.push({ value, path, depth });
  };
  show(root, '', 0);
  for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
    const { value, path, depth } = next;
    for (const [step, held] of partsOf(value)) {
      const at =
        step.startsWith('[') || step.startsWith('(') || path === '' ? `${path}${step}` : `${path}.${step}`;
      show(held, at, depth + 1);
    }
  }
  return Object.fromEntries(lines);
}

/** The parts of an object, each with its step of the path. */
function partsOf(value: object): [string, unknown][] {
  if (types.isProxy(value)) return [];
  const parts: [string, unknown][] = [];
  const add = (step: string, held: unknown) => {
    if (parts.length < MAX_FIELDS) parts.push([step, held]);
  };
  if (types.isMap(value)) {
    forEachEntry(value, (held, key) => add(`(${oneLine(key, NONE, 2) ?? '…'})`, held));
    return parts;
  }
  if (types.isSet(value)) {
    let i = 0;
    forEachElement(value, (held) => add(`(${i++})`, held));
    return parts;
  }
  const isList = Array.isArray(value);
  for (const [name, property] of Object.entries(getOwnPropertyDescriptors(value))) {
    if (!('value' in property) || typeof property.value === 'function') continue;
    if (isList && name === 'length') continue;
    add(isList ? `[${name}]` : name, property.value);
  }
  return parts;
}

const NONE: ReadonlySet<object> = new Set();

/** A value in one line; `undefined` if it is nested deeper than `depth`, or too long. */
function oneLine(value: unknown, constants: ReadonlySet<object>, depth: number): string | undefined {
  switch (typeof value) {
    case 'string':
      return JSON.stringify(value.length > MAX_TEXT ? `${value.slice(0, MAX_TEXT)}…` : value);
    case 'bigint':
      return cut(`${value}n`);
    case 'number':
      return Object.is(value, -0) ? '-0' : String(value);
    case 'object':
      break;
    default:
      return typeof value === 'function' ? 'a function' : String(value);
  }
  if (value === null) return 'null';
  if (constants.has(value) || depth === 0) return undefined;
  const isSet = types.isSet(value);
  const isMap = types.isMap(value);
  const parts = partsOf(value);
  if (parts.length > MAX_ITEMS) return undefined;
  const told: string[] = [];
  let length = 0;
  for (const [step, held] of parts) {
    const text = oneLine(held, constants, depth - 1);
    if (text === undefined) return undefined;
    told.push(
      Array.isArray(value) || isSet ? text : isMap ? `${step.slice(1, -1)} → ${text}` : `${step}: ${text}`,
    );
    length += text.length + 2;
    if (length > ONE_LINE * 2) return undefined;
  }
  if (Array.isArray(value)) return `[${told.join(', ')}]`;
  if (told.length === 0) return `${nameOf(value)}{}`;
  return `${isSet || isMap ? '' : nameOf(value)}{ ${told.join(', ')} }`;
}

/** The name of an object's class and a space; empty for a plain object. */
function nameOf(value: object): string {
  if (types.isProxy(value)) return 'Proxy ';
  if (types.isMap(value)) return 'Map ';
  if (types.isSet(value)) return 'Set ';
  const prototype: unknown = getPrototypeOf(value);
  if (typeof prototype !== 'object' || prototype === null || prototype === Object.prototype) return '';
  const made: unknown = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value;
  const name: unknown =
    typeof made === 'function' && !types.isProxy(made)
      ? Object.getOwnPropertyDescriptor(made, 'name')?.value
      : undefined;
  return typeof name === 'string' && name !== '' ? `${name.slice(0, 60)} ` : '';
}

function cut(text: string): string {
  return text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT)}…` : text;
}

/** Formats a value in one line and truncates it if it is too long. */
export function inOneLine(value: unknown): string {
  return cut(
    oneLine(value, NONE, 4) ??
      Object.entries(snapshot(value, NONE))
        .map(([path, text]) => `${path}: ${text}`)
        .join(', '),
  );
}
