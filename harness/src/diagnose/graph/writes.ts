/** The history of each variable, field and entry of a run. */
import type { AnyNode, ArrayPattern, AssignmentExpression, CallExpression, ObjectPattern } from 'acorn';
import { ownValue } from '../../sim/engine/own-value.ts';
import { type Sites, variablesIn } from '../sites.ts';
import { isCollection } from './brief.ts';
import type { Call, Evaluation, Recorder } from './recorder.ts';
import { lastName, ownNodes, withoutChain } from './syntax.ts';

export interface Write {
  readonly by: Evaluation;
  /** The object or collection that was changed. For a variable, it is the call that declares the variable. */
  readonly holder: unknown;
  readonly key: unknown;
  readonly value: unknown;
}

/** The key of a change that can affect any entry, such as `clear()` or `shift()`. */
export const ALL = Symbol('all');
/** The value of a removed entry. */
export const GONE = Symbol('gone');
/** Stands for the value of a variable in a pattern or a loop, which gets an unknown part of the evaluated value. */
export const PART = Symbol('part');

const REMOVING = /^(clear|pop|shift|splice)$/;
const REARRANGING = /^(unshift|sort|reverse|fill)$/;

export class Writes {
  /** The writes to the fields and entries of each holder, in the order of the run. */
  readonly #all = new Map<unknown, Write[]>();
  readonly #byKey = new Map<unknown, Map<unknown, Write[]>>();
  readonly #variables = new Map<AnyNode, ReadonlySet<string>>();
  /** For each object, the evaluation of the literal that created it. */
  readonly literals = new Map<unknown, Evaluation>();
  /** The objects whose methods ran. */
  readonly instances = new Set<unknown>();
  /** The writes of fields and entries. */
  readonly ofState = new Map<Evaluation, Write>();
  readonly #sites: Sites;

  constructor({ evaluations }: Recorder, sites: Sites) {
    this.#sites = sites;
    for (const one of evaluations) {
      this.#indexInitializer(one);
      this.#indexExpression(one);
    }
  }

  /** All writes to a holder before a time. */
  before(holder: unknown, time: number): readonly Write[] {
    return this.#all.get(holder)?.filter(({ by }) => by.end < time) ?? [];
  }

  last(holder: unknown, key: unknown, time: number): Write | undefined {
    const keys = this.#byKey.get(holder);
    const own = lastBefore(keys?.get(key), time);
    const all = lastBefore(keys?.get(ALL), time);
    return all !== undefined && all.by.end > (own?.by.end ?? -1) ? all : own;
  }

  /** The last write to any field or entry of a holder. */
  lastOf(holder: unknown, time: number): Write | undefined {
    return lastBefore(this.#all.get(holder), time);
  }

  /** The call that declares a variable, as seen from `call`. Returns undefined for a variable of a module. */
  scopeOf(name: string, call: Call | undefined): Call | undefined {
    if (call === undefined) return undefined;
    const { routine } = call;
    if (!this.#variables.has(routine)) {
      const declared = ownNodes(routine).flatMap((one) => (one.type === 'VariableDeclarator' ? one.id : []));
      this.#variables.set(routine, new Set([...parametersOf(routine), ...declared].flatMap(variablesIn)));
    }
    return this.#variables.get(routine)?.has(name) ? call : this.scopeOf(name, call.outer);
  }

  /** Records a write if the evaluation gives a field, a declared variable or a loop variable its value. */
  #indexInitializer(one: Evaluation): void {
    const { site, call, value } = one;
    const { parent } = site;
    if (parent.type === 'PropertyDefinition') this.#add(one, call.self, lastName(parent.key), value);
    if (parent.type === 'VariableDeclarator') this.#assign(one, parent.id, value);
    if (parent.type === 'ForOfStatement' || parent.type === 'ForInStatement')
      this.#assign(one, parent.left, PART);
  }

  /** Records what the expression itself creates or changes. */
  #indexExpression(one: Evaluation): void {
    const { value } = one;
    const node = withoutChain(one.site.node);
    switch (node.type) {
      case 'ThisExpression':
        this.instances.add(value);
        break;
      case 'ObjectExpression':
      case 'ArrayExpression':
        this.literals.set(value, one);
        break;
      case 'AssignmentExpression':
        if (!this.#isShortCircuited(one, node)) this.#assign(one, node.left, value);
        break;
      case 'UpdateExpression': {
        // `x++` and `x--` evaluate to the old value.
        const change = node.prefix ? 0 : Number(`${node.operator[0]}1`);
        const written = typeof value === 'bigint' ? value + BigInt(change) : Number(value) + change;
        this.#assign(one, node.argument, written);
        break;
      }
      case 'UnaryExpression':
        if (node.operator === 'delete') this.#assign(one, withoutChain(node.argument), GONE);
        break;
      case 'CallExpression':
        this.#indexCall(one, node);
    }
  }

  /** Whether `??=`, `||=` or `&&=` skipped its right side, and so wrote nothing. */
  #isShortCircuited(one: Evaluation, { operator, right }: AssignmentExpression): boolean {
    return /^(\?\?|\|\||&&)=/.test(operator) && this.#sites.at(right) !== undefined && !partAt(one, right);
  }

  /** Records the writes of `Object.assign`, and of the methods of collections. */
  #indexCall(one: Evaluation, node: CallExpression): void {
    if (one.site.text.startsWith('Object.assign(')) {
      // The first two parts are `Object` and the target.
      for (const source of one.parts?.slice(2) ?? [])
        for (const key of Object.keys(Object(source.value)))
          this.#add(one, one.value, key, ownValue(source.value, key));
    } else if (node.callee.type === 'MemberExpression') {
      const holder = partAt(one, node.callee.object)?.value;
      if (isCollection(holder)) this.#change(one, holder, lastName(node) ?? '', node.arguments);
    }
  }

  #assign(by: Evaluation, target: AnyNode, value: unknown): void {
    if (target.type === 'MemberExpression') {
      const holder = partAt(by, target.object)?.value;
      const key = keyOf(by, target);
      if (key === 'length' && Array.isArray(holder)) this.#add(by, holder, ALL, GONE);
      else this.#add(by, holder, key, value);
    } else if (target.type === 'ArrayPattern' || target.type === 'ObjectPattern') {
      for (const [key, part] of partsOfPattern(target))
        this.#assign(by, part, part.type === 'Identifier' || key === undefined ? PART : ownValue(value, key));
    } else if (target.type === 'AssignmentPattern') this.#assign(by, target.left, PART);
    else
      for (const name of variablesIn(target))
        this.#add(by, this.scopeOf(name, by.call), name, target.type === 'Identifier' ? value : PART, false);
  }

  #change(by: Evaluation, holder: object, method: string, args: readonly AnyNode[]): void {
    const parts = args.map((one) => partAt(by, one));
    const [first, second] = parts.map((one) => one?.value);
    if (method === 'set' || method === 'add') this.#add(by, holder, first, method === 'set' ? second : first);
    else if (method === 'delete' && by.value === true) this.#add(by, holder, first, GONE);
    else if (REMOVING.test(method)) this.#add(by, holder, ALL, GONE);
    else if (REARRANGING.test(method)) this.#add(by, holder, ALL, undefined);
    else if (method === 'push' && parts.includes(undefined)) this.#add(by, holder, 'length', by.value);
    else if (method === 'push')
      for (const [i, one] of parts.entries())
        this.#add(by, holder, String(Number(by.value) - parts.length + i), one?.value);
  }

  #add(by: Evaluation, holder: unknown, key: unknown, value: unknown, isState = true): void {
    if (holder === undefined) return;
    const write = { by, holder, key, value };
    const keys = this.#byKey.get(holder) ?? new Map<unknown, Write[]>();
    this.#byKey.set(holder, keys);
    append(keys, key, write);
    if (!isState) return;
    append(this.#all, holder, write);
    this.ofState.set(by, write);
  }
}

/** A binary search, because the history of a place asks once for each of its writes. */
function lastBefore(writes: readonly Write[] = [], time: number): Write | undefined {
  let low = 0;
  let high = writes.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((writes[middle] as Write).by.end < time) low = middle + 1;
    else high = middle;
  }
  return writes[low - 1];
}

/** The targets of a pattern, each with the key that it takes. */
function partsOfPattern(
  pattern: ArrayPattern | ObjectPattern,
): readonly (readonly [string | undefined, AnyNode])[] {
  const parts = pattern.type === 'ArrayPattern' ? pattern.elements : pattern.properties;
  return parts.flatMap((part, i): [string | undefined, AnyNode][] => {
    if (part?.type === 'RestElement') return [[undefined, part.argument]];
    if (part?.type === 'Property') return [[part.computed ? undefined : lastName(part.key), part.value]];
    return part === null ? [] : [[String(i), part]];
  });
}

export function parametersOf(routine: AnyNode): readonly AnyNode[] {
  return 'params' in routine ? routine.params : [];
}

export function partAt({ parts }: Evaluation, node: AnyNode | null | undefined): Evaluation | undefined {
  return parts?.find(({ site }) => site.node === node);
}

/** The name of the property that an evaluation accessed. */
export function keyOf(
  one: Evaluation,
  member: Extract<AnyNode, { type: 'MemberExpression' }>,
): string | undefined {
  const key = member.computed ? partAt(one, member.property)?.value : lastName(member);
  return Object(key) === key ? undefined : String(key);
}

/** For `map.get(key)`, `set.has(key)` and `object[key]`. */
export function entryKeyOf({ site, parts = [] }: Evaluation): string | undefined {
  const node = withoutChain(site.node);
  const isLookup =
    node.type === 'CallExpression' ? /^(get|has)$/.test(lastName(node) ?? '') : lastName(node) === undefined;
  const key = parts[1]?.value;
  return isLookup && key !== undefined && Object(key) !== key ? String(key) : undefined;
}

export function append<K, V>(lists: Map<K, V[]>, key: K, item: V): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}
