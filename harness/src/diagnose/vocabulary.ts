import type { AnyNode } from 'acorn';
import { types } from '#host/values';
import { ownValue } from '../sim/engine/own-value.ts';
import type { Site, Sites } from './sites.ts';

/** A variable or field, such as `this.log.length`, with the kind of a value that it had. */
export interface Term {
  readonly text: string;
  readonly kind: string;
}

/** By site: its first values. */
export type Values = readonly (readonly unknown[] | undefined)[];

const TERM = /^[\p{ID_Start}_$][\p{ID_Continue}$]*(\.[\p{ID_Start}_$][\p{ID_Continue}$]*)*$/u;
const MAX_FIELDS = 24;

export function isTerm({ node, text }: Site): boolean {
  return node.type !== 'Literal' && TERM.test(text);
}

export function kindOf(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  if (types.isSet(value)) return 'set';
  if (types.isMap(value)) return 'map';
  return value === null ? 'undefined' : typeof value;
}

/** From 0 to 1: how alike the last names of two terms are. */
export function likeness(a: string, b: string): number {
  const [x = '', y = ''] = [a, b].map((text) => text.slice(text.lastIndexOf('.') + 1).toLowerCase());
  if (x === y) return 1;
  let shared = 0;
  for (let i = 0; i + 1 < x.length; i++) if (y.includes(x.slice(i, i + 2))) shared++;
  return shared / Math.max(x.length, y.length);
}

/** What the student could have written at a site: changes are made of the submission's own names. */
export class Vocabulary {
  readonly sites: Sites;
  readonly strings: readonly string[];
  readonly #values: Values;
  /** By class for fields of `this`, otherwise by function. */
  readonly #terms = new Map<AnyNode | undefined, Map<string, Term>>();

  constructor(sites: Sites, values: Values) {
    this.sites = sites;
    this.#values = values;
    const literals = sites.all.map(({ node }) => node.type === 'Literal' && node.value);
    this.strings = [...new Set(literals.filter((value) => typeof value === 'string'))];
    for (const site of sites.all) {
      const { parent, node } = site;
      const value = this.valuesOf(node).findLast((one) => one !== undefined);
      if (site.isEntry) for (const [name, one] of Object.entries(Object(value))) this.#learn(site, name, one);
      if (isTerm(site)) this.#learn(site, site.text, value);
      if (parent.type === 'VariableDeclarator') this.#learn(site, sites.textOf(parent.id), value);
    }
  }

  /** The values of an expression in the failing run. */
  valuesOf(node: AnyNode): readonly unknown[] {
    return node.type === 'Literal' ? [node.value] : (this.#values[this.sites.at(node)?.id ?? -1] ?? []);
  }

  termsAt({ fn, owner, locals }: Site, kind: string): readonly Term[] {
    const ofFunction = [...(this.#terms.get(fn)?.values() ?? [])];
    const declared = ofFunction.filter(({ text }) => locals.includes(text.split('.')[0] ?? ''));
    const fields = (owner && this.#terms.get(owner)?.values()) ?? [];
    return [...declared, ...fields].filter((term) => term.kind === kind);
  }

  #learn({ fn, owner }: Site, name: string, whole: unknown): void {
    const scope = /^this\b/.test(name) ? owner : fn;
    const terms = this.#terms.get(scope) ?? new Map<string, Term>();
    this.#terms.set(scope, terms);
    const add = (text: string, value: unknown): void => {
      if (value !== undefined && !terms.has(text) && TERM.test(text))
        terms.set(text, { text, kind: kindOf(value) });
    };
    add(name, whole);
    if (kindOf(whole) !== 'object') return;
    for (const key of Object.keys(Object(whole)).slice(0, MAX_FIELDS))
      add(`${name}.${key}`, ownValue(whole, key));
  }
}
