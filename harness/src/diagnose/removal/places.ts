/**
 * Finds the place in a node's state that an expression reads, such as `log.entries` or a key on its disk. Unlike an object, a place is
 * still the same after the node has replaced a container around it, or has restarted.
 */
import { types } from '#host/values';
import { isCollection, isData } from '../graph/brief.ts';
import type { Graph } from '../graph/graph.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { isHolder } from '../graph/snapshots.ts';
import { lastName, withoutChain } from '../graph/syntax.ts';
import { keyOf, partAt } from '../graph/writes.ts';

/** The root of the places on a disk. Their first key is that of the `put`. */
export const DISK = Symbol('disk');

export interface Place {
  /** `DISK`, an object whose methods ran, or the call that declares the variables of a closure. */
  readonly root: unknown;
  readonly keys: readonly unknown[];
}

/** What an expression took from an object: the entry with the only one of `keys`, or all entries. */
export interface Access {
  readonly read: Evaluation;
  readonly holder: unknown;
  readonly keys: readonly unknown[];
  /** It asked for a key or an item that it had computed, and found nothing. */
  readonly isFailedLookup: boolean;
  /** The item that it looked for in a list. */
  readonly wanted?: { readonly item: unknown };
}

const WRITING = /^(set|add|delete|push|unshift|clear)$/;

export class Places {
  readonly #graph: Graph;
  /** By step: the place of each object that its code could reach. */
  readonly #reachable = new Map<number, ReadonlyMap<unknown, Place>>();

  constructor(graph: Graph) {
    this.#graph = graph;
  }

  accessesOf(read: Evaluation): readonly Access[] {
    const { value, site } = read;
    const whole = isUsedWhole(read) ? [{ read, holder: value, keys: [], isFailedLookup: false }] : [];
    const pattern = site.parent.type === 'VariableDeclarator' ? site.parent.id : undefined;
    const fields = (pattern?.type === 'ObjectPattern' ? pattern.properties : []).flatMap((one) =>
      one.type === 'Property' && !one.computed
        ? { read, holder: value, keys: [lastName(one.key)], isFailedLookup: false }
        : [],
    );
    return [this.#lookupOf(read) ?? [], whole, fields].flat();
  }

  /** Undefined for an object that is not part of the state, such as a message. */
  placeOf({ read, holder, keys }: Access): Place | undefined {
    if (holder === DISK || (read.site.node.type === 'Identifier' && holder === this.#closureOf(read)))
      return { root: holder, keys };
    const around = this.#reachableIn(read.call.step).get(holder);
    return around && { root: around.root, keys: [...around.keys, ...keys] };
  }

  #lookupOf(read: Evaluation): Access | undefined {
    const { value } = read;
    const node = withoutChain(read.site.node);
    const entry = (holder: unknown, key: unknown, isComputed: boolean): Access => {
      const isFailedLookup = isComputed && (value === undefined || value === null || value === false);
      return { read, holder, keys: [key], isFailedLookup };
    };
    if (node.type === 'Identifier') {
      const closure = isHolder(value) ? undefined : this.#closureOf(read);
      return closure && entry(closure, node.name, false);
    }
    if (node.type === 'BinaryExpression' && node.operator === 'in') {
      const key = partAt(read, node.left)?.value;
      return Object(key) === key ? undefined : entry(partAt(read, node.right)?.value, String(key), true);
    }
    if (node.type === 'MemberExpression') {
      const holder = partAt(read, node.object)?.value;
      const key = keyOf(read, node);
      if (isCollection(holder) && (key === 'length' || key === 'size'))
        return { read, holder, keys: [], isFailedLookup: false };
      return isHolder(value) || read.callees ? undefined : entry(holder, key, node.computed);
    }
    if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return undefined;
    const holder = partAt(read, node.callee.object)?.value;
    const key = partAt(read, node.arguments[0])?.value;
    const method = lastName(node);
    if (this.#isStorageRead(read)) return isHolder(value) ? undefined : entry(DISK, key, true);
    if ((types.isMap(holder) || types.isSet(holder)) && (method === 'get' || method === 'has'))
      return isHolder(value) || (method === 'has' && value) ? undefined : entry(holder, key, true);
    const isAbsent = (method === 'includes' && value === false) || (method === 'indexOf' && value === -1);
    return isAbsent ? { read, holder, keys: [], isFailedLookup: true, wanted: { item: key } } : undefined;
  }

  #isStorageRead({ site, parts = [], callees, call }: Evaluation): boolean {
    if (lastName(site.node) !== 'get' || callees !== undefined || isCollection(parts[0]?.value)) return false;
    return this.#graph.recorder.storageUses.some(
      ({ type, run, step, key }) =>
        step === call.step && run === call.run && type === 'get' && key === parts[1]?.value,
    );
  }

  /** The call that declares a variable, if the variable has outlived the step of that call. */
  #closureOf({ site: { node }, call }: Evaluation): object | undefined {
    const scope = node.type === 'Identifier' ? this.#graph.writes.scopeOf(node.name, call) : undefined;
    return scope?.step === call.step ? undefined : scope;
  }

  /** Each object gets the shortest path from the first root that leads to it, in the state before the step, or else after it. */
  #reachableIn(step: number): ReadonlyMap<unknown, Place> {
    const known = this.#reachable.get(step);
    if (known !== undefined) return known;
    const places = new Map<unknown, Place>();
    const evaluations = this.#graph.evaluationsIn(step);
    const times = [evaluations[0]?.begin ?? 0, this.#graph.endOf(step)];
    for (const one of evaluations) {
      const root = isHolder(one.value) && !places.has(one.value) ? this.#rootAt(one) : undefined;
      if (root === undefined) continue;
      for (const time of times)
        for (const [object, place] of this.#objectsIn(one.value, root, time))
          if (!places.has(object)) places.set(object, place);
    }
    this.#reachable.set(step, places);
    return places;
  }

  #rootAt(one: Evaluation): Place | undefined {
    const { node } = one.site;
    if (node.type === 'ThisExpression') return { root: one.value, keys: [] };
    if (this.#isStorageRead(one)) return { root: DISK, keys: [one.parts?.[1]?.value] };
    const closure = this.#closureOf(one);
    return closure && { root: closure, keys: [lastName(node)] };
  }

  /** Other objects, such as the `Env`, are not the student's state. */
  #objectsIn(start: unknown, place: Place, time: number): ReadonlyMap<unknown, Place> {
    const { past, writes } = this.#graph;
    const places = new Map([[start, place]]);
    for (const [value, { root, keys }] of places)
      for (const [key, part] of past.entriesOf({ value, time }))
        if ((isData(part) || writes.instances.has(part)) && !places.has(part))
          places.set(part, { root, keys: [...keys, key] });
    return places;
  }
}

/** Whether the code around a collection or a record can see all its entries: a loop, a spread, a message, or a built-in function. */
function isUsedWhole({ value, site, parent }: Evaluation): boolean {
  if (!isData(value) || /^(Object|Array|New)Expression$/.test(site.node.type)) return false;
  if (/^(For(In|Of)Statement|SpreadElement|Property)$/.test(site.parent.type)) return true;
  const call = parent && withoutChain(parent.site.node);
  if (call?.type !== 'CallExpression' && call?.type !== 'NewExpression') return false;
  if (site.parent.type !== 'MemberExpression') return parent?.callees === undefined;
  const method = lastName(call) ?? '';
  return isCollection(value) && !WRITING.test(method) && method !== 'get' && method !== 'has';
}
