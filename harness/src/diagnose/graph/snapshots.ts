/**
 * Copies the contents of objects while a run is recorded, where the record of writes alone can't tell them later: before an object
 * first changes, and after a change of many entries, such as `splice`.
 */

import type { AnyNode } from 'acorn';
import { types } from '#host/values';
import { ownValue } from '../../sim/engine/own-value.ts';
import type { Site, Sites } from '../sites.ts';
import { lastName, targetOf, withoutChain } from './syntax.ts';

/** The items of an array, or else the entries of an object or a collection. A member of a set has the value `true`. */
export type Snapshot = readonly unknown[] | ReadonlyMap<unknown, unknown>;

/** An evaluation of the recorder. */
interface Evaluated {
  readonly site: Site;
  readonly value: unknown;
  readonly parts: readonly Evaluated[] | undefined;
}

/** About 16 MB. */
const MAX_COPIED_ENTRIES = 2_000_000;
const CHANGES_ONE = /^(set|add|delete|push)$/;
const CHANGES_MANY = /^(clear|pop|shift|splice|unshift|sort|reverse|fill)$/;

export class Snapshots {
  /** By object: its contents before its first change. */
  readonly initial = new Map<unknown, Snapshot>();
  /** By a change of many entries: the contents that it left. */
  readonly after = new Map<Evaluated, Snapshot>();
  readonly #holders = new Set<Site>();
  readonly #bulkChanges = new Set<Site>();
  #entryCount = 0;

  /** Copying stops at a limit, and earlier contents are unknown then. */
  get isComplete(): boolean {
    return this.#entryCount <= MAX_COPIED_ENTRIES;
  }

  /** Returns whether the evaluations of a site must be passed to `note`. */
  watch(site: Site, sites: Sites): boolean {
    if (isChanged(site, sites)) this.#holders.add(site);
    if (changesMany(withoutChain(site.node))) this.#bulkChanges.add(site);
    return this.#holders.has(site) || this.#bulkChanges.has(site);
  }

  note(one: Evaluated): void {
    if (this.#holders.has(one.site) && !this.initial.has(one.value))
      this.#copy(one.value, this.initial, one.value);
    if (this.#bulkChanges.has(one.site)) this.#copy(one.parts?.[0]?.value, this.after, one);
  }

  clear(): void {
    this.initial.clear();
    this.after.clear();
    this.#entryCount = 0;
  }

  #copy<K>(holder: unknown, copies: Map<K, Snapshot>, key: K): void {
    if (!isHolder(holder) || !this.isComplete) return;
    const snapshot = snapshotOf(holder);
    this.#entryCount += 'size' in snapshot ? snapshot.size : snapshot.length;
    copies.set(key, snapshot);
  }
}

/** An object whose contents can be read without running code of the submission. The bytes of a buffer are too many. */
export function isHolder(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !types.isProxy(value) && !ArrayBuffer.isView(value);
}

export function snapshotOf(holder: object): Snapshot {
  // A longer array is sparse, and is copied by its keys.
  if (Array.isArray(holder) && holder.length <= MAX_COPIED_ENTRIES) {
    const items: unknown[] = [];
    for (let i = 0; i < holder.length; i++) items.push(Object.getOwnPropertyDescriptor(holder, i)?.value);
    return items;
  }
  if (types.isMap(holder)) return new Map(Map.prototype.entries.call(holder));
  const entries = new Map<unknown, unknown>();
  if (types.isSet(holder)) for (const member of Set.prototype.values.call(holder)) entries.set(member, true);
  else for (const key of Object.keys(holder)) entries.set(key, ownValue(holder, key));
  return entries;
}

/** Whether the expression around a site changes the object that the site evaluates to. */
function isChanged({ node, parent }: Site, sites: Sites): boolean {
  if (parent.type === 'CallExpression')
    return parent.arguments[0] === node && sites.textOf(parent.callee) === 'Object.assign';
  if (parent.type !== 'MemberExpression' || parent.object !== node) return false;
  const outer = sites.parentOf(parent);
  const around = outer?.type === 'ChainExpression' ? sites.parentOf(outer) : outer;
  // Only the targets of a pattern have no known parent.
  if (around === undefined) return true;
  if (around.type === 'UnaryExpression') return around.operator === 'delete';
  if (around.type !== 'CallExpression') return targetOf(around) === parent;
  return around.callee === parent && (CHANGES_ONE.test(lastName(parent) ?? '') || changesMany(around));
}

function changesMany(node: AnyNode): boolean {
  if (node.type !== 'CallExpression') {
    const target = targetOf(node);
    return target?.type === 'MemberExpression' && lastName(target) === 'length';
  }
  const method = node.callee.type === 'MemberExpression' ? (lastName(node) ?? '') : '';
  const hasSpread = node.arguments.some(({ type }) => type === 'SpreadElement');
  return CHANGES_MANY.test(method) || (method === 'push' && hasSpread);
}
